package io.github.dqlite4j.jdbc.internal.translation.json;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;

/**
 * Changes a document at a literal path such as <code>'{a,0}'</code>. Unlike
 * {@link JsonPaths}, it needs no subquery, and so also serves a generated column.
 * <p>
 * Where SQLite leaves a document unchanged, PostgreSQL may fail: if it is a scalar, or
 * has an array where the path has a key. So <code>doc #- '{a}'</code> becomes
 * {@code json_remove(doc, CASE WHEN … THEN failure … ELSE '$.a' END)}.
 */
public final class LiteralPath {

	/** Each position repeats the path before it. */
	private static final int MOST_POSITIONS = 3;

	private final Context context;

	private final String literal;

	private final List<String> steps;

	public LiteralPath(Context context, String path) {
		this.context = context;
		this.literal = Quoting.literal(path);
		this.steps = List.of(path.replaceAll("[{}\\s]", "").split(","));
	}

	/**
	 * Translate {@code jsonb_set}. The engine would also create the objects on the way,
	 * and would not append behind the end of an array.
	 * @param creates the condition for adding what is missing, or {@code null} for always
	 */
	public Value set(Value document, String value, @Nullable String creates) throws SQLException {
		if (!JsonSql.isPlainPath(this.literal) || positions() > MOST_POSITIONS) {
			throw Unsupported.of("jsonb_set with the path " + this.literal,
					"Use json_set(document, '$.key[0]', json(value))");
		}
		String sql = document.sql();
		int last = this.steps.size() - 1;
		String path = path(sql, last + 1);
		String fits = "json_type(" + sql + ", " + path(sql, last)
				+ (isPosition(this.steps.get(last)) ? ") IN ('object', 'array')" : ") = 'object'");
		String allowed = (creates != null) ? " AND ((" + creates + ") OR json_type(" + sql + ", " + path + ") NOTNULL)"
				: "";
		return Value.of(
				"CASE WHEN (%2$s) IS NULL THEN NULL WHEN %3$s THEN json_set(%1$s, %4$s, json(%2$s)) ELSE %5$s END"
					.formatted(sql, value, fits + allowed, path, checked(document, "jsonb_set", creates, null)),
				Kind.JSON);
	}

	/**
	 * Translate {@code #-}. A removal makes no array or scalar of anything, so each path
	 * of a chain is checked against its first document, which is the inner value of the
	 * result.
	 */
	public Value delete(Value document) throws SQLException {
		if (!JsonSql.isPlainPath(this.literal) || positions() > 0) {
			throw Unsupported.of("The operator #- with a path that is no literal of plain keys",
					"Write json_remove(document, '$.key[0]')");
		}
		Expression node = document.origin().node();
		Value earlier = (node != null && node.bare() instanceof Expression.Call call
				&& call.name().equals("JSONB_DELETE_PATH")) ? document.inner() : null;
		Value first = (earlier != null) ? earlier : document;
		String path = path(document.sql(), this.steps.size());
		return Value
			.of("json_remove(" + document.sql() + ", " + checked(first, "the operator #-", "0", path) + ")", Kind.JSON)
			.around(first);
	}

	private long positions() {
		return this.steps.stream().filter(LiteralPath::isPosition).count();
	}

	private static boolean isPosition(String step) {
		return Character.isDigit(step.charAt(0));
	}

	/**
	 * Return SQLite's path for the first steps. A number is a position in an array, and a
	 * key in an object.
	 */
	private String path(String document, int count) {
		String path = "'$'";
		for (String step : this.steps.subList(0, count)) {
			path = isPosition(step)
					? "%2$s || iif(json_type(%1$s, %2$s) = 'array', '[' || min(%3$s, json_array_length(%1$s, %2$s)) || ']', '.%3$s') || ''"
						.formatted(document, path, step)
					: path.substring(0, path.length() - 1) + "." + step + "'";
		}
		return path;
	}

	/**
	 * Return the document, or fail if the path does not fit it. A calculated one is named
	 * first where that is possible, or nested changes would multiply it.
	 * @param result what to return instead of the document, or {@code null}
	 */
	private String checked(Value document, String user, @Nullable String creates, @Nullable String result) {
		if (!this.context.isQueryOrWrite()) {
			return (result != null) ? result : document.sql();
		}
		boolean named = !this.context.target().isInTable() && document.column() == null
				&& !document.origin().isBoundToRows();
		String sql = named ? "dqlite_document" : document.sql();
		List<String> arrays = new ArrayList<>();
		for (int i = 0; i < this.steps.size(); i++) {
			if (!isPosition(this.steps.get(i))) {
				// PostgreSQL does not look at the path if it can add nothing to []
				arrays.add((i == 0 && creates != null)
						? "json_type(%1$s) = 'array' AND ((%2$s) OR json_array_length(%1$s) > 0)".formatted(sql,
								creates)
						: "json_type(" + sql + ", " + path(sql, i) + ") = 'array'");
			}
		}
		String ofScalar = this.context.backend()
			.failure(SqlState.INVALID_PARAMETER_VALUE,
					"The document of " + user + " is no object or array. Ask jsonb_typeof first");
		String ofArray = this.context.backend()
			.failure(SqlState.INVALID_TEXT_REPRESENTATION,
					"The path of " + user + " has a key where the document has an array. Ask jsonb_typeof first");
		String checked = "CASE WHEN json_type(" + sql + ") NOT IN ('object', 'array') THEN " + ofScalar
				+ (arrays.isEmpty() ? "" : " WHEN " + String.join(" OR ", arrays) + " THEN " + ofArray) + " ELSE "
				+ ((result != null) ? result : sql) + " END";
		return named ? "(SELECT " + checked + " FROM (SELECT " + document.sql() + " AS " + sql + "))" : checked;
	}

}
