package io.github.dqlite4j.hibernate;

import java.util.List;

/**
 * Recognizes that Hibernate runs SQL of this dialect, and neither a native query nor a
 * {@code Work}. JDBC can't pass that on, and a mark in the text would show in every log.
 * So this looks at the stack.
 */
final class GeneratedStatements {

	private static final List<String> GENERATORS = List.of("org.hibernate.event.", "org.hibernate.loader.",
			"org.hibernate.persister.", "org.hibernate.engine.jdbc.batch.", "org.hibernate.query.sqm.");

	/**
	 * This package also runs native queries.
	 */
	private static final String SHARED = "org.hibernate.sql.";

	private static final String NATIVE = "org.hibernate.query.sql.";

	private GeneratedStatements() {
	}

	/**
	 * The innermost caller decides, because a native query may flush or load entities.
	 */
	static boolean isOneRunning() {
		List<String> callers = StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName)
				.filter((caller) -> caller.startsWith("org.hibernate."))
				.toList());
		for (String caller : callers) {
			if (caller.startsWith(NATIVE) || GENERATORS.stream().anyMatch(caller::startsWith)) {
				return !caller.startsWith(NATIVE);
			}
		}
		return callers.stream().anyMatch((caller) -> caller.startsWith(SHARED));
	}

}
