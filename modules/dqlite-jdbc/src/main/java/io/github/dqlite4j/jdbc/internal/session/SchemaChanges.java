package io.github.dqlite4j.jdbc.internal.session;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the changes of schemas by all connections of this JVM. Unlike other shared
 * state, this does not belong to one URL: a migration and the application often reach one
 * database with different options or nodes, and only the bundled engine tells a client
 * that its schema is outdated.
 */
public final class SchemaChanges {

	private static final AtomicLong inJvm = new AtomicLong();

	private SchemaChanges() {
	}

	/**
	 * Count a change.
	 */
	public static void add() {
		inJvm.incrementAndGet();
	}

	/**
	 * Return a number that changes with each definition, and when it is committed or
	 * rolled back.
	 */
	public static long inJvm() {
		return inJvm.get();
	}

}
