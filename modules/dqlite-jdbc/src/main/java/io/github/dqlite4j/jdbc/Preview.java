package io.github.dqlite4j.jdbc;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementGuard;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * Tells what a statement becomes. It only reads the schema.
 */
final class Preview {

	private Preview() {
	}

	static String of(DqliteConnection connection, SqlStatement statement) throws SQLException {
		StatementGuard.check(statement);
		SchemaChange change = SchemaStatements.plan(statement);
		if (change == SchemaChange.NOTHING) {
			return "-- The statement has no effect, and is not sent.";
		}
		if (change != null) {
			return "-- The driver runs this in steps that depend on each other. The logger io.github.dqlite4j.sql shows them at DEBUG.";
		}
		if (connection.hookFor(statement) != null || statement.kind() == StatementKind.SEQUENCE_QUERY
				|| statement.kind() == StatementKind.SEQUENCE_DEFINITION) {
			return "-- This concerns sequences or versions, for which the driver runs statements of its own.";
		}
		Translation translation = connection.translations().ofCurrentSchema(statement).translation();
		SqlStatement sent = translation.statement();
		Doubt doubt = translation.doubt();
		return ((doubt != null) ? "-- This is left to SQLite: " + doubt.message().replaceAll("\\s", " ") + "\n" : "")
				+ ((sent.kind() == StatementKind.DEFINITION) ? connection.executor().text(sent) : sent.sql()) + ";";
	}

}
