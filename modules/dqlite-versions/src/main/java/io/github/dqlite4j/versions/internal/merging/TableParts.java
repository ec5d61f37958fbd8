package io.github.dqlite4j.versions.internal.merging;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * A CREATE TABLE statement, split into its columns and constraints.
 *
 * @param start the text up to the first column
 * @param parts the columns and constraints
 * @param end the text after the last one
 */
record TableParts(String start, List<Part> parts, String end) {

	static TableParts parse(String sql) {
		TableDefinition table = TableDefinition.parse(sql);
		return new TableParts(sql.substring(0, table.body().start()), table.items().stream().map(Part::of).toList(),
				sql.substring(table.body().end()));
	}

	/**
	 * Apply the changes between two other definitions to this one.
	 * @return the merged definition, or {@code null} if both have changed the same column
	 * or something else than columns and constraints, or if no column remains
	 */
	@Nullable String merge(TableParts base, TableParts theirs) {
		List<Part> own = without(this.parts, base.parts);
		List<Part> their = without(theirs.parts, base.parts);
		List<Part> added = without(their, own);
		List<Part> dropped = without(base.parts, theirs.parts);
		boolean bothReplaced = without(dropped, this.parts).size() > their.size() - added.size() && !added.isEmpty()
				&& !without(own, their).isEmpty();
		if (bothReplaced || !Collections.disjoint(names(without(own, their)), names(added))
				|| !theirs.start.equals(base.start) || !theirs.end.equals(base.end)) {
			return null;
		}
		List<Part> merged = new ArrayList<>(this.parts);
		int next = 0;
		for (Part part : theirs.parts) {
			if (base.parts.contains(part)) {
				next = base.parts.indexOf(part) + 1;
			}
			else if (added.contains(part)) {
				// a renamed column stays in its place
				int place = (next < base.parts.size()) ? merged.indexOf(base.parts.get(next++)) : -1;
				merged.add((place >= 0) ? place : merged.size(), part);
			}
		}
		merged.removeAll(dropped);
		if (merged.stream().allMatch(Part::constraint)) {
			return null;
		}
		merged.sort(Comparator.comparing(Part::constraint));
		// a part may end with a comment
		return merged.stream()
			.map((part) -> part.text().contains("--") ? part.text() + '\n' : part.text())
			.collect(Collectors.joining(", ", this.start, this.end));
	}

	private static List<Part> without(List<Part> parts, List<Part> others) {
		return parts.stream().filter((part) -> !others.contains(part)).toList();
	}

	private static List<String> names(List<Part> parts) {
		return parts.stream().map(Part::name).toList();
	}

	/**
	 * A column or constraint.
	 *
	 * @param text its text with the comments around it
	 * @param constraint whether it is a constraint of the table
	 */
	record Part(String text, boolean constraint) {

		static Part of(TableDefinition.Item item) {
			return new Part(item.padded().text().strip(), item.column() == null);
		}

		/**
		 * Return the name of a column, or the first word of a constraint.
		 */
		String name() {
			return Identifier.parse(this.text).text().toLowerCase(Locale.ROOT);
		}

	}

}
