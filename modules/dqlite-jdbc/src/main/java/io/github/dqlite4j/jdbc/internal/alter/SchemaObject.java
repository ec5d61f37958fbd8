package io.github.dqlite4j.jdbc.internal.alter;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * A table, view, index or trigger as the database stores it.
 *
 * @param schema {@code main} or {@code temp}
 * @param type {@code table}, {@code view}, {@code index} or {@code trigger}
 * @param name its name
 * @param table the table that it belongs to, or its own name
 * @param sql its definition
 */
record SchemaObject(String schema, String type, String name, String table, String sql) {

	private static final Pattern OF_VERSIONS = Pattern.compile("vc_\\d+_\\w+");

	boolean is(String otherType) {
		return this.type.equals(otherType);
	}

	/**
	 * Return whether it is a table that is not virtual.
	 */
	boolean isPlainTable() {
		return is("table") && !new SqlTokens(this.sql).skip("CREATE", "VIRTUAL");
	}

	/**
	 * Return whether it is a trigger that keeps the history of versions.
	 */
	boolean isOfVersions() {
		return OF_VERSIONS.matcher(this.name).matches();
	}

	boolean isTemporary() {
		return this.schema.equals("temp");
	}

	/**
	 * Return the name for a statement.
	 */
	String qualified() {
		return this.schema + "." + Quoting.name(this.name);
	}

	String drop() {
		return "DROP " + this.type.toUpperCase(Locale.ROOT) + " " + qualified();
	}

	/**
	 * Return the statement that creates it. A stored definition does not say TEMP, and an
	 * index is where its table is.
	 */
	String create() {
		return (isTemporary() && !is("index")) ? "CREATE TEMP" + this.sql.substring("CREATE".length()) : this.sql;
	}

	SchemaObject withSql(String definition) {
		return new SchemaObject(this.schema, this.type, this.name, this.table, definition);
	}

	/**
	 * Return the part of an index behind the name of its table.
	 */
	String terms() {
		SqlTokens tokens = new SqlTokens(this.sql);
		tokens.skipTo(Set.of("ON"));
		tokens.next();
		tokens.takeQualifiedName();
		return tokens.takeRest();
	}

	boolean isUniqueIndex() {
		return new SqlTokens(this.sql).skip("CREATE", "UNIQUE");
	}

	/**
	 * Return the columns of an index that is like a unique constraint; none for others.
	 */
	List<String> keyColumns() {
		SqlTokens tokens = new SqlTokens(isUniqueIndex() ? terms() : "");
		List<String> columns = new ArrayList<>();
		for (String item : tokens.takeItems()) {
			SqlTokens term = new SqlTokens(item);
			columns.add(term.takeName());
			if (!term.isAtEnd() && !term.isAny(Set.of("ASC", "DESC", "COLLATE"))) {
				return List.of();
			}
		}
		return tokens.isAtEnd() ? columns : List.of();
	}

}
