package io.github.dqlite4j.client.internal;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.protocol.ValueType;

/**
 * Reads a report of a node by the names of its columns, so that later engines can add
 * some.
 */
final class NamedRows {

	private final RowBatch rows;

	NamedRows(RowBatch rows) {
		this.rows = rows;
	}

	static NamedRows first(RowBatch rows) throws ProtocolException {
		NamedRows named = new NamedRows(rows);
		if (!named.next()) {
			throw new ProtocolException("the report of a node has no row");
		}
		return named;
	}

	boolean next() throws ProtocolException {
		if (this.rows.next()) {
			return true;
		}
		if (!this.rows.isLast()) {
			throw new ProtocolException("the report of a node does not end with its first message");
		}
		return false;
	}

	long number(String name) throws ProtocolException {
		return this.rows.getLong(column(name, ValueType.INTEGER));
	}

	String text(String name) throws ProtocolException {
		return this.rows.getText(column(name, ValueType.TEXT));
	}

	private int column(String name, ValueType type) throws ProtocolException {
		int column = this.rows.columnNames().indexOf(name);
		if (column < 0 || this.rows.type(column) != type) {
			throw new ProtocolException("the report of a node has no column '" + name + "' of the type " + type);
		}
		return column;
	}

}
