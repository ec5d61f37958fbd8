package io.github.dqlite4j.tool.sql;

/**
 * Thrown when a statement or command of a script fails, with its location.
 */
final class ScriptFailure extends Exception {

	private static final long serialVersionUID = 1L;

	private final int status;

	private final String statement;

	ScriptFailure(int status, String message, String statement, Throwable cause) {
		super(message, cause);
		this.status = status;
		this.statement = statement;
	}

	String statement() {
		return this.statement;
	}

	int status() {
		return this.status;
	}

}
