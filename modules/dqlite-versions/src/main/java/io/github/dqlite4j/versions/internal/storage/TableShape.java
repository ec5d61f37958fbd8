package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * The columns and unique indexes of a table, which its history depends on. The unique
 * indexes identify the rows that a new row replaces.
 *
 * @param columns the columns in order, without generated ones, and with the row ID as the
 * first one if the table has no primary key
 * @param types the declared types of the columns
 * @param key the affinity and collation of each column of the primary key
 * @param unique the columns of each other unique index, each with its collation
 * @param conditional whether a unique index has a condition or an expression, so that it
 * may depend on any column
 */
public record TableShape(List<String> columns, Map<String, String> types, Map<String, String> key,
		List<Map<String, String>> unique, boolean conditional) {

	/**
	 * The name of the row ID, which is the key if the table has no other.
	 */
	public static final String ROWID = "_rowid_";

	/**
	 * Return the shape of an existing table.
	 */
	public static TableShape of(Database database, String table) throws SQLException {
		List<String> columns = new ArrayList<>();
		Map<Integer, String> parts = new TreeMap<>();
		Map<String, String> types = new LinkedHashMap<>();
		database.query((row) -> {
			columns.add(row.getString(1));
			types.put(row.getString(1), row.getString(2));
			if (row.getInt(3) > 0) {
				parts.put(row.getInt(3), row.getString(1));
			}
			return true;
		}, "SELECT name, type, pk FROM pragma_table_xinfo(?) WHERE hidden = 0 ORDER BY cid", table);
		Map<String, Map<String, String>> unique = new LinkedHashMap<>();
		Map<String, String> keyCollations = new LinkedHashMap<>();
		List<Boolean> conditional = database.query((row) -> {
			if (row.getString(3) == null) {
				return true;
			}
			Map<String, String> index = row.getString(2).equals("pk") ? keyCollations
					: unique.computeIfAbsent(row.getString(1), (name) -> new LinkedHashMap<>());
			index.put(row.getString(3), " COLLATE " + row.getString(4));
			return row.getBoolean(5);
		}, "SELECT l.name, l.origin, x.name, x.coll, l.partial FROM pragma_index_list(?) l JOIN pragma_index_xinfo(l.name) x "
				+ "WHERE l.\"unique\" AND x.key", table);
		Map<String, String> key = new LinkedHashMap<>();
		parts.values()
			.forEach((name) -> key.put(name,
					SqlType.affinity(types.getOrDefault(name, "")) + keyCollations.getOrDefault(name, "")));
		if (key.isEmpty()) {
			columns.add(0, ROWID);
			key.put(ROWID, "INTEGER");
		}
		return new TableShape(columns, types, key, List.copyOf(unique.values()), conditional.contains(true));
	}

	/**
	 * Return the statement that the schema has for an existing table.
	 */
	public static String storedSql(Database database, String table) throws SQLException {
		return Objects.requireNonNull(database.value(String.class,
				"SELECT sql FROM main.sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE", table));
	}

	/**
	 * Return the shape of a table that was dropped or redefined. It contains only the
	 * types and the key of the stored rows.
	 */
	static TableShape ofPast(Database database, String images) throws SQLException {
		Map<String, String> types = new LinkedHashMap<>();
		Map<String, String> key = new LinkedHashMap<>();
		database.forEach((row) -> {
			types.put(row.getString(1), row.getString(2));
			if (row.getInt(3) > 0) {
				key.put(row.getString(1), row.getString(2));
			}
		}, "SELECT name, type, pk FROM pragma_table_info(?) ORDER BY pk", images);
		return new TableShape(List.of(), types, key, List.of(), false);
	}

	/**
	 * Return the columns whose values would change if they were stored among earlier
	 * ones.
	 */
	List<String> retypedSince(TableShape stored) {
		return this.columns.stream().filter((column) -> {
			String former = stored.types.getOrDefault(column, "");
			return !former.isEmpty() && !this.key.containsKey(column)
					&& !conversion(former).equals(conversion(this.types.getOrDefault(column, "")));
		}).toList();
	}

	/**
	 * Return how the engine converts the values for a type.
	 */
	private static String conversion(String type) {
		return SqlType.affinity(type).replace("INTEGER", "NUMERIC");
	}

	/**
	 * Return the definition of a column for stored rows, which has the same affinity.
	 * Otherwise, the engine could not use indexes in queries for earlier states. The type
	 * {@code ANY} only keeps all values unchanged in STRICT tables, so it is left out. A
	 * key has no alphabetical order there, which would keep a plain SQLite from reading
	 * it.
	 */
	String definition(String column) {
		String type = this.types.getOrDefault(column, "");
		return Database.quote(column) + " "
				+ this.key.getOrDefault(column, SqlType.affinity(type).equals("BLOB") ? "" : type)
					.replace(CollationNames.ALPHABETICAL, CollationNames.BINARY);
	}

	/**
	 * Return the name of the collation of a column.
	 */
	public static String collation(TableDefinition.Column column) {
		String name = "BINARY";
		for (Constraint clause : column.constraints()) {
			name = (clause.detail() instanceof Constraint.Collation collation) ? collation.name() : name;
		}
		return name;
	}

	/**
	 * Return whether the key compares a column in another way than a query does.
	 */
	boolean hasOwnCollationFor(TableDefinition.Column column) {
		String[] parts = this.key.getOrDefault(column.name(), "").split(" COLLATE ");
		return parts.length > 1 && !parts[1].equalsIgnoreCase(collation(column));
	}

	/**
	 * Return the columns that store decimals as texts.
	 */
	public Set<String> wideDecimals() {
		return this.types.entrySet()
			.stream()
			.filter((column) -> SqlType.declared(column.getValue()).isWide())
			.map(Map.Entry::getKey)
			.collect(Collectors.toSet());
	}

	/**
	 * Return whether the table has no primary key.
	 */
	public boolean isKeyless() {
		return this.key.containsKey(ROWID);
	}

	/**
	 * Return whether another shape has the same key.
	 */
	boolean hasKeyOf(TableShape other) {
		return describeKey().equals(other.describeKey());
	}

	private List<String> describeKey() {
		return this.key.entrySet()
			.stream()
			.map((column) -> column.getKey() + " " + column.getValue().replaceFirst(" .*", ""))
			.toList();
	}

}
