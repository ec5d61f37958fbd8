package io.github.dqlite4j.versions.history;

/**
 * The changed tables that a commit includes.
 *
 * @deprecated this is not API: use {@link io.github.dqlite4j.versions.Versions} or SQL
 */
@Deprecated
public enum Staging {

	/**
	 * The staged tables.
	 */
	ADDED,

	/**
	 * The staged tables and all that were committed before.
	 */
	KNOWN,

	/**
	 * All changed tables.
	 */
	ALL;

	io.github.dqlite4j.versions.internal.storage.Staging current() {
		return io.github.dqlite4j.versions.internal.storage.Staging.valueOf(name());
	}

}
