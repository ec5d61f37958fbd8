package io.github.dqlite4j.development;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Keeps {@link SqlAggregate} out of windows whose first frame may be empty. SQLite's JDBC
 * driver aborts the process when a window function is asked for its value before it has
 * seen a row. There, the built-in {@code group_concat} collects the values, and a plain
 * function adds them up.
 */
final class EmptyFrames {

	private static final Set<String> SUMS = Set.of("dqlite_sum", "dqlite_avg", "dqlite_var_pop", "dqlite_var_samp",
			"dqlite_double_var_pop", "dqlite_double_var_samp", "dqlite_percentile");

	private final List<SqlToken> tokens;

	/** For each opening parenthesis, the index of the closing one. */
	private final int[] ends;

	private EmptyFrames(String sql) {
		this.tokens = SqlTokens.all(sql);
		this.ends = new int[this.tokens.size()];
		Deque<Integer> open = new ArrayDeque<>();
		for (int i = 0; i < this.ends.length; i++) {
			this.ends[i] = i;
			if (this.tokens.get(i).is('(')) {
				open.push(i);
			}
			else if (this.tokens.get(i).is(')') && !open.isEmpty()) {
				this.ends[open.pop()] = i;
			}
		}
	}

	/**
	 * Return a statement with the same result that is safe to run.
	 */
	static String avoid(String sql) {
		if (SUMS.stream().noneMatch(sql.toLowerCase(Locale.ROOT)::contains)) {
			return sql;
		}
		EmptyFrames statement = new EmptyFrames(sql);
		return statement.mayHaveOne() ? statement.rewrite(sql) : sql;
	}

	private boolean mayHaveOne() {
		for (int i = 1; i < this.ends.length; i++) {
			if (is(i, "FILTER") || (is(i, "PRECEDING") || is(i, "FOLLOWING")) && !is(i - 1, "UNBOUNDED")) {
				return true;
			}
		}
		return false;
	}

	private String rewrite(String sql) {
		StringBuilder safe = new StringBuilder();
		int[] closing = new int[this.ends.length];
		int copied = 0;
		for (int i = 0; i < this.ends.length; i++) {
			SqlToken token = this.tokens.get(i);
			String name = token.name().toLowerCase(Locale.ROOT);
			int window = SUMS.contains(name) ? endOfWindow(i) : -1;
			safe.append(sql, copied, token.start());
			if (window >= 0) {
				safe.append(name)
					.append("_of_list(group_concat(")
					.append(name.startsWith("dqlite_double") ? "dqlite_double_summand" : "dqlite_summand");
				closing[this.ends[i + 1]]++;
				closing[window]++;
			}
			else {
				safe.append(token.text()).append(")".repeat(closing[i]));
			}
			copied = token.end();
		}
		return safe.append(sql, copied, sql.length()).toString();
	}

	/**
	 * Return the index of the last token of a call with OVER, or -1 if it is none.
	 */
	private int endOfWindow(int name) {
		int next = after(name + 1);
		if (is(next, "FILTER")) {
			next = after(next + 1);
		}
		return (is(next, "OVER") && next + 1 < this.ends.length && this.tokens.get(name + 1).is('('))
				? this.ends[next + 1] : -1;
	}

	private int after(int index) {
		return ((index < this.ends.length) ? this.ends[index] : index) + 1;
	}

	private boolean is(int index, String word) {
		return index < this.ends.length && this.tokens.get(index).is(word);
	}

}
