package io.github.dqlite4j.jdbc;

import java.util.HexFormat;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * Writes the values that are stored in another form as PostgreSQL does, for
 * {@code getString}.
 */
final class PostgresText {

	private PostgresText() {
	}

	/**
	 * Return the text of a value, or {@code null} if it has no other than its stored one.
	 * @param readAs the type that the column is read as, if the engine can't tell it
	 * @param known what the translation knows of the column
	 */
	static @Nullable String of(@Nullable SqlType readAs, ResultType known, RowBatch row, int column) {
		Kind kind = known.type().kind();
		return switch (row.type(column)) {
			case INTEGER, BOOLEAN -> (kind == Kind.BOOLEAN && readAs != null) ? ofBoolean(row.getLong(column)) : null;
			case FLOAT -> (kind == Kind.DOUBLE) ? known.text(row.getDouble(column)) : null;
			case BLOB -> (kind == Kind.BYTEA) ? "\\x" + HexFormat.of().formatHex(row.getBytes(column)) : null;
			default -> null;
		};
	}

	private static @Nullable String ofBoolean(long stored) {
		return (stored == 1) ? "t" : (stored == 0) ? "f" : null;
	}

}
