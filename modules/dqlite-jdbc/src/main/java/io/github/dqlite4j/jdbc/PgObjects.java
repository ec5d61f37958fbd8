package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.util.UUID;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.text.PgObject;
import org.jspecify.annotations.Nullable;

/**
 * Gives the text of a {@code PGobject} the type that the object names. So
 * {@code to_jsonb(?)} gets a document instead of a string, and the {@code bool} "t" is
 * true.
 */
final class PgObjects {

	private PgObjects() {
	}

	/**
	 * Return the parameter with its type, or unchanged if it does not come from a
	 * PGobject.
	 * @param given the value of the application
	 * @param parameter what it was converted to
	 */
	static @Nullable Object typed(@Nullable Object given, @Nullable Object parameter) throws SQLException {
		if (given != null && given != parameter && parameter instanceof String text) {
			PgObject object = PgObject.of(given);
			return (object != null) ? parse(text, object.type()) : text;
		}
		return parameter;
	}

	private static @Nullable Object parse(String text, String typeName) throws SQLException {
		SqlType type = SqlType.declared(typeName);
		Kind kind = type.kind();
		StoredValues values = new StoredValues(new SqlType(kind, type.size(), type.scale(), true),
				"a PGobject of the type " + typeName, true);
		return switch (kind) {
			case JSON -> new TypedText(kind, text, null);
			case BOOLEAN -> TypedText.of(Long.valueOf(1).equals(values.apply(text)));
			case INTEGER, DOUBLE, UUID -> values.apply(text);
			case DECIMAL, DATE, TIME, TIMESTAMP, INSTANT ->
				new TypedText(kind, String.valueOf(values.apply(text)), null);
			case BYTEA -> StoredValues.bytes(text, kind);
			default -> text;
		};
	}

}
