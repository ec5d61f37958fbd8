package io.github.dqlite4j.tool.internal.convert;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * What the conversion does to an old column.
 *
 * @param column its name
 * @param effect what it gets, as the report says it
 * @param type its new type, with a mark or collation
 * @param value what is stored in that type, as an application would write it, or
 * {@code null} if the values stay
 * @param isFinal whether rows will get that value. Otherwise it only serves to convert an
 * empty table
 */
record ColumnConversion(String column, String effect, String type, @Nullable String value, boolean isFinal) {

	ColumnConversion(String column, String effect, String type, @Nullable String value) {
		this(column, effect, type, value, true);
	}

	/**
	 * Return the action of ALTER TABLE.
	 */
	String action() {
		String name = Quoting.name(this.column);
		return "ALTER COLUMN " + name + " TYPE " + this.type
				+ ((this.value != null && !this.value.equals(name)) ? " USING " + this.value : "");
	}

}
