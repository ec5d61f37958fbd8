package io.github.dqlite4j.jdbc.internal.definitions.alter;

import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * What a change of type does to the values of a column.
 */
public final class TypeConversion {

	private TypeConversion() {
	}

	static boolean isText(String declared) {
		return SqlType.declared(declared).kind() == SqlType.Kind.TEXT;
	}

	/**
	 * Return a type that CREATE TABLE takes without further steps.
	 */
	public static String plainType(ColumnDraft column) {
		TypeName type = TypeName.parse(column.type());
		return type.name().startsWith(EnumColumn.TYPE) ? "TEXT" : type.name().contains("SERIAL") ? "BIGINT"
				: JsonColumns.asStored(WideDecimals.notWidened(column.type()));
	}

	/**
	 * Return the new value of a column without USING. Storing it converts it, except to a
	 * text, which is then written as PostgreSQL does.
	 */
	static String value(ColumnDraft old, String newType) {
		String name = Quoting.identifier(old.name());
		return (isText(newType) && !isText(old.type())) ? "CAST(" + name + " AS TEXT)" : name;
	}

}
