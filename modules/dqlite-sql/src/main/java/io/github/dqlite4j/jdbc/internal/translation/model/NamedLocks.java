package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.HashSet;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.Place;
import org.jspecify.annotations.Nullable;

/**
 * Whether the SQL of a statement names all rows and keys that it locks.
 */
public final class NamedLocks {

	private final Set<Integer> clauses = new HashSet<>();

	private boolean needsWhole;

	private @Nullable String cause;

	private int openKeys;

	/**
	 * Note that a locking clause is no longer in the SQL.
	 */
	public void replaced(Place clause) {
		this.clauses.add(clause.start());
	}

	public int replacedClauses() {
		return this.clauses.size();
	}

	/**
	 * Note that the statement needs the whole database.
	 * @param construct what to warn of, or {@code null} if the statement asks for that
	 */
	public void requireWhole(@Nullable String construct) {
		this.needsWhole = true;
		this.cause = (this.cause != null) ? this.cause : construct;
	}

	public boolean needsWhole() {
		return this.needsWhole;
	}

	public @Nullable String cause() {
		return this.cause;
	}

	/**
	 * Note that the translation of the key of an advisory lock begins or ends.
	 */
	public void setInKey(boolean inKey) {
		this.openKeys += inKey ? 1 : -1;
	}

	public boolean isInKey() {
		return this.openKeys > 0;
	}

}
