package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows that one migration has inserted on both sides. With generated keys, or
 * without any, a merge would take them for different rows and keep both.
 *
 * @param ours the repository to change
 * @param difference the changes of the other side
 * @param recorded tells where the records of migrations make this guess needless
 */
record DoubledRows(Repository ours, Difference difference, Sides.Recorded recorded) {

	/**
	 * Compare the other side's new rows with those that were committed with migrations.
	 * @param history the table of the migrations
	 * @param migrations our rows of those that both sides have run
	 */
	void requireNone(String history, List<Migration> migrations) throws SQLException {
		Map<String, SchemaObject> tables = this.ours.history().tables(Long.MAX_VALUE);
		int number = Objects.requireNonNull(tables.get(history)).history();
		Map<Long, List<String>> points = new TreeMap<>();
		for (Migration migration : migrations) {
			Long point = this.ours.database()
				.value(Long.class,
						"SELECT coalesce(max(vc_gen), (SELECT min(born) FROM vc_schema WHERE history = ?)) FROM vc_c_"
								+ number + " WHERE NOT vc_from AND " + Database.quote("to_" + migration.rankColumn())
								+ " = ?",
						number, migration.rank());
			points.computeIfAbsent(Objects.requireNonNull(point), (key) -> new ArrayList<>()).add(migration.name());
		}
		for (Map.Entry<Long, List<String>> point : points.entrySet()) {
			for (RowChanges own : this.ours.history()
				.changes(point.getKey() - 1, point.getKey(),
						(table) -> point.getValue().stream().anyMatch((name) -> this.recorded.mayDouble(name, table)))
				.values()) {
				RowChanges theirs = this.difference.rows().get(own.table());
				SchemaObject table = tables.get(own.table());
				if (theirs != null && table != null && !Migration.fits(own.columns())) {
					requireNone(TableDefinition.parse(table.sql()), own, theirs, String.join(", ", point.getValue()));
				}
			}
		}
	}

	private static void requireNone(TableDefinition table, RowChanges own, RowChanges theirs, String migrations)
			throws SQLException {
		List<String> given = table.columns()
			.stream()
			.filter((column) -> column != DeclaredId.numberedKey(table)
					&& (column.defaultValue() == null || column.defaultValue() instanceof Expression.Literal))
			.map(TableDefinition.Column::name)
			.filter((name) -> own.columns().contains(name) && theirs.columns().contains(name))
			.toList();
		boolean keyless = table.primaryKey() == null;
		Set<List<@Nullable Object>> inserted = inserted(own, theirs, keyless).map((row) -> values(given, row))
			.collect(Collectors.toSet());
		List<RowChange> doubled = inserted(theirs, own, keyless).filter((row) -> inserted.contains(values(given, row)))
			.toList();
		if (!doubled.isEmpty()) {
			throw new DefinitionConflictException(
					"Nothing was changed: both sides have run " + migrations + ", so " + doubled.size()
							+ " of the rows of " + table.name() + " would be there twice, such as "
							+ doubled.get(0).to() + ". Delete them on the other branch, commit, and try again",
					List.of(table.name()));
		}
	}

	/**
	 * Return the new rows of a side whose keys the other one lacks.
	 */
	private static Stream<RowChange> inserted(RowChanges side, RowChanges other, boolean keyless) {
		return side.rows()
			.entrySet()
			.stream()
			.filter((change) -> change.getValue().from() == null
					&& (keyless || !other.rows().containsKey(change.getKey())))
			.map(Map.Entry::getValue);
	}

	private static List<@Nullable Object> values(List<String> columns, RowChange inserted) {
		return RowChanges.values(columns, Decisions.orEmpty(inserted.to()));
	}

}
