package io.github.dqlite4j.oracle;

import java.util.List;

/**
 * One transaction of a {@link Script}.
 *
 * @param kind what it tries, which groups the findings
 * @param statements its statements, with each parameter written as {@code ?{String x}}.
 * It is committed unless the last one is {@code rollback}
 * @param meanings how PostgreSQL spells what an ill-typed statement may mean here
 */
record Step(String kind, List<String> statements, List<String> meanings) {

	static final String ROLLBACK = "rollback";

	Step(String kind, List<String> statements) {
		this(kind, statements, List.of());
	}

	static Step of(String kind, String... statements) {
		return new Step(kind, List.of(statements));
	}

	static Step parse(String text) {
		return of("", text.split("; "));
	}

	boolean commits() {
		return !this.statements.getLast().equals(ROLLBACK);
	}

	String describe() {
		return String.join("; ", this.statements);
	}

}
