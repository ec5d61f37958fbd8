package io.github.dqlite4j.versions.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * A CREATE TABLE statement, split into its columns and constraints.
 *
 * @param start the text up to the first column
 * @param parts the columns and constraints
 * @param end the text after the last one
 */
record TableParts(String start, List<String> parts, String end) {

	private static final Set<String> CONSTRAINTS = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN");

	static TableParts parse(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		while (!tokens.isAtEnd() && !tokens.is('(')) {
			tokens.next();
		}
		tokens.next();
		String start = sql.substring(0, tokens.previousEnd());
		List<String> parts = new ArrayList<>();
		do {
			int begin = tokens.previousEnd();
			while (!tokens.isAtEndOfItem()) {
				tokens.skipOne();
			}
			parts.add(sql.substring(begin, tokens.start()).strip());
		}
		while (tokens.skip(','));
		return new TableParts(start, parts, sql.substring(tokens.start()));
	}

	/**
	 * Apply the changes between two other definitions to this one.
	 * @return the merged definition, or {@code null} if both have changed the same column
	 * or something else than columns and constraints, or if no column remains
	 */
	@Nullable String merge(TableParts base, TableParts theirs) {
		List<String> own = without(this.parts, base.parts);
		List<String> their = without(theirs.parts, base.parts);
		List<String> added = without(their, own);
		List<String> dropped = without(base.parts, theirs.parts);
		boolean bothReplaced = without(dropped, this.parts).size() > their.size() - added.size() && !added.isEmpty()
				&& !without(own, their).isEmpty();
		if (bothReplaced || !Collections.disjoint(names(without(own, their)), names(added))
				|| !theirs.start.equals(base.start) || !theirs.end.equals(base.end)) {
			return null;
		}
		List<String> merged = new ArrayList<>(this.parts);
		int next = 0;
		for (String part : theirs.parts) {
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
		if (merged.stream().allMatch((part) -> new SqlTokens(part).isAny(CONSTRAINTS))) {
			return null;
		}
		merged.sort(Comparator.comparing((part) -> new SqlTokens(part).isAny(CONSTRAINTS)));
		// a part may end with a comment
		merged.replaceAll((part) -> part.contains("--") ? part + '\n' : part);
		return this.start + String.join(", ", merged) + this.end;
	}

	private static List<String> without(List<String> parts, List<String> others) {
		return parts.stream().filter((part) -> !others.contains(part)).toList();
	}

	private static List<String> names(List<String> parts) {
		return parts.stream().map(TableParts::name).toList();
	}

	/**
	 * Return the name of a column, or the first word of a constraint.
	 */
	private static String name(String part) {
		return new SqlTokens(part).takeName().toLowerCase(Locale.ROOT);
	}

}
