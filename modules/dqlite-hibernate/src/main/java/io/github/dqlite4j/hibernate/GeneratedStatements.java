package io.github.dqlite4j.hibernate;

import java.util.List;

/**
 * Recognizes that Hibernate runs SQL of this dialect, and neither a native query nor a
 * {@code Work}. JDBC can't pass that on, and a mark in the text would show in every log.
 * So this looks at the stack.
 */
final class GeneratedStatements {

	private static final List<String> EXECUTORS = List.of("org.hibernate.sql.", "org.hibernate.persister.",
			"org.hibernate.engine.jdbc.batch.", "org.hibernate.query.sqm.");

	private GeneratedStatements() {
	}

	static boolean isOneRunning() {
		List<String> callers = StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName).toList());
		return callers.stream().anyMatch((caller) -> EXECUTORS.stream().anyMatch(caller::startsWith))
				&& callers.stream().noneMatch((caller) -> caller.startsWith("org.hibernate.query.sql."));
	}

}
