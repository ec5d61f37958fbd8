package io.github.dqlite4j.jdbc.metadata;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import org.jspecify.annotations.Nullable;

/**
 * Tells the types that a column can have, and writes the SQL by which the queries of the
 * catalog find that of a column.
 */
final class CatalogTypes {

	/**
	 * The condition that the declared {@code type} is that of an array.
	 */
	static final String IS_ARRAY = "type glob '" + ArrayType.PREFIX + "*'";

	private CatalogTypes() {
	}

	/**
	 * Return SQL that computes the JDBC type code from {@code base}, a declared type in
	 * upper case without its size. Unknown names are mapped by the affinity rules of
	 * SQLite, in their order.
	 */
	static String numberSql() {
		return "case when " + IS_ARRAY + " then " + CatalogType.ARRAY.jdbcType() + " "
				+ Arrays.stream(CatalogType.values())
					.map((type) -> "when base in ("
							+ type.names().stream().map((name) -> "'" + name + "'").collect(Collectors.joining(", "))
							+ ") then " + type.jdbcType())
					.collect(Collectors.joining(" "))
				+ affinity("INT", CatalogType.INTEGER) + affinity("CHAR", CatalogType.VARCHAR)
				+ affinity("CLOB", CatalogType.LONGVARCHAR) + affinity("TEXT", CatalogType.VARCHAR)
				+ affinity("BLOB", CatalogType.BLOB) + affinity("REAL", CatalogType.DOUBLE)
				+ affinity("FLOA", CatalogType.DOUBLE) + affinity("DOUB", CatalogType.DOUBLE) + " else "
				+ CatalogType.NUMERIC.jdbcType() + " end";
	}

	/**
	 * Return SQL that computes the default size from {@code jdbc_type}.
	 */
	static String precisionSql() {
		return "case jdbc_type " + Arrays.stream(CatalogType.values())
			.map((type) -> "when " + type.jdbcType() + " then " + type.precision())
			.collect(Collectors.joining(" ")) + " end";
	}

	/**
	 * Return an SQL condition that {@code jdbc_type} is one of several types.
	 */
	static String anySql(Predicate<CatalogType> types) {
		return Arrays.stream(CatalogType.values())
			.filter(types)
			.map((type) -> Integer.toString(type.jdbcType()))
			.collect(Collectors.joining(", ", "jdbc_type in (", ")"));
	}

	private static String affinity(String part, CatalogType type) {
		return " when instr(base, '" + part + "') > 0 then " + type.jdbcType();
	}

	/**
	 * Return the types that any column can have. This excludes {@code SERIAL} and similar
	 * types, which only a primary key can have.
	 */
	static ResultSet describe(Connection connection) throws SQLException {
		CatalogRows rows = new CatalogRows("TYPE_NAME", "DATA_TYPE", "PRECISION", "LITERAL_PREFIX", "LITERAL_SUFFIX",
				"CREATE_PARAMS", "NULLABLE", "CASE_SENSITIVE", "SEARCHABLE", "UNSIGNED_ATTRIBUTE", "FIXED_PREC_SCALE",
				"AUTO_INCREMENT", "LOCAL_TYPE_NAME", "MINIMUM_SCALE", "MAXIMUM_SCALE", "SQL_DATA_TYPE",
				"SQL_DATETIME_SUB", "NUM_PREC_RADIX");
		Arrays.stream(CatalogType.values())
			.forEach((type) -> type.names()
				.stream()
				.filter((name) -> !name.isEmpty() && !name.endsWith("SERIAL"))
				.forEach((name) -> add(rows, type, name)));
		return rows.toResultSet(connection, "DATA_TYPE");
	}

	private static void add(CatalogRows rows, CatalogType type, String name) {
		String prefix = prefix(type);
		rows.add(name, type.jdbcType(), type.precision(), prefix, (prefix != null) ? "'" : null, parameters(type),
				DatabaseMetaData.typeNullable, type.isCharacter(), DatabaseMetaData.typeSearchable, !type.isNumeric(),
				false, name.equals("INTEGER"), null, 0, type.isExact() ? type.precision() : 0, null, null,
				type.isNumeric() ? 10 : null);
	}

	private static @Nullable String prefix(CatalogType type) {
		if (type.isBinary()) {
			return "x'";
		}
		return (type.isCharacter() || type.isTemporal()) ? "'" : null;
	}

	private static @Nullable String parameters(CatalogType type) {
		if (type.isExact()) {
			return "precision,scale";
		}
		return (type.isCharacter() || type.isBinary()) ? "length" : null;
	}

}
