package io.github.dqlite4j.development;

import java.sql.SQLException;

import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Thrown when a request fails, with the error code and message of the engine.
 */
final class RequestFailure extends Exception {

	private static final long serialVersionUID = 1L;

	private final int code;

	RequestFailure(int code, String message) {
		super(message);
		this.code = code;
	}

	/**
	 * Extract SQLite's own message from that of its JDBC driver.
	 */
	static RequestFailure of(SQLException ex) {
		String message = String.valueOf(ex.getMessage());
		if (!(ex instanceof SQLiteException failure)) {
			return new RequestFailure(SQLiteErrorCode.SQLITE_ERROR.code, message);
		}
		SQLiteErrorCode code = failure.getResultCode();
		int start = message.indexOf(" (", code.toString().length());
		return new RequestFailure(code.code,
				(start > 0) ? message.substring(start + 2, message.length() - 1) : message);
	}

	int code() {
		return this.code;
	}

}
