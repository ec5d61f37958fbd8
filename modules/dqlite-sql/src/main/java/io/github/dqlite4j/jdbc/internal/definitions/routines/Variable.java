package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.types.EnumTypes;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Routine;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import org.jspecify.annotations.Nullable;

/**
 * A variable of a DO block.
 */
sealed interface Variable {

	/**
	 * A variable with one value.
	 */
	final class Scalar implements Variable {

		private final Routine.Declaration declaration;

		/**
		 * The type that converts what is assigned.
		 */
		private final String cast;

		/**
		 * The most characters, or -1. A cast would cut off the rest, but an assignment
		 * fails.
		 */
		private final int length;

		/**
		 * The labels, if the type is an enum.
		 */
		private final @Nullable List<String> labels;

		private TypedValue value;

		Scalar(Routine.Declaration declaration, SchemaSession session) throws SQLException {
			String written = declaration.ofColumn() ? typeOfColumn(declaration.type(), session) : declaration.type();
			SqlType type = SqlType.declared(written);
			boolean array = ArrayType.isWritten(written);
			this.labels = array ? null : new EnumTypes(session).labels(Identifier.parse(written).text());
			if (written.matches("(?i)(bp)?char(acter)?\\s*(\\(.*)?|citext") || !array && this.labels == null
					&& type.kind() == Kind.UNKNOWN && !written.equalsIgnoreCase("interval")) {
				throw Refusals.unsupported("The variable " + declaration.name() + " of the type " + written,
						"declare it as text, record or another built-in type");
			}
			boolean text = !array && this.labels == null && type.kind() == Kind.TEXT && type.size() >= 0;
			this.declaration = declaration;
			this.cast = text ? "text" : written;
			this.length = text ? type.size() : -1;
			this.value = new TypedValue(this.cast, null);
		}

		private static String typeOfColumn(String name, SchemaSession session) throws SQLException {
			Place column = Identifier.parse(name).last();
			String query = "SELECT " + column.text() + " FROM "
					+ name.substring(0, name.lastIndexOf('.', column.start()));
			ResultType found = session.select(SchemaNames.parse(query + " WHERE false").get(0), 0).types().get(0);
			SqlType type = found.type();
			String plain = TypedValue.typeOf(found, session);
			if (type.size() < 0 || type.kind() == Kind.INTEGER || type.array() != null) {
				return plain;
			}
			return (type.kind() == Kind.TEXT) ? found.declared()
					: plain + "(" + type.size() + ((type.scale() >= 0) ? ", " + type.scale() : "") + ")";
		}

		TypedValue value() {
			return this.value;
		}

		String cast() {
			return this.cast;
		}

		boolean isConstant() {
			return this.declaration.constant();
		}

		/**
		 * Take a value that has the type of the {@link #cast}.
		 */
		void set(@Nullable String text) throws SQLException {
			String variable = "The variable " + this.declaration.name();
			String kept = text;
			if (text == null && this.declaration.required()) {
				throw SqlErrors.data(variable + " is declared NOT NULL: assign another value than NULL",
						SqlState.NULL_VALUE_NOT_ALLOWED);
			}
			if (text != null && this.labels != null && !this.labels.contains(text)) {
				throw SqlErrors.data(variable + " can't be " + Place.shown(text) + ": assign one of " + this.labels,
						SqlState.INVALID_TEXT_REPRESENTATION);
			}
			if (text != null && this.length >= 0 && text.codePointCount(0, text.length()) > this.length) {
				kept = text.substring(0, text.offsetByCodePoints(0, this.length));
				if (text.chars().skip(kept.length()).anyMatch((character) -> character != ' ')) {
					throw SqlErrors.data(
							variable + " takes " + this.length
									+ " characters, so its value is too long: declare it as text",
							SqlState.STRING_DATA_RIGHT_TRUNCATION);
				}
			}
			this.value = new TypedValue(this.cast, kept);
		}

	}

	/**
	 * A variable of the type {@code record}, which gets its fields with each row.
	 */
	final class Row implements Variable {

		private @Nullable Map<String, TypedValue> fields;

		void set(List<String> names, List<TypedValue> values) {
			Map<String, TypedValue> row = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
			for (int i = 0; i < names.size(); i++) {
				row.putIfAbsent(names.get(i), values.get(i));
			}
			this.fields = row;
		}

		/**
		 * Return a field, or {@code null} if there is none of that name.
		 */
		@Nullable TypedValue field(String record, String name) throws SQLException {
			if (this.fields == null) {
				throw SqlErrors.state(
						"The record " + record + " has no row yet, so " + record + "." + name
								+ " is not known: select a row into it first, or give the table another alias",
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
			return this.fields.get(name);
		}

	}

	/**
	 * FOUND, SQLSTATE or SQLERRM, which nobody declares. A column of such a name hides
	 * it, because released blocks may use that column.
	 */
	record Implicit(TypedValue value) implements Variable {
	}

}
