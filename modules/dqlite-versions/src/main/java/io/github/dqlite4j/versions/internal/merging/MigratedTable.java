package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChanges;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.DiscardedValues;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.merging.ConvertedRows.Cells;
import io.github.dqlite4j.versions.internal.merging.ConvertedRows.Side;
import io.github.dqlite4j.versions.internal.merging.Lineage.Step;
import io.github.dqlite4j.versions.internal.merging.Matches.Match;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * Merges all rows of a table whose columns or constraints have changed. The table only
 * gets the merged rows, so that its constraints see no others.
 */
final class MigratedTable {

	private final String table;

	private final String definition;

	private final ConvertedRows converted;

	private final List<String> names;

	private final List<String> ids;

	private final List<String> key;

	private final Violations violations;

	MigratedTable(SchemaObject merged, ConvertedRows converted, Violations violations) throws SQLException {
		this.table = merged.name();
		this.definition = merged.sql();
		this.converted = converted;
		this.names = ColumnChanges.creating(merged.sql()).stream().map(ColumnChange::column).toList();
		this.ids = converted.ids(this.names);
		this.key = converted.ids(TableDefinition.parse(merged.sql()).primaryColumns());
		this.violations = violations;
	}

	/**
	 * Insert the merged rows into the empty table.
	 * @param clues what is known about the statements of a side
	 * @return the values that are left out with their columns
	 */
	List<DiscardedValues> fill(Repository ours, Function<Side, Doubts.Clues> clues, @Nullable ConflictResolver resolver,
			List<Conflict> conflicts) throws SQLException {
		this.converted.run(ours.database());
		Matches matches = new Matches(this.converted, this.ids, this.key);
		List<Side> sides = List.of(this.converted.ours(), this.converted.theirs());
		for (Side side : sides) {
			new Doubts(this.table, this.ids, this.converted, matches, this.violations).find(side, clues.apply(side));
		}
		List<DiscardedValues> discarded = new ArrayList<>();
		for (Side side : sides) {
			this.ids.forEach((id) -> share(side, id, matches));
			discarded.addAll(discarded(side, matches));
		}
		TableMerge merge = new TableMerge(ours.database(), this.table);
		List<List<@Nullable Object>> rows = new ArrayList<>();
		for (Match match : matches.all()) {
			if (!isGone(match) && isKnown(match)) {
				Map<String, @Nullable Object> own = named(match.of(this.converted.ours()));
				RowChange change = new RowChange(this.table, named(match.base()),
						named(match.of(this.converted.theirs())));
				Map<String, @Nullable Object> row = (change.from() == null && change.to() == null) ? own
						: merge.decide(change, own, resolver, conflicts).row();
				if (row != null) {
					rows.add(TableContent.values(this.names, row));
				}
			}
		}
		merge.finish();
		this.violations.requireConverted();
		// the engine makes up the IDs of a new key, after those that exist
		rows.sort(Comparator
			.comparing((row) -> this.key.size() == 1 && row.get(this.ids.indexOf(this.key.get(0))) == null));
		this.violations.insert(this.table, this.names, rows);
		return discarded;
	}

	/**
	 * Count what a side has written to the columns that the other has dropped.
	 */
	private List<DiscardedValues> discarded(Side side, Matches matches) {
		List<DiscardedValues> discarded = new ArrayList<>();
		List<String> dropped = this.converted.other(side).columns().dropped();
		side.columns().present().forEach((column, id) -> {
			long count = !dropped.contains(id) ? 0 : matches.all().stream().filter((match) -> {
				Cells row = match.of(side);
				return row != null && row.get(id) != null && (match.base() == null || match.isUpdated(side, id));
			}).count();
			if (count > 0) {
				discarded.add(new DiscardedValues(this.table, column, count));
			}
		});
		return discarded;
	}

	/**
	 * Give the other states the values of a side where they have none of their own: in
	 * its new column, and in place of what could not be converted.
	 */
	private void share(Side side, String id, Matches matches) {
		Side other = this.converted.other(side);
		boolean added = !other.columns().all().contains(id);
		boolean calculated = side.columns()
			.steps(id)
			.stream()
			.map(Step::inputs)
			.anyMatch((inputs) -> inputs.size() > 1);
		for (Match match : matches.all()) {
			Cells row = match.of(side);
			Cells base = match.base();
			Cells twin = match.of(other);
			boolean lacking = base != null && base.get(id) instanceof Unknown && ((twin != null) ? twin.agrees(base, id)
					: other.columns().steps(id).size() < side.columns().steps(id).size());
			if (row != null && (lacking || added && (!calculated || twin == null))) {
				Stream.of(base, twin).filter(Objects::nonNull).forEach((each) -> each.set(id, row.get(id)));
			}
		}
	}

	/**
	 * Return whether one side has deleted a row that the other has not changed.
	 */
	private boolean isGone(Match match) {
		Cells base = match.base();
		List<Cells> rows = sides(match);
		return base != null && rows.size() < 2
				&& rows.stream().allMatch((row) -> row.key(this.ids).equals(base.key(this.ids)));
	}

	private List<Cells> sides(Match match) {
		return Stream.of(match.of(this.converted.ours()), match.of(this.converted.theirs()))
			.filter(Objects::nonNull)
			.toList();
	}

	private boolean isKnown(Match match) {
		for (Cells row : sides(match)) {
			Unknown unknown = Unknown.among(row.values(this.ids));
			if (unknown != null) {
				this.violations.addUnconverted(this.table, row.written(), unknown.reason());
				return false;
			}
		}
		return true;
	}

	private @Nullable Map<String, @Nullable Object> named(@Nullable Cells row) {
		if (row == null) {
			return null;
		}
		List<@Nullable Object> values = row.values(this.ids);
		values.replaceAll((value) -> (value instanceof Unknown unknown) ? unknown.former() : value);
		return Row.converted(this.definition, this.names, values);
	}

}
