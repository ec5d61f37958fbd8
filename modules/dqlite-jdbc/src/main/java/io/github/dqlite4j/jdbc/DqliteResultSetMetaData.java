package io.github.dqlite4j.jdbc;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Types;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.metadata.CatalogColumn;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Describes the columns of a result. The engine sends their names, and a type with each
 * value. The declared types are read on first use, which costs a round trip. A declared
 * type is only reported if the value in the first row matches it, because most tables do
 * not enforce types. A translated query reports it as a {@link PostgresType}.
 */
final class DqliteResultSetMetaData implements ResultSetMetaData, DqliteWrapper {

	private static final int TIMESTAMP_LENGTH = 35;

	private final List<String> names;

	private final ValueType[] types;

	private final Origins origins;

	private final IntPredicate timesOfDay;

	private final IntFunction<ResultType> known;

	/**
	 * Create metadata.
	 * @param names the labels of the columns
	 * @param types the types of the values in the first row; NULL if there is no row
	 * @param origins finds the table columns of the result's columns
	 * @param timesOfDay tells the columns that are read as a {@link Time}
	 * @param known tells what the translation knows of a column
	 */
	DqliteResultSetMetaData(List<String> names, ValueType[] types, Origins origins, IntPredicate timesOfDay,
			IntFunction<ResultType> known) {
		this.names = names;
		this.types = types;
		this.origins = origins;
		this.timesOfDay = timesOfDay;
		this.known = known;
	}

	private int index(int column) throws SQLException {
		if (column < 1 || column > this.names.size()) {
			throw SqlExceptions.state("There is no column " + column + ": the result has " + this.names.size(),
					SqlState.INVALID_DESCRIPTOR_INDEX);
		}
		return column - 1;
	}

	private @Nullable CatalogColumn origin(int column) throws SQLException {
		return this.origins.get().get(index(column));
	}

	/**
	 * Return the declaration of a column, if the value in the first row matches it.
	 */
	private @Nullable CatalogColumn declaration(int column) throws SQLException {
		CatalogColumn origin = origin(column);
		ValueType value = this.types[column - 1];
		// calculated decimals, and those with many digits, arrive as text
		boolean digits = origin != null && origin.type() == CatalogType.NUMERIC && value == ValueType.TEXT
				&& (origin.table().isEmpty() || origin.typeName().matches("(?i)decimal_text|numeric"));
		return (origin != null && (digits || mayHold(origin.type(), value))) ? origin : null;
	}

	@Override
	public int getColumnCount() {
		return this.names.size();
	}

	@Override
	public String getColumnLabel(int column) throws SQLException {
		return this.names.get(index(column));
	}

	/**
	 * Return the label, as accepted by {@code getObject(String)}.
	 */
	@Override
	public String getColumnName(int column) throws SQLException {
		return this.names.get(index(column));
	}

	@Override
	public int getColumnType(int column) throws SQLException {
		PostgresType type = postgresType(column);
		if (type != null) {
			return type.jdbcType();
		}
		CatalogColumn declared = declaration(column);
		return (declared == null && this.types[column - 1] == ValueType.NULL) ? Types.NULL : type(column).jdbcType();
	}

	/**
	 * Return the declared type, or else that of the value in the first row, or of the
	 * expression if that value is NULL.
	 */
	private CatalogType type(int column) throws SQLException {
		CatalogColumn declared = declaration(column);
		if (declared != null) {
			return declared.type();
		}
		ValueType first = this.types[column - 1];
		return (first != ValueType.NULL) ? undeclared(first) : switch (this.known.apply(column).type().kind()) {
			case INTEGER -> CatalogType.BIGINT;
			case DOUBLE -> CatalogType.DOUBLE;
			case TEXT, JSON, INTERVAL -> CatalogType.VARCHAR;
			case BINARY, BYTEA -> CatalogType.VARBINARY;
			default -> CatalogType.OTHER;
		};
	}

	/**
	 * Return PostgreSQL's type, or {@code null} if it has none or the query is verbatim.
	 */
	private @Nullable PostgresType postgresType(int column) throws SQLException {
		CatalogColumn declared = declaration(column);
		ResultType values = this.known.apply(column);
		return (values != ResultType.UNKNOWN)
				? PostgresType.of(type(column), (declared != null) ? declared.typeName() : "", values) : null;
	}

	@Override
	public String getColumnTypeName(int column) throws SQLException {
		PostgresType type = postgresType(column);
		if (type != null) {
			return type.typeName(isAutoIncrement(column));
		}
		CatalogColumn declared = declaration(column);
		if (declared != null && !declared.typeName().isEmpty()) {
			return declared.typeName();
		}
		return switch (this.types[index(column)]) {
			case INTEGER -> "INTEGER";
			case FLOAT -> "REAL";
			case TEXT -> "TEXT";
			case BLOB -> "BLOB";
			case NULL -> (declared != null) ? "ANY" : "NULL";
			case UNIXTIME, ISO8601 -> "TIMESTAMP";
			case BOOLEAN -> "BOOLEAN";
		};
	}

	@Override
	public String getColumnClassName(int column) throws SQLException {
		if (postgresType(column) == PostgresType.FLOAT4) {
			return Float.class.getName();
		}
		CatalogType type = type(column);
		return ((type == CatalogType.TIME && this.timesOfDay.test(column)) ? Time.class : type.javaType()).getName();
	}

	@Override
	public boolean isAutoIncrement(int column) throws SQLException {
		CatalogColumn origin = origin(column);
		return origin != null && origin.rowid();
	}

	@Override
	public boolean isCaseSensitive(int column) throws SQLException {
		return type(column).isCharacter();
	}

	@Override
	public boolean isSearchable(int column) throws SQLException {
		index(column);
		return true;
	}

	@Override
	public boolean isCurrency(int column) throws SQLException {
		index(column);
		return false;
	}

	/**
	 * Return whether the declaration allows NULL. A NOT NULL column can still be NULL
	 * after an outer join.
	 */
	@Override
	public int isNullable(int column) throws SQLException {
		CatalogColumn origin = origin(column);
		return (origin != null && origin.nullable()) ? columnNullable : columnNullableUnknown;
	}

	@Override
	public boolean isSigned(int column) throws SQLException {
		return type(column).isNumeric();
	}

	@Override
	public int getColumnDisplaySize(int column) throws SQLException {
		return switch (type(column)) {
			case DOUBLE, FLOAT -> 24;
			case BIT, BOOLEAN -> 5;
			case TINYINT, SMALLINT, INTEGER, BIGINT -> getPrecision(column) + 1;
			case NUMERIC, DECIMAL -> getPrecision(column) + 2;
			case TIME, TIME_WITH_TIMEZONE, TIMESTAMP, TIMESTAMP_WITH_TIMEZONE -> TIMESTAMP_LENGTH;
			default -> (getPrecision(column) > 0) ? getPrecision(column) : Integer.MAX_VALUE;
		};
	}

	@Override
	public String getSchemaName(int column) throws SQLException {
		index(column);
		return "";
	}

	/**
	 * Return the declared size in digits, characters or bytes, or else that of the type;
	 * 0 if there is none.
	 */
	@Override
	public int getPrecision(int column) throws SQLException {
		CatalogColumn declared = declaration(column);
		if (declared != null) {
			return declared.size();
		}
		return type(column).isNumeric() ? type(column).precision() : 0;
	}

	@Override
	public int getScale(int column) throws SQLException {
		CatalogColumn declared = declaration(column);
		return (declared != null) ? declared.digits() : 0;
	}

	/**
	 * Return the table or view of the column; empty for an expression.
	 */
	@Override
	public String getTableName(int column) throws SQLException {
		CatalogColumn origin = origin(column);
		return (origin != null) ? origin.table() : "";
	}

	@Override
	public String getCatalogName(int column) throws SQLException {
		index(column);
		return "";
	}

	@Override
	public boolean isReadOnly(int column) throws SQLException {
		CatalogColumn origin = origin(column);
		return origin != null && origin.generated();
	}

	@Override
	public boolean isWritable(int column) throws SQLException {
		return !isReadOnly(column);
	}

	@Override
	public boolean isDefinitelyWritable(int column) throws SQLException {
		index(column);
		return false;
	}

	/**
	 * Return the type of a value without a declaration.
	 */
	private static CatalogType undeclared(ValueType value) {
		return switch (value) {
			case INTEGER -> CatalogType.BIGINT;
			case FLOAT -> CatalogType.DOUBLE;
			case TEXT -> CatalogType.VARCHAR;
			case BLOB -> CatalogType.VARBINARY;
			case NULL -> CatalogType.OTHER;
			case UNIXTIME, ISO8601 -> CatalogType.TIMESTAMP;
			case BOOLEAN -> CatalogType.BOOLEAN;
		};
	}

	private static boolean mayHold(CatalogType type, ValueType value) {
		return switch (value) {
			case NULL -> true;
			case INTEGER -> type.isInteger() || type.isExact() || type.kind() == SqlType.Kind.BOOLEAN;
			case FLOAT -> type.isExact() || type.kind() == SqlType.Kind.DOUBLE;
			case TEXT ->
				type.isCharacter() || type.isTemporal() || type == CatalogType.UUID || type == CatalogType.ARRAY;
			case BLOB -> type.isBinary();
			case ISO8601, UNIXTIME -> type.isTemporal();
			case BOOLEAN -> type == CatalogType.BOOLEAN;
		};
	}

	/**
	 * Finds the table columns of a result.
	 */
	@FunctionalInterface
	interface Origins {

		List<@Nullable CatalogColumn> get() throws SQLException;

	}

}
