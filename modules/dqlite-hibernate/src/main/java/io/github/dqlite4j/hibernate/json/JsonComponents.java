package io.github.dqlite4j.hibernate.json;

import io.github.dqlite4j.hibernate.function.TemporalSql;
import org.hibernate.type.SqlTypes;

/**
 * Converts the attributes of an embeddable between columns and Hibernate's JSON: dates
 * and times contain a {@code T}, bytes are hexadecimal, and booleans are JSON booleans.
 */
final class JsonComponents {

	private JsonComponents() {
	}

	/**
	 * Return SQL that reads an attribute.
	 * @param document SQL for the document
	 * @param name the name of the attribute
	 * @param typeCode the attribute's type code
	 * @return SQL for the value in the format of a column
	 */
	static String read(String document, String name, int typeCode) {
		return read(extract(document, name), typeCode);
	}

	/**
	 * Return SQL that converts a JSON value to the format of a column.
	 * @param value SQL for the JSON value
	 * @param typeCode the type code of the attribute
	 * @return SQL for the value
	 */
	static String read(String value, int typeCode) {
		return switch (typeCode) {
			case SqlTypes.TIMESTAMP -> TemporalSql.completedTimestamp(value);
			case SqlTypes.TIMESTAMP_UTC, SqlTypes.TIMESTAMP_WITH_TIMEZONE ->
				"(" + TemporalSql.completedTimestamp("rtrim(" + value + ",'Z')") + "||'Z')";
			case SqlTypes.TIME -> TemporalSql.completedTime(value);
			case SqlTypes.BINARY, SqlTypes.VARBINARY, SqlTypes.LONG32VARBINARY, SqlTypes.BLOB -> "unhex(" + value + ")";
			default -> value;
		};
	}

	/**
	 * Return SQL that extracts an attribute from a document.
	 * @param document SQL for the document
	 * @param name the name of the attribute
	 * @return SQL for its value: a number, a text or, for objects and arrays, JSON
	 */
	static String extract(String document, String name) {
		return "json_extract(" + document + ",'$." + name + "')";
	}

	/**
	 * Return SQL that converts a column value to JSON.
	 * @param value SQL for the value
	 * @param typeCode the attribute's type code
	 * @return SQL for the JSON value
	 */
	static String write(String value, int typeCode) {
		return switch (typeCode) {
			case SqlTypes.BOOLEAN, SqlTypes.BIT ->
				"json(case " + value + " when 1 then 'true' when 0 then 'false' end)";
			case SqlTypes.TIMESTAMP, SqlTypes.TIMESTAMP_UTC, SqlTypes.TIMESTAMP_WITH_TIMEZONE ->
				"replace(" + value + ",' ','T')";
			case SqlTypes.BINARY, SqlTypes.VARBINARY, SqlTypes.LONG32VARBINARY, SqlTypes.BLOB -> "hex(" + value + ")";
			case SqlTypes.NUMERIC, SqlTypes.DECIMAL -> "json(cast(" + value + " as text))";
			case SqlTypes.JSON, SqlTypes.JSON_ARRAY -> "json(" + value + ")";
			default -> value;
		};
	}

}
