package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A CREATE, ALTER or DROP SEQUENCE.
 *
 * @param verb what it does
 * @param conditional whether it says IF EXISTS or IF NOT EXISTS
 * @param name the name of the sequence
 * @param newName the name behind RENAME TO, or {@code null}
 * @param clauses the options in their order
 * @param owner OWNED BY, or {@code null}
 */
public record SequenceCommand(Verb verb, boolean conditional, String name, @Nullable String newName,
		List<Clause> clauses, @Nullable Owner owner) implements Statement {

	/**
	 * Parse a statement about one sequence.
	 * @throws SQLException if it is malformed
	 */
	public static SequenceCommand parse(String sql) throws SQLException {
		return new SequenceParser(new Cursor(sql, true)).command();
	}

	/**
	 * What a command does.
	 */
	public enum Verb {

		CREATE, ALTER, DROP

	}

	/**
	 * What a clause sets. The value of {@code AS} is the largest number of the type, and
	 * that of {@code CYCLE} is 1 or 0. Only an identity has an {@code UNKNOWN} one.
	 */
	public enum Option {

		AS, START, INCREMENT, MINVALUE, MAXVALUE, CYCLE, RESTART, RESTART_AFTER, WITHOUT_EFFECT, UNKNOWN

	}

	/**
	 * An option with its value.
	 *
	 * @param option the option
	 * @param value a number, a parameter or an expression in parentheses; {@code null}
	 * for the default
	 * @param written the clause as CREATE SEQUENCE takes it
	 */
	public record Clause(Option option, @Nullable String value, String written) {
	}

	/**
	 * OWNED BY, with an empty table for NONE.
	 */
	public record Owner(Place place, String table, String column) {
	}

}
