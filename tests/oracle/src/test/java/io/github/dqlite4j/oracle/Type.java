package io.github.dqlite4j.oracle;

/**
 * The type of a generated value or expression.
 */
enum Type {

	DECIMAL, INTEGER, TEXT, BOOLEAN, DATE, TIME, TIMESTAMP, INSTANT, UUID, JSON, BINARY;

	/**
	 * Return whether PostgreSQL 15 has {@code min} and {@code max} for it.
	 */
	boolean hasExtremes() {
		return this != BOOLEAN && this != UUID && this != JSON && this != BINARY;
	}

}
