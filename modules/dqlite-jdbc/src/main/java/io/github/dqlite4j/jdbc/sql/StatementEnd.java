package io.github.dqlite4j.jdbc.sql;

import java.util.List;

/**
 * Finds the semicolon that ends a statement. The body of a trigger contains others: it
 * ends with an END after a semicolon, and any other END closes a CASE or is a name.
 */
final class StatementEnd {

	private static final List<String> BEFORE_CREATE = List.of("EXPLAIN", "QUERY", "PLAN");

	private State state = State.START;

	/**
	 * Take the next token of a text.
	 * @return whether it ends a statement; the token after it then begins the next one
	 */
	boolean isAt(SqlToken token) {
		if (token.is(';')) {
			boolean inTrigger = this.state == State.TRIGGER || this.state == State.SEMICOLON;
			this.state = inTrigger ? State.SEMICOLON : State.START;
			return !inTrigger;
		}
		this.state = switch (this.state) {
			case START -> token.is("CREATE") ? State.CREATE : mayPrecedeCreate(token) ? State.START : State.OTHER;
			case CREATE -> token.is("TRIGGER") ? State.TRIGGER
					: (token.is("TEMP") || token.is("TEMPORARY")) ? State.CREATE : State.OTHER;
			case SEMICOLON -> token.is("END") ? State.END : State.TRIGGER;
			case TRIGGER, END -> State.TRIGGER;
			case OTHER -> State.OTHER;
		};
		return false;
	}

	private static boolean mayPrecedeCreate(SqlToken token) {
		for (String word : BEFORE_CREATE) {
			if (token.is(word)) {
				return true;
			}
		}
		return false;
	}

	/**
	 * What was read last. {@code SEMICOLON} and {@code END} are within a trigger.
	 */
	private enum State {

		START, CREATE, TRIGGER, SEMICOLON, END, OTHER

	}

}
