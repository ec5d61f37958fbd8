package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Selection;
import io.github.dqlite4j.jdbc.internal.definitions.types.EnumTypes;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * The value of a variable, or of a field of a record.
 *
 * @param type its type as a cast names it; empty for a literal that has none
 * @param text the value as PostgreSQL reads it
 */
record TypedValue(String type, @Nullable String text) {

	static final TypedValue NULL = new TypedValue("", null);

	static TypedValue of(boolean value) {
		return new TypedValue("boolean", value ? "t" : "f");
	}

	/**
	 * Return a value of a {@link Selection}.
	 */
	static TypedValue of(String type, @Nullable Object value) {
		if (value instanceof Number number) {
			return new TypedValue((number instanceof Long || number instanceof Integer) ? "bigint" : "float8",
					number.toString());
		}
		return new TypedValue(type, (String) value);
	}

	/**
	 * Return the name of the type of a result column, without its limits.
	 */
	static String typeOf(ResultType column, SchemaSession session) throws SQLException {
		SqlType type = column.type();
		ArrayType array = type.array();
		List<String> labels = (array != null) ? array.labels() : column.labels();
		String enumType = labels.isEmpty() ? null : new EnumTypes(session).withLabels(labels);
		String element = (enumType != null) ? Quoting.name(enumType)
				: name((array != null) ? array.elements() : type, column.declared());
		return (array != null) ? element + "[]" : element;
	}

	private static String name(SqlType type, String declared) {
		return switch (type.kind()) {
			case INTEGER -> (type.size() == Short.SIZE) ? "smallint" : (type.size() == Integer.SIZE) ? "int" : "bigint";
			case DECIMAL -> "numeric";
			case DOUBLE -> "float8";
			case TEXT -> declared.matches("(?i)citext|inet|cidr|macaddr") ? declared.toLowerCase(Locale.ROOT) : "text";
			case JSON -> type.isJsonb() ? "jsonb" : "json";
			case BINARY -> "bytea";
			case INSTANT, MOMENT -> "timestamptz";
			case UNKNOWN, NULL, ARRAY -> declared;
			case BOOLEAN, UUID, BYTEA, DATE, TIME, TIMESTAMP, INTERVAL -> type.kind().name().toLowerCase(Locale.ROOT);
		};
	}

	/**
	 * Return the SQL of the value, such as {@code ('1.50'::numeric)}.
	 */
	String sql() {
		String literal = (this.text != null) ? Quoting.literal(this.text) : "NULL";
		return this.type.isEmpty() ? literal : "(" + literal + "::" + this.type + ")";
	}

}
