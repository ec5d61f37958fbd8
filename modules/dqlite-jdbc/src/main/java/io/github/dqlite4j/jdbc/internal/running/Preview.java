package io.github.dqlite4j.jdbc.internal.running;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementGuard;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * Tells what a statement becomes. It only reads the schema.
 */
final class Preview {

	private Preview() {
	}

	static String of(Translations translations, SqlStatement statement, boolean hooked) throws SQLException {
		StatementGuard.check(statement);
		SchemaChange change = SchemaStatements.plan(statement);
		if (change == SchemaChange.NOTHING) {
			return "-- The statement has no effect, and is not sent.";
		}
		if (change != null) {
			return "-- The driver runs this in steps that depend on each other. The logger io.github.dqlite4j.sql shows them at DEBUG.";
		}
		if (hooked || statement.kind() == StatementKind.SEQUENCE_QUERY
				|| statement.kind() == StatementKind.SEQUENCE_DEFINITION) {
			return "-- This concerns sequences or versions, for which the driver runs statements of its own.";
		}
		Translations.Translated translated = translations.ofCurrentSchema(statement);
		Doubt doubt = translated.translation().doubt();
		return ((doubt != null) ? "-- This is left to SQLite: " + doubt.message().replaceAll("\\s", " ") + "\n" : "")
				+ translated.statement().sql() + ";";
	}

}
