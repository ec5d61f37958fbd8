package io.github.dqlite4j.jdbc.internal.translation.json;

import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.text.JsonbTexts;

/**
 * Selects a part of a document, with {@code ->}, {@code ->>} or a path. With a path of
 * SQLite such as {@code '$.a'}, the result follows its rules.
 * <p>
 * SQLite's {@code ->>} returns a number or a boolean as a number. So {@code doc ->> 'a'}
 * becomes a {@code CASE} that takes all but a string from {@code doc -> 'a'}.
 */
public final class JsonParts {

	private JsonParts() {
	}

	/**
	 * Translate {@code ->}.
	 */
	public static Value part(Context context, Expression.Binary step, Value left, Value right) throws SQLException {
		Value document = readable(context, left);
		Value key = escaped(context, right);
		String plain = plain(step, document, key);
		if (!context.isQueryOrWrite() || isPath(key)) {
			return Value.of(plain, Kind.UNKNOWN);
		}
		Value part = Value.of(plain, typeOfPart(document), Form.STORED);
		return findsScalar(step, document, key) ? part.derived(orScalar(document, key)).around(part) : part;
	}

	/**
	 * Translate {@code ->>}. The result has SQLite's own operator as its other form,
	 * which an older index holds.
	 */
	public static Value text(Context context, Expression.Binary step, Value left, Value right) throws SQLException {
		Value document = readable(context, left);
		Value key = escaped(context, right);
		String plain = plain(step, document, key);
		if (isPath(key)) {
			return Value.of(plain, Kind.UNKNOWN);
		}
		boolean findsScalar = context.isQueryOrWrite() && findsScalar(step, document, key);
		String part = findsScalar ? orScalar(document, key) : container(document) + " -> " + key.sql();
		String string = findsScalar ? part + " ->> '$'" : plain;
		Table.Column column = source(context, document);
		String text;
		if (column != null && hasText(context, document)) {
			text = ofColumn(context, column, document, key, part, string);
		}
		else if (column == null && document.is(Kind.JSON) && context.target().hasForms()) {
			text = asText(document, part);
		}
		else {
			// the concatenation drops SQLite's mark of JSON, so another document quotes
			// it
			text = "CASE WHEN typeof(%1$s) IN ('integer', 'real') THEN %2$s ELSE %1$s END".formatted(string,
					context.isQueryOrWrite() ? part + " || ''" : part);
		}
		return context.hasPostgresRules()
				? Value
					.of(JsonShortcuts.text(context, document, List.of(key), text), SqlType.of(Kind.TEXT),
							Form.JSON_PART)
					.around(Value.of(plain, Kind.UNKNOWN))
				: Value.of(plain, SqlType.UNKNOWN, Form.JSON_PART).around(Value.of(text, Kind.TEXT));
	}

	/**
	 * Return the part at a path. A step is a position in an array, and a key in an
	 * object.
	 * @param arguments the document and the steps
	 */
	public static Value atPath(Context context, List<Value> arguments, String function) throws SQLException {
		Value given = arguments.getFirst();
		Value document = given.is(Kind.JSON) ? readable(context, given)
				: Value.of(given.sql(), JsonOperators.typeOfCall(function), Form.STORED).from(given.origin());
		String sql = "(" + document.sql() + ")";
		List<Value> steps = arguments.subList(1, arguments.size());
		for (Value step : steps) {
			String key = step.text();
			sql = (key != null && key.matches("\\p{L}[-\\p{L}\\w ]*+")) ? "(" + sql + " -> " + step.sql() + ")"
					: JsonSql.test(RepeatedOperands.inSubquery(document.withSql(sql)), "(" + RepeatedOperands
						.inSubquery(step) + ") || ''", "(SELECT " + JsonSql.member("member")
								+ " FROM json_each(dqlite_left) AS member WHERE key || '' = dqlite_right OR typeof(key) = 'integer' AND (key - json_array_length(dqlite_left)) || '' = dqlite_right)");
		}
		if (!function.endsWith("text")) {
			return Value.of(sql, typeOfPart(document), Form.STORED);
		}
		return Value
			.of(context.target().hasForms() ? JsonShortcuts.text(context, document, steps, asText(document, sql))
					: "CASE json_type(%1$s) WHEN 'text' THEN %1$s ->> '$' WHEN 'null' THEN NULL ELSE %1$s || '' END"
						.formatted(sql),
					Kind.TEXT);
	}

	/**
	 * Return the member in a row of {@code json_each}, as a function of PostgreSQL gives
	 * it.
	 */
	public static Value member(Context context, String row, String function) {
		Value member = Value.of(JsonSql.member(row), JsonOperators.typeOfCall(function), Form.STORED);
		if (!function.endsWith("text")) {
			return member;
		}
		String plain = "(" + member.sql() + ") || ''";
		String other = hasText(context, member) ? "iif(" + row + ".type IN ('array', 'object', 'real'), "
				+ JsonbTexts.of(member.sql(), null) + ", " + plain + ")" : plain;
		return Value.of("iif(%1$s.type IN ('text', 'null'), %1$s.atom, %2$s)".formatted(row, other), Kind.TEXT);
	}

	/**
	 * Return a {@code json} in which SQLite finds the last value of a repeated key. No
	 * column, literal or parameter has one, but the cast of a text may.
	 */
	private static Value readable(Context context, Value document) {
		return (!document.is(Kind.JSON) || document.type().isJsonb() || document.column() != null || isPart(document))
				? document : document.withSql(JsonbTexts.withUniqueKeys(context, document.sql(), null));
	}

	/**
	 * Return a part as a text, and calculate it only once.
	 */
	private static String asText(Value document, String part) {
		return "dqlite_json_text(" + (document.type().isJsonb() ? JsonbTexts.of(part, null) : part) + ")";
	}

	/**
	 * Return a part of a {@code jsonb} column as a text. A scan does this for each row,
	 * so only what needs it gets a call into Java.
	 * @param part its JSON
	 * @param string its text, if it is a string
	 */
	private static String ofColumn(Context context, Table.Column column, Value document, Value key, String part,
			String string) throws SQLException {
		String type = (key.known() != null && key.is(Kind.TEXT))
				? container(document) + ", " + context.derive(key, JsonParts::asPath) : part;
		// the operator -> drops the blanks, but leaves the digits as they are
		String numbers = (column.type().form() == StoredForm.JSONB) ? ""
				: " WHEN 'real' THEN iif(%2$s GLOB '*[^0-9.]*', %4$s, %2$s || '')"
						+ " WHEN 'integer' THEN ifnull(nullif(%2$s, '-0'), 0) || ''";
		return ("CASE json_type(%1$s) WHEN 'text' THEN %3$s WHEN 'object' THEN %4$s WHEN 'array' THEN %4$s" + numbers
				+ " ELSE nullif(%2$s, 'null') || '' END")
			.formatted(type, part, string, JsonbTexts.of(part, null));
	}

	/**
	 * Return the column that a document is, or is a part of.
	 */
	private static Table.@Nullable Column source(Context context, Value document) {
		Expression whole = document.origin().node();
		if (whole == null || !isPart(document)) {
			return document.column();
		}
		while (whole.bare() instanceof Expression.Binary step && step.operator().equals("->")) {
			whole = step.left();
		}
		return context.analysis().of(whole).column();
	}

	private static boolean isPart(Value document) {
		Expression node = document.origin().node();
		return node != null && node.bare() instanceof Expression.Binary step && step.operator().equals("->");
	}

	private static boolean hasText(Context context, Value document) {
		return document.type().isJsonb() && context.target().hasForms();
	}

	private static SqlType typeOfPart(Value document) {
		return document.type().isJsonb() ? SqlType.of(Kind.JSON) : SqlType.PLAIN_JSON;
	}

	private static boolean isPath(Value key) {
		return String.valueOf(key.text()).startsWith("$");
	}

	/**
	 * SQLite puts a key between quotes as it is, and then reads it as a string of JSON.
	 */
	private static Value escaped(Context context, Value key) throws SQLException {
		return (key.known() == null || !key.is(Kind.TEXT) || !context.isQueryOrWrite()) ? key
				: key.withSql(context.derive(key, (given) -> isKey(given) ? escaped(given.toString()) : given));
	}

	private static Object asPath(Object given) {
		return isKey(given) ? "$.\"" + escaped(given.toString()) + '"' : given;
	}

	private static boolean isKey(Object given) {
		return given instanceof String text && !text.startsWith("$");
	}

	private static String escaped(String key) {
		return key.replace("\\", "\\\\").replace("\"", "\\\"");
	}

	private static String plain(Expression.Binary step, Value document, Value key) throws SQLException {
		return new Splice(step.place()).put(step.left(), container(document)).put(step.right(), key.sql()).text();
	}

	/**
	 * Return a document for a step that finds nothing in a scalar. The step before it
	 * then need not look for one either.
	 */
	private static String container(Value document) {
		Value plain = isPart(document) ? document.inner() : null;
		return ((plain != null) ? plain : document).sql();
	}

	/**
	 * For the operators of {@code jsonb}, a scalar is an array with one item. For a path
	 * it is not, and {@code JsonRewriter} puts the positions of those into parentheses.
	 */
	private static boolean findsScalar(Expression.Binary step, Value document, Value key) {
		boolean ofPath = step.right() instanceof Expression.Group && step.right().bare() instanceof Expression.Literal;
		boolean beyond = key.known() != null && key.known().literal() instanceof Long position && position != 0
				&& position != -1;
		return document.type().isJsonb() && key.is(Kind.INTEGER) && !ofPath && !beyond;
	}

	private static String orScalar(Value document, Value position) {
		return "coalesce(%1$s -> %3$s, iif(%3$s IN (0, -1) AND json_type(%2$s) NOT IN ('array', 'object'), json(%2$s), NULL))"
			.formatted(container(document), document.sql(), position.sql());
	}

}
