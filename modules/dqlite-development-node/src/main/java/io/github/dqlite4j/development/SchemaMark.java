package io.github.dqlite4j.development;

import java.sql.SQLException;
import java.util.Objects;

import org.sqlite.SQLiteConnection;
import org.sqlite.core.Codes;

/**
 * Keeps a statement from running under another schema than the one for which its request
 * is marked. Of several statements in a text, the first is checked.
 */
final class SchemaMark {

	private static final int MARKED = 0x8000;

	private static final int VERSION_BITS = 0x7fff;

	private final SqliteStatement question;

	private int unchecked;

	SchemaMark(SQLiteConnection connection) throws SQLException {
		this.question = new SqliteStatement(connection, "PRAGMA main.schema_version");
	}

	/**
	 * Take the mark of a new request.
	 */
	void expect(int mark) {
		this.unchecked = mark;
	}

	/**
	 * Check the mark of the request, unless that has been done.
	 */
	void check() throws SQLException, RequestFailure {
		int mark = this.unchecked;
		this.unchecked = 0;
		if ((mark & MARKED) != 0 && (version() & VERSION_BITS) != (mark & VERSION_BITS)) {
			throw new RequestFailure(Codes.SQLITE_SCHEMA, "the schema has changed");
		}
	}

	private long version() throws SQLException {
		try {
			this.question.run();
			return (Long) Objects.requireNonNull(this.question.row()[0]);
		}
		finally {
			this.question.reset();
		}
	}

}
