package io.github.dqlite4j.jdbc.internal.values;

import java.util.function.BooleanSupplier;

/**
 * Tells the SQL that our Hibernate dialect writes from that of the application. The
 * dialect knows how values are stored, and writes {@code active = 1} and
 * {@code substr(made, 1, 10)} on purpose. Hibernate has checked the types of its query
 * against the mapping, so the driver does not refuse such operands.
 */
public final class GeneratedSql {

	private static volatile BooleanSupplier recognizer = () -> false;

	private GeneratedSql() {
	}

	/**
	 * Set what answers {@link #isRunning()}. It is slow, so no usual statement asks it.
	 */
	public static void recognizeWith(BooleanSupplier test) {
		recognizer = test;
	}

	/**
	 * Return whether the current thread runs such SQL.
	 */
	public static boolean isRunning() {
		return recognizer.getAsBoolean();
	}

}
