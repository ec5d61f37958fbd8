package io.github.dqlite4j.versions.internal.merging;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Collects the SQL of a script, as long as a {@link Rehearsal} could run it again.
 */
final class ScriptText {

	private static final int MAX_LENGTH = 100_000;

	/**
	 * The counters of sequences are outside of the transaction.
	 */
	private static final Set<String> OF_COUNTERS = Set.of("SEQUENCE", "RESTART", "SETVAL");

	private final List<String> statements = new ArrayList<>();

	private int length;

	private boolean repeatable = true;

	/**
	 * Add a statement. Code may have used the rows of a query for the next ones, and
	 * calculated the values of parameters.
	 */
	void add(SqlStatement statement) {
		String sql = Objects.requireNonNullElse(statement.qualified(), statement.sql());
		this.length += this.repeatable ? sql.length() : 0;
		this.repeatable = this.repeatable && this.length <= MAX_LENGTH && !statement.kind().returnsRows()
				&& statement.parameterCount() == 0
				&& SqlTokens.all(sql).stream().noneMatch((token) -> OF_COUNTERS.stream().anyMatch(token::is));
		if (this.repeatable) {
			this.statements.add(statement.has(SqlStatement.Trait.VERBATIM) ? SqlParser.verbatim(sql) : sql);
		}
	}

	/**
	 * Return the statements, or none if they can't be repeated.
	 */
	List<String> statements() {
		return this.repeatable ? this.statements : List.of();
	}

}
