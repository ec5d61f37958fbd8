package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Parses the body of a trigger function.
 */
final class RoutineParser {

	private static final int MAX_DEPTH = 20;

	private final Cursor cursor;

	private final ExpressionParser expressions;

	RoutineParser(Cursor cursor) {
		this.cursor = cursor;
		this.expressions = new QueryParser(cursor).expressions();
		this.expressions.allowRows();
	}

	Routine routine() {
		try {
			this.cursor.skip("DECLARE");
			this.cursor.expect("BEGIN");
			List<Routine.Step> steps = steps(0);
			Place end = rest();
			this.cursor.expect("END");
			this.cursor.skip(';');
			Cursor.require(this.cursor.isAtEnd());
			return new Routine(steps, end, true);
		}
		catch (NotUnderstoodException ex) {
			return new Routine(List.of(), rest(), false);
		}
	}

	private Place rest() {
		Cursor.Mark mark = this.cursor.mark();
		Place rest = this.cursor.rest();
		this.cursor.returnTo(mark);
		return rest;
	}

	/**
	 * Read up to END, ELSE or ELSIF.
	 */
	private List<Routine.Step> steps(int depth) {
		List<Routine.Step> steps = new ArrayList<>();
		while (!this.cursor.isAny(Set.of("END", "ELSE", "ELSIF", "ELSEIF"))) {
			Place rest = rest();
			boolean old = this.cursor.skip("RETURN", "OLD");
			steps.add((old || this.cursor.skip("RETURN", "NEW")) ? new Routine.Return(rest, old)
					: (this.cursor.is(0, "IF") && depth < MAX_DEPTH) ? choice(rest, depth + 1) : assignment(rest));
			this.cursor.expect(';');
		}
		return steps;
	}

	private Routine.Step choice(Place rest, int depth) {
		List<Routine.Branch> branches = new ArrayList<>();
		while (this.cursor.skipAny(Set.of("IF", "ELSIF", "ELSEIF"))) {
			Place from = rest();
			int length = 0;
			while (length < this.cursor.remaining() && !this.cursor.is(length, "THEN")) {
				length += this.cursor.length(length);
			}
			Expression condition = this.expressions.ofLength(length);
			this.cursor.expect("THEN");
			branches.add(new Routine.Branch(from, condition, steps(depth)));
		}
		List<Routine.Step> otherwise = this.cursor.skip("ELSE") ? steps(depth) : null;
		this.cursor.expect("END", "IF");
		return new Routine.Choice(rest, branches, otherwise);
	}

	private Routine.Step assignment(Place rest) {
		Cursor.require(this.cursor.is(0, "NEW") && this.cursor.is(1, '.')
				&& this.cursor.is(this.cursor.is(3, ':') ? 4 : 3, '='));
		String column = this.cursor.identifier().text();
		this.cursor.skip(':');
		this.cursor.expect('=');
		return new Routine.Assignment(rest, column, this.expressions.ofLength(this.cursor.lengthBefore(';')));
	}

}
