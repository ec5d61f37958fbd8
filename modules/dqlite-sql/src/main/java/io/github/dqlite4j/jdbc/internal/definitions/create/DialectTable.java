package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Edits;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * A table, or one of its items, in the spelling of SQLite. Its expressions are not yet
 * translated. Columns keep their order, and constraints follow them.
 * <p>
 * {@code CREATE TABLE m (…, KEY i (name)) ENGINE=InnoDB} becomes
 * {@code CREATE TABLE m (…)}, followed by {@code CREATE INDEX `m.i` ON `m` (name)}.
 *
 * @param sql the text
 * @param before the statements that create its sequences
 * @param after the statements that create its indexes and triggers
 * @param calculates whether a default calls a function
 */
public record DialectTable(String sql, List<String> before, List<String> after, boolean calculates) {

	/**
	 * Translate a statement without running anything.
	 */
	public static DialectTable of(TableDefinition table, SchemaLookup surroundings) throws SQLException {
		Place whole = table.place();
		TableDefinition.Column first = table.items().get(0).column();
		if (first != null && first.identifier().place().text().equalsIgnoreCase("LIKE")
				&& CatalogType.named(first.type().name()) == null) {
			throw Refusals.of("CREATE TABLE with LIKE", whole.text());
		}
		if (table.items().size() == 1 && table.items().get(0).place().isEmpty() && table.body().end() < whole.end()) {
			throw Refusals.unsupported("A table without columns", "declare its first column in CREATE TABLE");
		}
		if (table.body().end() == whole.end() || lacksItem(table)) {
			// the engine names the mistake
			return new DialectTable(whole.text(), List.of(), List.of(), false);
		}
		Edits head = new Edits(whole.part(whole.start(), table.body().start()));
		head.head(table.head());
		return of(head.text(), table, ")" + options(table), surroundings);
	}

	/**
	 * Translate a column or constraint of a table without running anything.
	 */
	public static DialectTable of(String table, TableDefinition.Item item, SchemaLookup surroundings)
			throws SQLException {
		return of("", TableDefinition.of(table, item), "", surroundings);
	}

	private static DialectTable of(String head, TableDefinition table, String tail, SchemaLookup surroundings)
			throws SQLException {
		TableContext parts = TableContext.of(table, surroundings);
		List<String> columns = new ArrayList<>();
		List<String> constraints = new ArrayList<>();
		for (TableDefinition.Item item : table.items()) {
			TableDefinition.Column column = item.column();
			String text = (column != null) ? new DialectColumn(column, parts).translate()
					: new DialectConstraint(item, parts).translate();
			if (!text.isBlank()) {
				Place padded = item.padded();
				((column != null) ? columns : constraints).add(padded.part(padded.start(), item.place().start()).text()
						+ text + padded.part(item.place().end(), padded.end()).text());
			}
		}
		columns.addAll(constraints);
		return new DialectTable(head + String.join(",", columns) + tail, parts.before(), parts.after(),
				parts.defaults().stream().anyMatch(Defaults::isCalculated));
	}

	/**
	 * Return whether a comma has nothing before or behind it.
	 */
	private static boolean lacksItem(TableDefinition table) {
		return table.items().stream().anyMatch((item) -> item.place().isEmpty());
	}

	/**
	 * Return the options that SQLite has.
	 */
	private static String options(TableDefinition table) throws SQLException {
		String written = table.place().part(table.body().end() + 1, table.place().end()).text();
		List<String> kept = new ArrayList<>();
		for (TableDefinition.Option option : table.options()) {
			switch (option.kind()) {
				case WITHOUT_ROWID, STRICT -> kept.add(option.place().text());
				case PARTITION_BY -> throw Refusals.unsupported("PARTITION BY",
						"a table has no partitions: remove the clause, and create an index on its columns");
				case INHERITS -> throw Refusals.unsupported("INHERITS",
						"repeat the columns, and join the tables in a view with UNION ALL");
				case ON_COMMIT -> throw Refusals.unsupported(Place.shown(option.place().text()),
						"a temporary table lasts as long as its connection: remove the clause, and use DROP TABLE");
				default -> {
				}
			}
		}
		if (kept.size() == table.options().size() || table.has(TableDefinition.Option.Kind.UNKNOWN)) {
			return written;
		}
		return kept.isEmpty() ? "" : " " + String.join(", ", kept);
	}

}
