package io.github.dqlite4j.benchmarks;

/**
 * The contenders.
 */
enum Peer {

	/**
	 * A plain socket that sends prepared frames and reads the responses.
	 */
	WIRE("wire limit"),

	/**
	 * The driver.
	 */
	JDBC("driver"),

	/**
	 * The {@code database/sql} driver of go-dqlite.
	 */
	GO("go-dqlite"),

	/**
	 * PostgreSQL's JDBC driver, in the comparison with PostgreSQL.
	 */
	POSTGRESQL("PostgreSQL"),

	/**
	 * Like {@link #WIRE}, with the node in the same process.
	 */
	WIRE_IN_PROCESS("wire limit, in process"),

	/**
	 * Like {@link #JDBC}, with the node in the same process.
	 */
	JDBC_IN_PROCESS("driver, in process");

	private final String title;

	Peer(String title) {
		this.title = title;
	}

	String title() {
		return this.title;
	}

}
