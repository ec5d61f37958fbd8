package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.functions.JsonSql;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.RepeatedOperands;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import org.jspecify.annotations.Nullable;

/**
 * Joins and trims bytes, which SQLite would take for characters.
 */
final class ByteCalls {

	/**
	 * Each step of a cut copies the value. After this many, the engine's {@code trim}
	 * takes over, which takes about as long as they do to set up.
	 */
	private static final int MOST_STEPS = 32;

	/**
	 * The bytes to cut, as characters for {@code trim}. That can't cut 00, so 0B stands
	 * in for it. In ascending order, no two bytes form one character of UTF-8. Of a long
	 * list, each of the 256 bytes is looked up instead.
	 */
	private static final String CHARACTERS = "(WITH RECURSIVE dqlite_byte(n) AS (SELECT 1 UNION ALL "
			+ "SELECT n + 1 FROM dqlite_byte WHERE n < min(length(dqlite_right), 256)) "
			+ "SELECT group_concat(iif(b = x'00', x'0b', b), '' ORDER BY b) FROM (SELECT iif(length(dqlite_right) > 256, "
			+ "unhex(printf('%02x', n - 1)), substr(dqlite_right, n, 1)) AS b FROM dqlite_byte) "
			+ "WHERE instr(dqlite_right, b))";

	/**
	 * The value as a text of the same length. If 00 is cut, it becomes 0B, and a 0B that
	 * must stay becomes 00. {@code replace} finds 00 only as an escape of JSON. The
	 * engine writes those in lower case, so the second exchange does not undo the first.
	 */
	private static final String TEXT = "iif(instr(dqlite_right, x'00'), replace(replace(replace("
			+ "json_quote(CAST(dqlite_left AS TEXT)), '\\\\', '\\u005C'), '\\u0000', '\\u000B'), '\\u000b', "
			+ "iif(instr(dqlite_right, x'0b'), '\\u000B', '\\u0000')) ->> '$', CAST(dqlite_left AS TEXT))";

	private ByteCalls() {
	}

	/**
	 * Return whether {@code ||} joins bytes. A literal beside bytes is bytes too.
	 */
	static boolean areBytes(Context context, Value left, Value right) {
		return !context.isDefinition() && (left.is(Kind.BYTEA) || right.is(Kind.BYTEA))
				&& Stream.of(left, right)
					.allMatch((value) -> value.is(Kind.BYTEA) || value.is(Kind.BINARY) || value.is(Kind.NULL)
							|| value.text() != null);
	}

	/**
	 * Translate {@code trim} of bytes, or return {@code null} for another call. The
	 * engine trims only characters, so {@code trim(a, b)} becomes {@code substr(a, …)}
	 * between two positions that move inwards.
	 */
	static @Nullable Value trimmedBytes(Context context, String name, List<Value> arguments) throws SQLException {
		if (arguments.size() != 2 || !areBytes(context, arguments.get(0), arguments.get(1))
				|| !name.matches("[BLR]?TRIM")) {
			return null;
		}
		String cuts = "(instr(dqlite_right, substr(dqlite_left, %s, 1)) > 0)";
		boolean limited = context.backend().checksValues();
		String rest = "substr(dqlite_left, max(a), min(z) - max(a) + 1)";
		String query = ("(WITH RECURSIVE dqlite_cut(a, z) AS (SELECT 1, length(dqlite_left) UNION ALL "
				+ "SELECT a + %1$s, z - 1 + %1$s FROM dqlite_cut WHERE a <= z AND (%1$s OR %2$s)%3$s) "
				+ "SELECT ifnull(%4$s, x'') FROM dqlite_cut)")
			.formatted(name.equals("RTRIM") ? "0" : cuts.formatted("a"),
					name.equals("LTRIM") ? "0" : cuts.formatted("z"), limited ? " LIMIT " + MOST_STEPS : "",
					limited ? "iif(count(*) < " + MOST_STEPS + ", " + rest + ", " + asText(name) + ")" : rest);
		return Value.of(JsonSql.test(bytes(context, arguments.get(0)), bytes(context, arguments.get(1)), query),
				Kind.BYTEA);
	}

	/**
	 * Return the SQL that trims a text in place of the bytes, to learn where they are
	 * cut.
	 */
	private static String asText(String name) {
		String kept = "octet_length(%s(dqlite_text, dqlite_characters))";
		return "(SELECT substr(dqlite_left, a + 1, max(z - a, 0)) FROM (SELECT "
				+ (name.equals("RTRIM") ? "0" : "length(dqlite_left) - " + kept.formatted("ltrim")) + " AS a, "
				+ (name.equals("LTRIM") ? "length(dqlite_left)" : kept.formatted("rtrim")) + " AS z FROM (SELECT "
				+ TEXT + " AS dqlite_text, " + CHARACTERS + " AS dqlite_characters)))";
	}

	private static String bytes(Context context, Value value) throws SQLException {
		return RepeatedOperands.inSubquery(value.withSql(Casts.exactCast(context, value, "bytea").sql()));
	}

}
