package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.definitions.model.SchemaText;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.text.CounterQueries;
import org.jspecify.annotations.Nullable;

/**
 * The counters after which the engine continues the IDs of tables. A plain
 * {@code INTEGER PRIMARY KEY} has none, so it gets an {@code AUTOINCREMENT} with a mark,
 * which the versions of its definition leave out. This changes no row.
 *
 * @param database the database of the branch
 */
public record IdCounters(Database database) {

	static final String MARK = " /* for branches */ AUTOINCREMENT";

	/**
	 * Return the table if the engine generates its key and branches can have ranges of
	 * it, otherwise {@code null}.
	 */
	public @Nullable Table find(String name) throws SQLException {
		SchemaObject stored = this.database.first(SchemaObject::read, """
				SELECT type, name, tbl_name, sql, 0 FROM sqlite_schema
				WHERE type = 'table' AND name = ? COLLATE NOCASE AND sql NOT LIKE 'CREATE VIRTUAL%'""", name);
		if (stored == null) {
			return null;
		}
		TableDefinition definition = TableDefinition.parse(stored.sql());
		List<TableDefinition.Column> columns = definition.columns()
			.stream()
			.filter((column) -> column.generated() == null)
			.toList();
		for (int i = 0; i < columns.size(); i++) {
			if (columns.get(i) == DeclaredId.numberedKey(definition) && hasRoomForRanges(definition)) {
				return new Table(stored.name(), stored.sql(), columns.get(i).name(), i);
			}
		}
		return null;
	}

	/**
	 * Return whether branches can have ranges of a table's IDs. A single one would pass
	 * the end of a {@code smallint}.
	 */
	private static boolean hasRoomForRanges(TableDefinition table) {
		return DeclaredId.largestId(table) > Short.MAX_VALUE;
	}

	/**
	 * Return the ID after which a table continues.
	 */
	public long last(Table table) throws SQLException {
		String highest = "SELECT max(" + Database.quote(table.key()) + ") AS id FROM " + Database.quote(table.name());
		Long last = this.database.value(Long.class, table.hasCounter()
				? "SELECT max(id) FROM (" + highest + " UNION ALL SELECT " + this.database.counter(table.name()) + ")"
				: highest);
		return (last != null) ? last : 0;
	}

	/**
	 * Let a table continue after an ID, in the open transaction.
	 */
	public void set(Table table, long last) throws SQLException {
		if (!table.hasCounter()) {
			// creates sqlite_sequence
			this.database.run("CREATE TABLE vc_counter (id INTEGER PRIMARY KEY AUTOINCREMENT)",
					"DROP TABLE vc_counter");
			new SchemaText(this.database.statements()).redefine(table.name(), withCounter(table.sql()));
		}
		for (String statement : CounterQueries.restart("main", table.name())) {
			this.database.update(statement);
		}
		this.database.update("INSERT INTO sqlite_sequence VALUES (?, ?)", table.name(), last);
	}

	/**
	 * Return another definition of a table with the marked counter that the table has.
	 */
	static String keepingCounter(String stored, String definition) {
		TableDefinition table = TableDefinition.parse(definition);
		return (stored.contains(MARK) && DeclaredId.numberedKey(table) != null && !table.hasCounter())
				? withCounter(definition) : definition;
	}

	private static String withCounter(String sql) {
		Constraint key = Objects.requireNonNull(TableDefinition.parse(sql).primaryKey());
		List<Term> terms = key.key().terms();
		int end = terms.isEmpty() ? key.main().end() : terms.get(0).place().end();
		for (Constraint.Option option : terms.isEmpty() ? key.options() : List.<Constraint.Option>of()) {
			end = (option.kind() == Constraint.Option.Kind.NATIVE) ? option.place().end() : end;
		}
		return sql.substring(0, end) + MARK + sql.substring(end);
	}

	/**
	 * A table whose key the engine generates.
	 *
	 * @param name its name
	 * @param sql its definition
	 * @param key the column of the key
	 * @param place the index of the key among the columns that can be inserted
	 */
	public record Table(String name, String sql, String key, int place) {

		/**
		 * Return whether the table has {@code AUTOINCREMENT}.
		 */
		public boolean hasCounter() {
			return TableDefinition.parse(this.sql).hasCounter();
		}

	}

}
