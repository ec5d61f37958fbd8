package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;

/**
 * Parses one CREATE INDEX, in the spellings of PostgreSQL, H2, MySQL and SQLite.
 */
final class IndexParser {

	private static final Set<String> WITH_VALUE = Set.of("INCLUDE", "WITH", "TABLESPACE", "COMMENT", "ALGORITHM",
			"LOCK", "KEY_BLOCK_SIZE");

	private final Cursor cursor;

	private final ExpressionParser expressions;

	private boolean foreign;

	private boolean nullsEqual;

	private String method = "BTREE";

	IndexParser(Cursor cursor, ExpressionParser expressions) {
		this.cursor = cursor;
		this.expressions = expressions;
	}

	/**
	 * Read from behind CREATE to the end.
	 */
	Statement.Index index() throws SQLException {
		boolean unique = this.cursor.skip("UNIQUE");
		nulls();
		if (note(this.cursor.isAny(Set.of("FULLTEXT", "SPATIAL", "HASH")))) {
			this.method = this.cursor.take().text().toUpperCase(Locale.ROOT);
		}
		this.cursor.expect("INDEX");
		note(this.cursor.readsDialects() && this.cursor.skip("CONCURRENTLY"));
		boolean conditional = this.cursor.skip("IF", "NOT", "EXISTS");
		Identifier name = note(this.cursor.is(0, "ON")) ? null : this.cursor.identifier(Role.OTHER);
		method();
		this.cursor.expect("ON");
		note(!this.cursor.is(1, '(') && this.cursor.skip("ONLY"));
		Identifier table = this.cursor.identifier(Role.TABLE);
		note(name != null && !name.isQualified() && name.isReserved() || table.isReserved() || table.isQualified());
		method();
		Cursor.require(this.cursor.is(0, '('));
		int start = this.cursor.start();
		List<Term> terms = new TermParser(this.cursor, this.expressions).list();
		Place condition = this.cursor.previous().behind();
		Expression where = null;
		while (!this.cursor.isAtEnd()) {
			if (this.cursor.skip("WHERE")) {
				int first = this.cursor.previous().start();
				where = this.expressions.ofLength(this.cursor.remaining());
				condition = this.cursor.since(first);
			}
			else {
				option();
			}
		}
		return new Statement.Index((name != null) ? name.text() : "", unique, table.text(), terms, where,
				new Statement.Index.Written(this.cursor.since(start), condition, conditional, this.method,
						this.nullsEqual, this.foreign));
	}

	private void option() throws SQLException {
		if (note(this.cursor.skipAny(WITH_VALUE))) {
			this.cursor.skip('=');
			this.cursor.skipOne();
		}
		else if (!method() && !nulls() && !note(this.cursor.skipAny(Set.of("VISIBLE", "INVISIBLE")))) {
			throw this.cursor.unexpected("CREATE INDEX");
		}
	}

	private boolean note(boolean found) {
		this.foreign |= found;
		return found;
	}

	private boolean method() {
		boolean found = note(this.cursor.skip("USING"));
		this.method = found ? this.cursor.identifier().text().toUpperCase(Locale.ROOT) : this.method;
		return found;
	}

	private boolean nulls() {
		boolean equal = this.cursor.skip("NULLS", "NOT", "DISTINCT");
		this.nullsEqual |= equal;
		return note(equal || this.cursor.skip("NULLS", "DISTINCT"));
	}

}
