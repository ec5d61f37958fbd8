package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The body of a trigger function in PL/pgSQL, as far as it has IF, RETURN and assignments
 * to NEW.
 *
 * @param steps the statements between BEGIN and END
 * @param end the text from that END, or from the first code that was not understood
 * @param understood whether all of it was read
 */
public record Routine(List<Step> steps, Place end, boolean understood) {

	/**
	 * Parse a body.
	 */
	public static Routine parse(String body) {
		return new RoutineParser(new Cursor(body, true)).routine();
	}

	/**
	 * A statement.
	 */
	public sealed interface Step {

		/**
		 * Return the text from this statement to the end of the body.
		 */
		Place rest();

	}

	/**
	 * RETURN NEW or RETURN OLD.
	 */
	public record Return(Place rest, boolean old) implements Step {
	}

	/**
	 * {@code NEW.column := value}.
	 */
	public record Assignment(Place rest, String column, Expression value) implements Step {
	}

	/**
	 * An IF with its ELSIFs, and the statements of its ELSE if it has one.
	 */
	public record Choice(Place rest, List<Branch> branches, @Nullable List<Step> otherwise) implements Step {
	}

	/**
	 * A condition with the statements behind its THEN. The rest is the text from the
	 * condition to the end of the body.
	 */
	public record Branch(Place rest, Expression condition, List<Step> steps) {
	}

}
