package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.sql.SqlToken;

/**
 * A name in a statement, with what it stands for. {@code shop.item} has a schema if it is
 * a table, and none if it is a column.
 *
 * @param tokens its parts and the dots between them
 * @param role what its last part names
 */
public record NameUse(List<SqlToken> tokens, Role role) {

	/**
	 * Return the schema in lower case; empty if there is none.
	 */
	public String schema() {
		return (object() > 0) ? part(object() - 2) : "";
	}

	/**
	 * Return the name of the object in lower case. For a column, that is its table.
	 */
	public String name() {
		return part(object());
	}

	/**
	 * Return whether the object is a table. Without a schema, the name before a column
	 * may be an alias.
	 */
	public boolean isTable() {
		return this.role == Role.TABLE || this.role == Role.COLUMN && object() > 0;
	}

	/**
	 * Return the index of the token that names the object.
	 */
	int object() {
		return Math.max(0, this.tokens.size() - ((this.role == Role.COLUMN) ? 3 : 1));
	}

	int start() {
		return this.tokens.get(0).start();
	}

	private String part(int index) {
		return this.tokens.get(index).name().toLowerCase(Locale.ROOT);
	}

	/**
	 * What a name stands for.
	 */
	public enum Role {

		TABLE, COLUMN,

		/** The name that WITH gives to a query. */
		COMMON_TABLE,

		/** A type, function, sequence or collation, or the object that DDL is about. */
		OTHER

	}

}
