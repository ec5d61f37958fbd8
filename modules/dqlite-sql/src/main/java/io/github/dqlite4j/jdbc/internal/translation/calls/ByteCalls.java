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
		String query = ("(WITH RECURSIVE dqlite_cut(a, z) AS (SELECT 1, length(dqlite_left) UNION ALL "
				+ "SELECT a + %1$s, z - 1 + %1$s FROM dqlite_cut WHERE a <= z AND (%1$s OR %2$s)) "
				+ "SELECT ifnull(substr(dqlite_left, max(a), min(z) - max(a) + 1), x'') FROM dqlite_cut)")
			.formatted(name.equals("RTRIM") ? "0" : cuts.formatted("a"),
					name.equals("LTRIM") ? "0" : cuts.formatted("z"));
		return Value.of(JsonSql.test(bytes(context, arguments.get(0)), bytes(context, arguments.get(1)), query),
				Kind.BYTEA);
	}

	private static String bytes(Context context, Value value) throws SQLException {
		return RepeatedOperands.inSubquery(value.withSql(Casts.exactCast(context, value, "bytea").sql()));
	}

}
