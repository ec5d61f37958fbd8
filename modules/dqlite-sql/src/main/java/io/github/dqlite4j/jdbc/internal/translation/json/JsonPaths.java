package io.github.dqlite4j.jdbc.internal.translation.json;

import java.sql.SQLException;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.backend.Backend;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import org.jspecify.annotations.Nullable;

/**
 * The functions that take a {@code jsonpath} of keys, positions and {@code [*]}, or an
 * array of steps.
 * <p>
 * SQLite's paths look the same, but PostgreSQL's are lax: {@code $.a} also looks into
 * each item of an array, and {@code $[0]} of any other value is that value. So the driver
 * splits the path into steps, and a recursive query applies each to the items of what it
 * has found.
 * <p>
 * {@code jsonb_path_exists(doc, '$.a')} becomes
 * {@code (SELECT … (WITH RECURSIVE dqlite_path(step, part) AS (…) …) …)}.
 */
public final class JsonPaths {

	private static final Pattern STEP = Pattern
		.compile("\\.([\\p{L}_][\\p{L}\\w]*+)|\\.\"([^\"\\\\\\p{Cntrl}]*+)\"|\\[(0|[1-9]\\d{0,8})]|\\[\\*]");

	/**
	 * A step is a position, or a path of SQLite within each item.
	 */
	private static final String MATCHES = """
			(WITH RECURSIVE dqlite_path(step, part) AS (SELECT 0, json(dqlite_left) UNION ALL \
			SELECT step + 1, ITEMS -> ('$[' || key || ']' || iif(typeof(NEXT) = 'text', NEXT, '')) \
			FROM dqlite_path, json_each(ITEMS) WHERE typeof(NEXT) = 'text' OR key = NEXT) \
			SELECT %s FROM dqlite_path WHERE step = json_array_length(dqlite_right) AND part NOTNULL)"""
		.replace("ITEMS", "iif(json_type(part) = 'array', part, '[' || part || ']')")
		.replace("NEXT", "dqlite_right ->> step");

	/**
	 * How jOOQ asks for the keys of an object.
	 */
	private static final String KEYS = "$.keyvalue().key";

	/**
	 * Follows the steps of {@code jsonb_set} to a path of SQLite, which is NULL if there
	 * is nothing to change. A step is a key in an object, and a position in an array.
	 */
	private static final String SET = """
			(WITH RECURSIVE dqlite_path(dqlite_step, dqlite_place) AS (SELECT 0, '$' UNION ALL \
			SELECT dqlite_step + 1, dqlite_place || CASE WHEN NEXT ISNULL THEN %3$s \
			WHEN KIND = 'object' THEN '.' || json_quote(NEXT) WHEN KIND IS NOT 'array' THEN NULL \
			WHEN NEXT <> CAST(NEXT AS INTEGER) || '' THEN %4$s WHEN NEXT + 0 >= 0 THEN '[' || min(NEXT + 0, LENGTH) || ']' \
			WHEN NEXT + LENGTH >= 0 THEN '[#' || NEXT || ']' WHEN dqlite_step + 1 = json_array_length(dqlite_right) AND %2$s THEN %5$s END \
			FROM dqlite_path WHERE dqlite_step < json_array_length(dqlite_right) AND dqlite_place NOTNULL) \
			SELECT CASE WHEN (%1$s) ISNULL OR %2$s ISNULL THEN NULL WHEN dqlite_left NOT GLOB '[[{]*' THEN %6$s \
			WHEN dqlite_place <> '$' AND (%2$s OR KIND NOTNULL) THEN json_set(dqlite_left, dqlite_place, json(%1$s)) \
			ELSE dqlite_left END FROM dqlite_path ORDER BY dqlite_step DESC LIMIT 1)"""
		.replace("NEXT", "(dqlite_right ->> dqlite_step)")
		.replace("KIND", "json_type(dqlite_left, dqlite_place)")
		.replace("LENGTH", "json_array_length(dqlite_left, dqlite_place)");

	private JsonPaths() {
	}

	public static boolean isCast(Expression operand, String type) {
		return type.equalsIgnoreCase("jsonpath")
				&& (operand instanceof Expression.Literal || operand instanceof Expression.Parameter);
	}

	public static Value call(Context context, String name, Value document, Value path) throws SQLException {
		if (path.known() == null) {
			throw Unsupported.of(name + " with a calculated path", "Give the path as a literal or parameter");
		}
		if (name.endsWith("array") && KEYS.equals(path.text())) {
			return Value.of(JsonSql.test(RepeatedOperands.inSubquery(document), "1",
					"iif(json_type(dqlite_left) = 'object', (SELECT json_group_array(key) FROM (SELECT key FROM json_each(dqlite_left) ORDER BY length(CAST(key AS BLOB)), key)), "
							+ context.backend()
								.failure(SqlState.SQL_JSON_OBJECT_NOT_FOUND,
										"keyvalue() got JSON that is no object. Ask jsonb_typeof first")
							+ ")"),
					Kind.JSON);
		}
		boolean tests = name.endsWith("exists");
		String result = tests ? "count(*) > 0" : name.endsWith("first") ? "part" : "json_group_array(json(part))";
		return Value.of(JsonSql.test(RepeatedOperands.inSubquery(document), context.derive(path, JsonPaths::steps),
				MATCHES.formatted(result)), tests ? Kind.BOOLEAN : Kind.JSON);
	}

	/**
	 * Translate {@code jsonb_set} with a path that is an array.
	 * @param steps the JSON of its texts
	 * @param creates whether to add what is missing, or {@code null} for always
	 */
	public static Value set(Context context, Value document, String steps, Value value, @Nullable Value creates)
			throws SQLException {
		Backend backend = context.backend();
		String query = SET.formatted(RepeatedOperands.inSubquery(value),
				(creates != null) ? "(" + RepeatedOperands.inSubquery(creates) + ")" : "1",
				backend.failure(SqlState.INVALID_PARAMETER_VALUE,
						"A step in the path of jsonb_set is NULL. Give a key or a position"),
				backend.failure(SqlState.INVALID_TEXT_REPRESENTATION,
						"The path of jsonb_set has a key where the document has an array. Give a position such as 0 or -1"),
				backend.failure(SqlState.NOT_SUPPORTED,
						"jsonb_set adds no item before the start of an array. Write jsonb_build_array(item) || array"),
				backend.failure(SqlState.INVALID_PARAMETER_VALUE,
						"jsonb_set got JSON that is no object or array. Ask jsonb_typeof first"));
		return Value.of(
				"json(" + JsonSql.test("json(" + RepeatedOperands.inSubquery(document) + ")", steps, query) + ")",
				Kind.JSON);
	}

	private static Object steps(Object given) throws SQLException {
		String path = TypedText.plain(given).toString().strip().replaceFirst("^lax\\s++", "");
		StringJoiner steps = new StringJoiner(",", "[", "]");
		Matcher step = STEP.matcher(path);
		int end = 1;
		while (path.startsWith("$") && step.region(end, path.length()).lookingAt()) {
			String key = (step.group(1) != null) ? step.group(1) : step.group(2);
			steps.add((key != null) ? "\".\\\"" + key + "\\\"\"" : Objects.requireNonNullElse(step.group(3), "\"\""));
			end = step.end();
		}
		if (!path.startsWith("$") || end < path.length()) {
			throw Unsupported.of("The jsonpath '" + SqlErrors.shorten(path) + "'",
					"Use only keys, positions and [*], or select from jsonb_array_elements or jsonb_each");
		}
		return steps.toString();
	}

}
