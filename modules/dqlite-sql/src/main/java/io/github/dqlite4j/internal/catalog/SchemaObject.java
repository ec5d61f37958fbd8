package io.github.dqlite4j.internal.catalog;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * A table, view, index or trigger as the database stores it.
 *
 * @param schema {@code main} or {@code temp}
 * @param type {@code table}, {@code view}, {@code index} or {@code trigger}
 * @param name its name
 * @param table the table that it belongs to, or its own name
 * @param sql its definition
 */
public record SchemaObject(String schema, String type, String name, String table, String sql) {

	/**
	 * Follows the name of an index that stands for a unique constraint.
	 */
	public static final String CONSTRAINT = " /* constraint */";

	/**
	 * Follows the name of an index that stands for a DEFERRABLE unique constraint.
	 */
	public static final String DEFERRABLE = " /* deferrable */" + CONSTRAINT;

	/**
	 * Follows the name of a unique index that could be taken for a constraint, and is
	 * none. Verbatim SQL and earlier releases store both without a mark.
	 */
	public static final String NO_CONSTRAINT = " /* index */";

	private static final Pattern OF_VERSIONS = Pattern.compile("vc_\\d+_\\w+");

	/**
	 * Read a row of {@link ObjectQueries#objects}.
	 */
	public static SchemaObject of(List<String> row) {
		return new SchemaObject(row.get(0), row.get(1), row.get(2), row.get(3), row.get(4));
	}

	/**
	 * Return whether it has a type, such as {@code view}.
	 */
	public boolean is(String otherType) {
		return this.type.equals(otherType);
	}

	/**
	 * Return whether it is a table that is not virtual.
	 */
	public boolean isPlainTable() {
		return is("table") && !this.sql.startsWith("CREATE VIRTUAL");
	}

	/**
	 * Return whether it is a trigger that keeps the history of versions.
	 */
	public boolean isOfVersions() {
		return OF_VERSIONS.matcher(this.name).matches();
	}

	/**
	 * Return whether only one connection has it.
	 */
	public boolean isTemporary() {
		return this.schema.equals("temp");
	}

	/**
	 * Return the name for a statement.
	 */
	public String qualified() {
		return this.schema + "." + Quoting.name(this.name);
	}

	/**
	 * Return the statement that drops it.
	 */
	public String drop() {
		return "DROP " + this.type.toUpperCase(Locale.ROOT) + " " + qualified();
	}

	/**
	 * Return the statement that creates it. A stored definition does not say TEMP, and an
	 * index is where its table is.
	 */
	public String create() {
		return (isTemporary() && !is("index")) ? "CREATE TEMP" + this.sql.substring("CREATE".length()) : this.sql;
	}

	/**
	 * Return the object with another definition.
	 */
	public SchemaObject withSql(String definition) {
		return new SchemaObject(this.schema, this.type, this.name, this.table, definition);
	}

	/**
	 * Return whether it is an index that is known to stand for a unique constraint.
	 */
	public boolean isConstraint() {
		return mark().endsWith(CONSTRAINT);
	}

	/**
	 * Return {@link #CONSTRAINT}, {@link #DEFERRABLE}, {@link #NO_CONSTRAINT} or an empty
	 * text.
	 */
	public String mark() {
		return markIn(this.sql);
	}

	/**
	 * Return the {@link #mark()} of a CREATE INDEX.
	 */
	public static String markIn(String definition) {
		return Stream.of(DEFERRABLE, CONSTRAINT, NO_CONSTRAINT)
			.filter((mark) -> definition.contains(mark + " ON "))
			.findFirst()
			.orElse("");
	}

	/**
	 * Return whether it is a unique index, partial or not.
	 */
	public boolean isUniqueIndex() {
		return this.sql.startsWith("CREATE UNIQUE");
	}

}
