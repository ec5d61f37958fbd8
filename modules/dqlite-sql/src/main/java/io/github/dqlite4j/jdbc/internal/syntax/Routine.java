package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The body of a DO block or a trigger function in PL/pgSQL, as far as the driver has its
 * statements.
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
	 * Return some statements and all inside them.
	 */
	public static List<Step> walk(List<Step> steps) {
		List<Step> all = new ArrayList<>(steps);
		for (int i = 0; i < all.size(); i++) {
			if (all.get(i) instanceof Choice choice) {
				choice.branches.forEach((branch) -> all.addAll(branch.steps));
				all.addAll(Objects.requireNonNullElse(choice.otherwise, List.of()));
			}
			else if (all.get(i) instanceof Scope scope) {
				all.addAll(scope.steps);
			}
			else if (all.get(i) instanceof Loop loop) {
				all.addAll(loop.steps);
			}
			else if (all.get(i) instanceof Guarded block) {
				all.addAll(block.steps);
				block.handlers.forEach((handler) -> all.addAll(handler.steps));
			}
		}
		return all;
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
	 * RETURN with the word behind it in upper case, which may be empty. The word of
	 * {@code COALESCE(NEW, OLD)} is COALESCE.
	 */
	public record Return(Place rest, String value) implements Step {
	}

	/**
	 * {@code NEW.column := value}.
	 */
	public record Assignment(Place rest, String column, Expression value) implements Step {
	}

	/**
	 * A block with DECLARE.
	 */
	public record Scope(Place rest, List<Declaration> declarations, List<Step> steps) implements Step {
	}

	/**
	 * The declaration of a variable.
	 *
	 * @param name its {@linkplain Reference#folded name}
	 * @param type its type, or the column before {@code %TYPE}
	 * @param ofColumn whether it says {@code %TYPE}
	 * @param constant whether it says CONSTANT
	 * @param required whether it says NOT NULL
	 * @param value its first value, if it has one
	 */
	public record Declaration(String name, String type, boolean ofColumn, boolean constant, boolean required,
			@Nullable Place value) {
	}

	/**
	 * {@code variable := value}.
	 */
	public record SetVariable(Place rest, String variable, Place value) implements Step {
	}

	/**
	 * SELECT INTO, whose query no longer has that clause.
	 */
	public record SelectInto(Place rest, String query, List<String> targets, boolean strict) implements Step {
	}

	/**
	 * {@code FOR targets IN query LOOP}.
	 */
	public record Loop(Place rest, List<String> targets, String query, List<Step> steps) implements Step {
	}

	/**
	 * EXIT or CONTINUE, with the condition behind its WHEN if it has one.
	 */
	public record Jump(Place rest, boolean exits, @Nullable Place condition) implements Step {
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

	/**
	 * A statement of SQL. One behind EXECUTE is quoted, and sees no variables.
	 */
	public record Sql(Place rest, String text, boolean quoted) implements Step {
	}

	/**
	 * PERFORM, with what would follow SELECT.
	 */
	public record Perform(Place rest, Place selection) implements Step {
	}

	/**
	 * An EXECUTE of a text that is calculated.
	 */
	public record Dynamic(Place rest) implements Step {
	}

	/**
	 * A RAISE.
	 *
	 * @param rest the text from here on
	 * @param level the level in upper case
	 * @param texts the parts of the message; none if the caught error is raised again
	 * @param values what stands between those parts
	 * @param condition an SQLState, or its name
	 */
	public record Raise(Place rest, String level, List<String> texts, List<Expression> values,
			String condition) implements Step {

		/**
		 * Return whether it is an error.
		 */
		public boolean fails() {
			return this.level.equals("EXCEPTION");
		}

	}

	/**
	 * A block with EXCEPTION.
	 */
	public record Guarded(Place rest, List<Step> steps, List<Handler> handlers) implements Step {
	}

	/**
	 * A WHEN of EXCEPTION, with SQLStates or their names.
	 */
	public record Handler(List<String> conditions, List<Step> steps) {
	}

}
