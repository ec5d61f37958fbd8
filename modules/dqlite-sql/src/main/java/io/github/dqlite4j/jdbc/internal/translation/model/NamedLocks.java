package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.HashSet;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.Place;
import org.jspecify.annotations.Nullable;

/**
 * Which locks the translation of a statement has met, also in its views, and whether its
 * SQL names all their rows and keys.
 */
public final class NamedLocks {

	private final Set<Integer> clauses = new HashSet<>();

	private boolean needsWhole;

	private @Nullable String cause;

	private int openKeys;

	private int openViews;

	private boolean found;

	private boolean foundInView;

	private boolean advisory;

	/**
	 * Note that a locking clause is no longer in the SQL.
	 */
	public void replaced(Place clause) {
		noteLock();
		if (!isInView()) {
			this.clauses.add(clause.start());
		}
	}

	public void noteAdvisoryLock() {
		noteLock();
		this.advisory = true;
	}

	private void noteLock() {
		this.found = true;
		this.foundInView |= isInView();
	}

	/**
	 * Note a view that should lock, but whose query can't be translated in its place.
	 */
	public void noteLockOfStoredView(String construct) {
		this.found = true;
		this.foundInView = true;
		requireWhole(construct);
	}

	public boolean hasAny() {
		return this.found;
	}

	public boolean hasAnyInView() {
		return this.foundInView;
	}

	public boolean hasAdvisoryLock() {
		return this.advisory;
	}

	/**
	 * Note that the translation of the query of a view begins or ends.
	 */
	public void setInView(boolean inView) {
		this.openViews += inView ? 1 : -1;
	}

	public boolean isInView() {
		return this.openViews > 0;
	}

	/**
	 * Return how many clauses of the statement's own text were replaced.
	 */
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
