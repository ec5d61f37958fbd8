package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * The refusal of a construct that would not give the answer of its own database.
 */
public final class Unsupported {

	private Unsupported() {
	}

	/**
	 * Return the exception (0A500).
	 * @param construct what the statement has, as the subject of a sentence
	 * @param remedy what to do instead, as a sentence without its full stop
	 */
	public static SQLException of(String construct, String remedy) {
		return new SQLFeatureNotSupportedException(construct + " is not supported. " + remedy, SqlState.NOT_SUPPORTED);
	}

	/**
	 * Return the exception for a subscript.
	 */
	public static SQLException subscript() {
		return of("A subscript that is a slice, a parameter or a bare name",
				"Write a number, or a name in parentheses: tags[(n)]. For more, use unnest WITH ORDINALITY");
	}

}
