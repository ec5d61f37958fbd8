package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * Keeps the columns of a history in step with those of its table. They have the present
 * names, and store the values of all earlier types unchanged.
 *
 * @param database the database of the branch
 * @param number the number of the history
 */
record HistoryColumns(Database database, int number) {

	static final Pattern LITERAL = Pattern.compile("[-+]?[0-9.]+|('[^']*+')++|TRUE|FALSE", Pattern.CASE_INSENSITIVE);

	/**
	 * Return all columns, including those that the table no longer has.
	 */
	List<String> names() throws SQLException {
		return names("vc_d_");
	}

	private List<String> names(String prefix) throws SQLException {
		return this.database.strings("SELECT name FROM pragma_table_info(?) WHERE name <> 'vc_old' ORDER BY cid",
				prefix + this.number);
	}

	/**
	 * Return the columns of the last commit, in the order of the table.
	 */
	List<String> committed() throws SQLException {
		return this.database.strings(
				"SELECT j.value FROM vc_schema s JOIN json_each(s.columns) j WHERE s.gone IS NULL AND s.history = ? "
						+ "ORDER BY j.key",
				this.number);
	}

	/**
	 * Return the columns that any commit has had.
	 */
	List<String> everCommitted() throws SQLException {
		return this.database.strings(
				"SELECT DISTINCT j.value FROM vc_schema s JOIN json_each(s.columns) j WHERE s.history = ?",
				this.number);
	}

	TableShape stored() throws SQLException {
		return TableShape.ofPast(this.database, "vc_d_" + this.number);
	}

	/**
	 * Return the SQL for the history of a table.
	 */
	HistoryTable sql(String table, TableShape shape) throws SQLException {
		Set<String> untyped = new TreeSet<>();
		stored().types().forEach((column, type) -> {
			if (type.isEmpty()) {
				untyped.add(column);
			}
		});
		Long born = this.database.value(Long.class, "SELECT min(born) FROM vc_schema WHERE history = ?", this.number);
		return new HistoryTable(this.number, table, shape, names(), (born != null) ? born : 0, untyped);
	}

	/**
	 * Return the SQL for the history without its table.
	 */
	HistoryTable sql() throws SQLException {
		return sql("", stored());
	}

	/**
	 * Create the table for the rows of merged commits, or add the columns that a client
	 * of format 1 has only added to the other tables.
	 */
	void completeMerged() throws SQLException {
		TableShape stored = stored();
		List<String> present = names("vc_m_");
		if (!present.containsAll(stored.key().keySet())) {
			this.database.run("DROP TABLE IF EXISTS vc_m_" + this.number, sql().createMerged());
			return;
		}
		for (String column : names()) {
			if (present.stream().noneMatch(column::equalsIgnoreCase)) {
				this.database.run("ALTER TABLE vc_m_" + this.number + " ADD COLUMN " + stored.definition(column));
			}
		}
	}

	/**
	 * Rename columns, which may exchange their names. A column that the table no longer
	 * has gives way if it has one of the new names.
	 * @param names the new names by the present ones
	 */
	void rename(Map<String, String> names) throws SQLException {
		completeMerged();
		Map<String, String> waiting = new HashMap<>(names);
		waiting.entrySet().removeIf((column) -> column.getKey().equals(column.getValue()));
		while (!waiting.isEmpty()) {
			String former = waiting.keySet().iterator().next();
			String name = waiting.remove(former);
			List<String> all = names();
			for (String other : all) {
				if (other.equalsIgnoreCase(name) && !other.equals(former)) {
					String aside = "vc_former_" + UUID.randomUUID().toString().substring(0, 8) + "_" + other;
					rename(other, aside);
					if (waiting.containsKey(other)) {
						waiting.put(aside, waiting.remove(other));
					}
				}
			}
			rename(former, Objects.requireNonNull(name));
		}
	}

	private void rename(String former, String present) throws SQLException {
		alter("RENAME COLUMN " + Database.quote(former) + " TO " + Database.quote(present));
		this.database.update("""
				UPDATE vc_schema SET columns = (SELECT json_group_array(name) FROM
					(SELECT CASE value WHEN ? THEN ? ELSE value END AS name FROM json_each(columns) ORDER BY key))
				WHERE history = ?""", former, present, this.number);
	}

	/**
	 * Add the new columns of a table.
	 */
	void add(String table, TableShape shape) throws SQLException {
		completeMerged();
		Set<String> missing = new LinkedHashSet<>(shape.columns());
		missing.removeAll(names());
		for (String column : missing) {
			String value = this.database.value(String.class,
					"SELECT dflt_value FROM pragma_table_info(?) WHERE name = ?", table, column);
			// existing rows have this value too
			String standard = (value != null && LITERAL.matcher(value).matches()) ? " DEFAULT " + value : "";
			alter("ADD COLUMN " + shape.definition(column) + standard);
		}
	}

	private void alter(String change) throws SQLException {
		for (String prefix : List.of("vc_d_", "vc_h_", "vc_m_")) {
			this.database.run("ALTER TABLE " + prefix + this.number + " " + change);
		}
	}

	/**
	 * Remove the type of the columns to which the table has given another one, so that
	 * both their earlier and their later values are stored unchanged.
	 */
	void loosen(TableShape shape) throws SQLException {
		List<String> retyped = shape.retypedSince(stored());
		if (retyped.isEmpty()) {
			return;
		}
		for (String prefix : List.of("vc_d_", "vc_h_", "vc_m_")) {
			String table = prefix + this.number;
			List<String> definitions = this.database.strings(
					"SELECT sql FROM sqlite_schema WHERE tbl_name = ? AND sql IS NOT NULL ORDER BY type DESC", table);
			definitions.set(0, withoutTypes(definitions.get(0), retyped));
			this.database.run("CREATE TABLE vc_copy AS SELECT * FROM " + table, "DROP TABLE " + table);
			this.database.define(definitions);
			this.database.run("INSERT INTO " + table + " SELECT * FROM vc_copy", "DROP TABLE vc_copy");
		}
	}

	/**
	 * Return the columns that have always been numbers, but were stored as decimal texts
	 * in some commits and as numbers in others.
	 */
	List<String> mixedDecimals(HistoryTable history) throws SQLException {
		List<String> mixed = new ArrayList<>();
		for (String column : history.untyped()) {
			SqlType present = SqlType.declared(history.shape().types().getOrDefault(column, ""));
			List<SqlType> earlier = present.kind().isNumber() ? committedTypes(column, history.shape()) : List.of();
			if (earlier.stream().allMatch((type) -> type.kind().isNumber())
					&& earlier.stream().anyMatch(SqlType::keepsText)) {
				mixed.add(column);
			}
		}
		return mixed;
	}

	/**
	 * A column is found by its position, because it may have had another name.
	 */
	private List<SqlType> committedTypes(String column, TableShape shape) throws SQLException {
		return this.database.query(
				(row) -> TableDefinition.parse(row.getString(1))
					.columns()
					.stream()
					.filter((each) -> !each.has(Constraint.Kind.GENERATED))
					.skip(row.getInt(2) - (shape.isKeyless() ? 1 : 0))
					.findFirst()
					.map((each) -> SqlType.declared(each.declaredType()))
					.orElse(SqlType.UNKNOWN),
				"SELECT s.sql, j.key FROM vc_schema s JOIN json_each(s.columns) j WHERE s.history = ? AND j.value = ?",
				this.number, column);
	}

	private static String withoutTypes(String sql, List<String> columns) {
		TableDefinition table = TableDefinition.parse(sql);
		return table.items()
			.stream()
			.map((item) -> (item.column() != null && columns.contains(item.column().name()))
					? Database.quote(item.column().name()) : item.padded().text())
			.collect(
					Collectors.joining(",", sql.substring(0, table.body().start()), sql.substring(table.body().end())));
	}

}
