package io.github.dqlite4j.chaos.check;

/**
 * The reason why a transaction must come before another one.
 */
enum Dependency {

	/** The other transaction has overwritten its write. */
	WRITE_WRITE("ww"),

	/** The other transaction has read its write. */
	WRITE_READ("wr"),

	/** The other transaction has overwritten what it has read. */
	READ_WRITE("rw"),

	/** It is an earlier statement of the other transaction. */
	STATEMENT_ORDER("so"),

	/** It had ended before the other transaction began. */
	REAL_TIME("rt");

	private final String title;

	Dependency(String title) {
		this.title = title;
	}

	@Override
	public String toString() {
		return this.title;
	}

}
