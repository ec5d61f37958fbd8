package io.github.dqlite4j.hibernate;

import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/**
 * Groups of column types that are stored alike, for schema validation.
 */
enum TypeAffinity {

	INTEGER, REAL, NUMERIC, TEXT, BLOB;

	static @Nullable TypeAffinity of(int typeCode) {
		return switch (typeCode) {
			case SqlTypes.BOOLEAN, SqlTypes.BIT, SqlTypes.TINYINT, SqlTypes.SMALLINT, SqlTypes.INTEGER, SqlTypes.BIGINT,
					SqlTypes.DURATION ->
				INTEGER;
			case SqlTypes.REAL, SqlTypes.FLOAT, SqlTypes.DOUBLE -> REAL;
			case SqlTypes.NUMERIC, SqlTypes.DECIMAL -> NUMERIC;
			case SqlTypes.BINARY, SqlTypes.VARBINARY, SqlTypes.LONGVARBINARY, SqlTypes.LONG32VARBINARY, SqlTypes.BLOB ->
				BLOB;
			case SqlTypes.CHAR, SqlTypes.VARCHAR, SqlTypes.LONGVARCHAR, SqlTypes.LONG32VARCHAR, SqlTypes.CLOB,
					SqlTypes.NCHAR, SqlTypes.NVARCHAR, SqlTypes.LONGNVARCHAR, SqlTypes.LONG32NVARCHAR, SqlTypes.NCLOB,
					SqlTypes.DATE, SqlTypes.TIME, SqlTypes.TIME_WITH_TIMEZONE, SqlTypes.TIME_UTC, SqlTypes.TIMESTAMP,
					SqlTypes.TIMESTAMP_WITH_TIMEZONE, SqlTypes.TIMESTAMP_UTC, SqlTypes.UUID, SqlTypes.JSON,
					SqlTypes.JSON_ARRAY, SqlTypes.ENUM, SqlTypes.NAMED_ENUM ->
				TEXT;
			default -> null;
		};
	}

	/**
	 * Check whether a column can store the values of a mapped type.
	 * @param mapped the type code of the mapping
	 * @param existing the type code of the column in the database
	 * @return whether the types are compatible
	 */
	static boolean compatible(int mapped, int existing) {
		TypeAffinity wanted = of(mapped);
		TypeAffinity found = of(existing);
		if (mapped == SqlTypes.INET) {
			// earlier releases have declared a blob
			return found == BLOB;
		}
		if (wanted == null || found == null) {
			return false;
		}
		return wanted == found || wanted == NUMERIC && (found == INTEGER || found == TEXT)
				|| wanted == INTEGER && found == NUMERIC || wanted == REAL && found == NUMERIC;
	}

}
