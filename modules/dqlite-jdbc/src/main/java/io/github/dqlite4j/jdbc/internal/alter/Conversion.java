package io.github.dqlite4j.jdbc.internal.alter;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.columns.SqlType;
import io.github.dqlite4j.jdbc.internal.columns.Table;
import io.github.dqlite4j.jdbc.internal.stored.EnumColumn;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * What a change of type does to the values of a column.
 */
final class Conversion {

	private Conversion() {
	}

	static SqlType typeOf(String declared) throws SQLException {
		return new Table("CREATE TABLE t (c " + declared + ")", List.of()).columns().get(0).type();
	}

	static boolean isText(String declared) throws SQLException {
		return typeOf(declared).kind() == SqlType.Kind.TEXT;
	}

	/**
	 * Return a type that CREATE TABLE takes without further steps.
	 */
	static String plainType(Column column) {
		SqlTokens type = new SqlTokens(column.type());
		return type.isAt(EnumColumn.TYPE) ? "TEXT"
				: type.text().toUpperCase(Locale.ROOT).contains("SERIAL") ? "BIGINT" : column.type();
	}

	/**
	 * Return the new value of a column without USING. Storing it converts it, except to a
	 * text, which is then written as PostgreSQL does.
	 */
	static String value(Column old, String newType) throws SQLException {
		String name = Quoting.identifier(old.name());
		return (isText(newType) && !isText(old.type())) ? "CAST(" + name + " AS TEXT)" : name;
	}

}
