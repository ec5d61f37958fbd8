package io.github.dqlite4j.jdbc.internal.replay;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * Follows the savepoints of a transaction, to find the steps that must be repeated.
 */
public final class Savepoints {

	private final List<Step> kept = new ArrayList<>();

	private final List<Step> open = new ArrayList<>();

	Savepoints(List<Step> steps) {
		boolean asks = steps.stream().anyMatch((step) -> step.statement().has(SqlStatement.Trait.ASKS_CONNECTION));
		for (Step step : steps) {
			if (step.hasSucceeded() || step.hasViolated()) {
				if (step.statement().kind() == StatementKind.SAVEPOINT) {
					follow(step, asks || step.isLocked());
				}
				this.kept.add(step);
			}
		}
	}

	private void follow(Step step, boolean keepsUndone) {
		String verb = step.statement().words().get(0);
		if (verb.equals("SAVEPOINT")) {
			this.open.add(step);
			return;
		}
		int index = this.open.size() - 1;
		while (index >= 0 && !name(this.open.get(index)).equalsIgnoreCase(name(step))) {
			index--;
		}
		if (index >= 0) {
			if (verb.equals("ROLLBACK") && !keepsUndone) {
				this.kept.subList(this.kept.lastIndexOf(this.open.get(index)) + 1, this.kept.size()).clear();
			}
			this.open.subList(verb.equals("RELEASE") ? index : index + 1, this.open.size()).clear();
		}
	}

	private static String name(Step step) {
		SqlTokens tokens = new SqlTokens(step.statement().sql());
		while (!tokens.isAtEnd()) {
			tokens.next();
		}
		return tokens.name(tokens.position() - 1);
	}

	/**
	 * Return the steps without those that have failed or were undone, unless the
	 * application may still rely on them.
	 */
	List<Step> steps() {
		return this.kept;
	}

	/**
	 * Return whether the application can still return to a state between two steps.
	 */
	public boolean isOpenBetween(Step earlier, Step later) {
		return !this.open.isEmpty() && !Collections.disjoint(this.open,
				this.kept.subList(this.kept.indexOf(earlier), this.kept.indexOf(later)));
	}

}
