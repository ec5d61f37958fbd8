package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.execution.Translated;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementGuard;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * Tells what the statements of a text become. It only reads the schema. Steps depend on
 * each other, so a text that has some runs its definitions on an {@link EmptyCopy}.
 *
 * @param runner the runner of the connection
 * @param hook the hook of the connection, if it has one
 */
public record Preview(Runner runner, @Nullable HookedStatements hook) {

	private static final String WITHOUT_EFFECT = "-- The statement has no effect, and is not sent.";

	private static final String ROWS = """
			-- These steps ran on an empty copy of the schema. Rows can add steps, or fail a check:
			-- those of a table that is created again are first copied, and then inserted again.""";

	/**
	 * Return what the engine would get for each statement.
	 * @param emptyNode starts a node for the copy and returns its address; it is called
	 * at most once
	 */
	public List<String> of(List<SqlStatement> text, Action<String> emptyNode) throws SQLException {
		boolean steps = false;
		for (SqlStatement statement : text) {
			StatementGuard.check(statement);
			steps |= hasSteps(statement);
		}
		List<String> texts = new ArrayList<>();
		if (!steps) {
			for (SqlStatement statement : text) {
				texts.add(translated(statement, this.runner));
			}
			return texts;
		}
		texts.add(ROWS);
		if (this.hook != null) {
			texts.add("-- The steps that keep the versions of a table are not shown.");
		}
		if (!this.runner.sessions().hasFunctions()) {
			texts.add("-- The node runs another engine than the copy, and may get other steps.");
		}
		try (EmptyCopy copy = new EmptyCopy(this.runner, emptyNode.run())) {
			copy.fill(this.hook != null);
			for (SqlStatement statement : text) {
				texts.add(rehearsed(statement, copy));
			}
		}
		return texts;
	}

	/**
	 * Return the translation of a statement that has no steps.
	 */
	public Translation translation(SqlStatement statement) throws SQLException {
		return this.runner.translations().ofCurrentSchema(statement).translation();
	}

	private static boolean hasSteps(SqlStatement statement) throws SQLException {
		SchemaChange change = SchemaStatements.plan(statement);
		return change != null && change != SchemaChange.NOTHING;
	}

	private String rehearsed(SqlStatement statement, EmptyCopy copy) throws SQLException {
		if (hasSteps(statement)) {
			List<String> steps = copy.run(statement);
			return steps.isEmpty() ? WITHOUT_EFFECT : String.join(";\n", steps) + ";";
		}
		String sql = translated(statement, copy.runner());
		if (statement.kind() == StatementKind.DEFINITION || statement.kind() == StatementKind.SEQUENCE_DEFINITION) {
			// the later statements may need it
			copy.run(statement);
		}
		return sql;
	}

	private String translated(SqlStatement statement, Runner schema) throws SQLException {
		if (SchemaStatements.plan(statement) == SchemaChange.NOTHING) {
			return WITHOUT_EFFECT;
		}
		if (statement.has(SqlStatement.Trait.WRITES_INSIDE_WITH)) {
			return "-- The driver runs each part of this WITH as a statement of its own.";
		}
		if (this.hook != null && this.hook.concerns(statement) || statement.kind() == StatementKind.SEQUENCE_QUERY
				|| statement.kind() == StatementKind.SEQUENCE_DEFINITION) {
			return "-- This concerns sequences or versions, for which the driver runs statements of its own.";
		}
		Translated translated = schema.translations().ofCurrentSchema(statement);
		Doubt doubt = translated.translation().doubt();
		return ((doubt != null) ? "-- This is left to SQLite: " + doubt.message().replaceAll("\\s", " ") + "\n" : "")
				+ translated.statement().sql() + ";";
	}

}
