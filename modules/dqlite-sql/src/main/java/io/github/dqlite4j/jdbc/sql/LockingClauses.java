package io.github.dqlite4j.jdbc.sql;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The clauses of a statement that lock rows, such as {@code FOR UPDATE}. The engine
 * parses none of them.
 */
final class LockingClauses {

	private static final Pattern SECONDS = Pattern.compile("\\d{1,7}(\\.\\d+)?");

	private final StringBuilder rest = new StringBuilder();

	private int count;

	private boolean asksNotToWait;

	private @Nullable Duration timeout;

	/**
	 * Find the clauses of one statement.
	 */
	LockingClauses(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		int copied = 0;
		while (!tokens.isAtEnd()) {
			int start = tokens.start();
			if (!tokens.skip("FOR")) {
				tokens.next();
			}
			else if (skipClause(tokens)) {
				this.count++;
				this.rest.append(sql, copied, start);
				copied = tokens.previousEnd();
			}
		}
		this.rest.append(sql, copied, sql.length());
	}

	private boolean skipClause(SqlTokens tokens) {
		if (!tokens.skip("UPDATE") && !tokens.skip("SHARE") && !tokens.skip("NO", "KEY", "UPDATE")
				&& !tokens.skip("KEY", "SHARE")) {
			return false;
		}
		if (tokens.skip("OF")) {
			do {
				tokens.takeQualifiedName();
			}
			while (tokens.skip(','));
		}
		if (!tokens.skip("WAIT")) {
			this.asksNotToWait |= tokens.skip("NOWAIT") || tokens.skip("SKIP", "LOCKED");
			return true;
		}
		if (!SECONDS.matcher(tokens.text()).matches()) {
			// the engine reports the syntax error
			return false;
		}
		this.timeout = Duration.ofMillis(new BigDecimal(tokens.text()).movePointRight(3).longValue());
		tokens.next();
		return true;
	}

	/**
	 * Return whether the outermost query of a text has a clause, and no limit.
	 */
	static boolean lockAllRows(String sql) {
		boolean locks = false;
		for (SqlTokens tokens = new SqlTokens(sql); !tokens.isAtEnd(); tokens.skipOne()) {
			if (tokens.isAt("LIMIT") || tokens.isAt("OFFSET")) {
				return false;
			}
			locks |= tokens.isAt("FOR");
		}
		return locks;
	}

	int count() {
		return this.count;
	}

	/**
	 * Return the statement without them.
	 */
	String removed() {
		return this.rest.toString().stripTrailing();
	}

	/**
	 * Return whether one has NOWAIT or SKIP LOCKED.
	 */
	boolean asksNotToWait() {
		return this.asksNotToWait;
	}

	/**
	 * Return the time of {@code FOR UPDATE WAIT seconds}, or {@code null} without it.
	 */
	@Nullable Duration timeout() {
		return this.timeout;
	}

}
