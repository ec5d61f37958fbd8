package io.github.dqlite4j.benchmarks;

/**
 * The contenders.
 */
enum Peer {

	/**
	 * The driver.
	 */
	JDBC("driver"),

	/**
	 * PostgreSQL's JDBC driver, in the comparison with PostgreSQL.
	 */
	POSTGRESQL("PostgreSQL");

	private final String title;

	Peer(String title) {
		this.title = title;
	}

	String title() {
		return this.title;
	}

}
