package io.github.dqlite4j.tool.backup;

import java.sql.Array;
import java.sql.DatabaseMetaData;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.KnownTypes;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.type.ParameterConverter;
import io.github.dqlite4j.tool.cli.Output;

/**
 * A column of another database.
 *
 * @param name the name
 * @param type the type, one of {@link Types}
 * @param size the length or precision
 * @param scale the number of decimal digits
 * @param required whether it is declared NOT NULL
 * @param origin where its values come from
 * @param expression the default, or what computes it, in the SQL of that database
 * @param specialType the declaration of a type that JDBC does not have, such as an enum
 * @param collation the name of a collation that it keeps here
 */
record ForeignColumn(String name, int type, int size, int scale, boolean required, Origin origin,
		@Nullable String expression, @Nullable String specialType, @Nullable String collation) {

	private static final int LONGEST_VARCHAR = 65_535;

	private static final Set<String> SPECIAL_TYPES = Set.of("uuid", "citext", "varchar_ignorecase", "json", "jsonb",
			"inet", "cidr", "macaddr", "timetz");

	/** The names of a {@code char(n)}. MySQL's enums have the same type in JDBC. */
	private static final Set<String> PADDED_TYPES = Set.of("bpchar", "char", "character", "nchar");

	/** The declaration for the type money. */
	private static final String MONEY = "NUMERIC";

	private static final int MOST_DIGITS = 1_000;

	/**
	 * Create a column from the current row of {@link DatabaseMetaData#getColumns}.
	 * @param enumType its type if that is an enum
	 * @param collation the name of a collation that it keeps here
	 */
	static ForeignColumn of(ResultSet row, @Nullable String enumType, @Nullable String collation) throws SQLException {
		int size = row.getInt("COLUMN_SIZE");
		String typeName = row.getString("TYPE_NAME").toLowerCase(Locale.ROOT);
		Origin origin = "YES".equals(row.getString("IS_AUTOINCREMENT")) ? Origin.COUNTED
				: "YES".equals(row.getString("IS_GENERATEDCOLUMN")) ? Origin.COMPUTED : Origin.GIVEN;
		return new ForeignColumn(row.getString("COLUMN_NAME"), type(row.getInt("DATA_TYPE"), typeName, size), size,
				row.getInt("DECIMAL_DIGITS"), row.getInt("NULLABLE") == DatabaseMetaData.columnNoNulls, origin,
				row.getString("COLUMN_DEF"), (enumType != null) ? enumType : specialType(row, typeName, size),
				collation);
	}

	/**
	 * A type whose values are only kept as texts keeps its name, so that what would need
	 * their meaning is refused.
	 */
	private static @Nullable String specialType(ResultSet row, String name, int size) throws SQLException {
		int type = row.getInt("DATA_TYPE");
		if (type == Types.ARRAY) {
			return arrayType(name, size, row.getInt("DECIMAL_DIGITS"));
		}
		if (SPECIAL_TYPES.contains(name)
				|| type == Types.OTHER && name.matches("\\w+") && !KnownTypes.isUnknown(name)) {
			return name.toUpperCase(Locale.ROOT);
		}
		if (PADDED_TYPES.contains(name) && size > 0 && size <= LONGEST_VARCHAR) {
			return "CHAR(" + size + ")";
		}
		return name.equals("money") ? MONEY : (name.equals("bit") && size > 1) ? "BIT(" + size + ")" : null;
	}

	/**
	 * Return the declaration of an array, or {@code null} if no array here has such
	 * elements. PostgreSQL puts an underscore before their type.
	 */
	private static @Nullable String arrayType(String name, int size, int scale) {
		String limit = (name.equals("_varchar") && size > 0 && size <= LONGEST_VARCHAR) ? "(" + size + ")"
				: (name.equals("_numeric") && size > 0 && size <= MOST_DIGITS) ? "(" + size + "," + scale + ")" : "";
		try {
			return ArrayType.written(name.replaceFirst("^_", "") + limit).declaration();
		}
		catch (SQLException ex) {
			return null;
		}
	}

	/**
	 * Return whether it is an array or a document that keeps its type.
	 */
	boolean isStructured() {
		return this.specialType != null && this.specialType.startsWith("JSON");
	}

	private static int type(int type, String name, int size) {
		return switch (name) {
			case "timestamptz" -> Types.TIMESTAMP_WITH_TIMEZONE;
			case "uuid", "timetz" -> Types.VARCHAR;
			case "money" -> Types.NUMERIC;
			case "int unsigned", "integer unsigned" -> Types.BIGINT;
			case "smallint unsigned" -> Types.INTEGER;
			// a large object of PostgreSQL
			case "oid" -> Types.BLOB;
			default -> (type == Types.BIT && size > 1) ? Types.VARCHAR : type;
		};
	}

	boolean isMoney() {
		return MONEY.equals(this.specialType);
	}

	boolean isInteger() {
		return this.type == Types.BIGINT || this.type == Types.INTEGER || this.type == Types.SMALLINT
				|| this.type == Types.TINYINT;
	}

	boolean isDecimal() {
		return this.type == Types.DECIMAL || this.type == Types.NUMERIC;
	}

	/**
	 * Return the same column with the type text, for values that its own type would not
	 * hold here.
	 */
	ForeignColumn asText() {
		return new ForeignColumn(this.name, (this.type == Types.ARRAY) ? Types.ARRAY : Types.LONGVARCHAR, this.size, 0,
				this.required, this.origin, this.expression, null, this.collation);
	}

	/**
	 * Return the same column for values that are always given.
	 */
	ForeignColumn withoutExpression() {
		return new ForeignColumn(this.name, this.type, this.size, this.scale, this.required, Origin.GIVEN, null,
				this.specialType, this.collation);
	}

	/**
	 * Return the type and the constraints for the declaration.
	 */
	String declaration() {
		String declaration = declaredType()
				+ ((this.collation != null) ? " COLLATE " + Quoting.name(this.collation) : "")
				+ (this.required ? " NOT NULL" : "");
		if (this.expression == null) {
			return declaration;
		}
		if (this.origin == Origin.COMPUTED) {
			return declaration + " GENERATED ALWAYS AS (" + this.expression + ") STORED";
		}
		if (this.type == Types.ARRAY && !isStructured()) {
			// any other array is refused, and never taken for a text
			return declaration + " DEFAULT "
					+ (this.expression.startsWith("'{}'") ? "'[]'" : "CAST(" + this.expression + " AS TEXT[])");
		}
		return declaration + " DEFAULT " + this.expression;
	}

	String declaredType() {
		if (this.specialType != null) {
			return JsonColumns.keepingText(this.specialType);
		}
		return switch (this.type) {
			case Types.BOOLEAN, Types.BIT -> "BOOLEAN";
			case Types.TINYINT, Types.SMALLINT -> "SMALLINT";
			case Types.INTEGER -> "INTEGER";
			case Types.BIGINT -> "BIGINT";
			case Types.REAL -> "REAL";
			case Types.FLOAT, Types.DOUBLE -> "DOUBLE";
			case Types.DECIMAL, Types.NUMERIC -> WideDecimals.widened((this.size > 0 && this.size <= MOST_DIGITS)
					? "DECIMAL(" + this.size + ", " + this.scale + ")" : "NUMERIC");
			case Types.DATE -> "DATE";
			case Types.TIME, Types.TIME_WITH_TIMEZONE -> "TIME";
			case Types.TIMESTAMP -> "TIMESTAMP";
			case Types.TIMESTAMP_WITH_TIMEZONE -> "TIMESTAMP WITH TIME ZONE";
			case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> "BLOB";
			case Types.CHAR, Types.VARCHAR, Types.NCHAR, Types.NVARCHAR ->
				(this.size > 0 && this.size <= LONGEST_VARCHAR) ? "VARCHAR(" + this.size + ")" : "TEXT";
			default -> "TEXT";
		};
	}

	/**
	 * Return the value in the current row, converted as by the dqlite driver.
	 * @param form that of the column that it is copied to
	 */
	@Nullable Object read(ResultSet rows, int index, StoredForm form) throws SQLException {
		if (isStructured()) {
			String text = rows.getString(index);
			// H2 writes no quotes around the elements
			if (this.type == Types.ARRAY && text != null && !text.endsWith("}")) {
				text = elementsAsTexts(rows.getArray(index));
			}
			return (text != null)
					? new StoredValues(SqlType.declared(form.marked(declaredType())), this.name, false).apply(text)
					: null;
		}
		Object value = switch (this.type) {
			case Types.BOOLEAN, Types.BIT -> rows.getBoolean(index);
			case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> rows.getLong(index);
			case Types.REAL, Types.FLOAT, Types.DOUBLE -> rows.getDouble(index);
			case Types.DECIMAL, Types.NUMERIC -> rows.getBigDecimal(index);
			case Types.DATE -> rows.getObject(index, LocalDate.class);
			case Types.TIME -> rows.getObject(index, LocalTime.class);
			case Types.TIME_WITH_TIMEZONE -> rows.getObject(index, OffsetTime.class);
			case Types.TIMESTAMP -> rows.getObject(index, LocalDateTime.class);
			case Types.TIMESTAMP_WITH_TIMEZONE -> rows.getObject(index, OffsetDateTime.class);
			case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY -> rows.getBytes(index);
			case Types.BLOB -> rows.getBlob(index);
			case Types.ARRAY -> json(rows.getArray(index));
			default -> rows.getString(index);
		};
		Object stored = rows.wasNull() ? null : ParameterConverter.convert(value);
		return (stored != null && form.isSimple()) ? form.apply(stored, this.name) : stored;
	}

	private static String elementsAsTexts(Array array) throws SQLException {
		List<@Nullable String> texts = new ArrayList<>();
		try (ResultSet elements = array.getResultSet()) {
			while (elements.next()) {
				texts.add(elements.getString(2));
			}
		}
		return Output.toJson(texts.toArray());
	}

	private static @Nullable String json(@Nullable Array array) throws SQLException {
		return (array != null) ? Output.toJson(element(array.getArray(), array.getBaseTypeName())) : null;
	}

	/**
	 * Return an element with its date or time unchanged, not converted to the time zone
	 * of this process.
	 */
	private static @Nullable Object element(@Nullable Object value, String type) {
		if (value instanceof Object[] values) {
			return Arrays.stream(values).map((each) -> element(each, type)).toArray();
		}
		// JSON would show the fields of a PGobject
		if (value != null && value.getClass().getName().startsWith("org.postgresql.") && !(value instanceof SQLXML)) {
			return value.toString();
		}
		if (value instanceof Timestamp timestamp) {
			return type.equals("timestamptz") ? timestamp.toInstant() : timestamp.toLocalDateTime();
		}
		return (value instanceof Date date) ? date.toLocalDate()
				: (value instanceof Time time) ? time.toLocalTime() : value;
	}

	/**
	 * Where the values of a column come from.
	 */
	enum Origin {

		GIVEN, COUNTED, COMPUTED

	}

}
