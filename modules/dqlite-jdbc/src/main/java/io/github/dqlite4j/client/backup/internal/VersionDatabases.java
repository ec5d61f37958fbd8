package io.github.dqlite4j.client.backup.internal;

import java.util.regex.Pattern;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.internal.catalog.VersionQueries;
import io.github.dqlite4j.protocol.DatabaseName;

/**
 * All that backup and restore know about versions: which databases they use besides that
 * of the main branch. Their content is copied as it is.
 *
 * @param main the database of the main branch
 */
public record VersionDatabases(DatabaseName main) {

	/**
	 * Returns a row if the database of the main branch has versions.
	 */
	public static final String HAS_VERSIONS = VersionQueries.HAS_VERSIONS;

	/**
	 * A table that the versions only have since backups include the branches.
	 */
	public static final String FORMAT_TABLE = "vc_format";

	/**
	 * Returns the hash of the last commit.
	 */
	public static final String LAST_COMMIT = "SELECT commit_hash FROM dolt_log LIMIT 1";

	/**
	 * Returns a row if the registry has the table that {@link #NUMBERS} reads.
	 */
	public static final String HAS_NUMBERS = ObjectQueries.named("branch");

	/**
	 * Returns a row if a file is a registry, and not an application's database that has a
	 * table of the same name.
	 */
	public static final String IS_REGISTRY = HAS_NUMBERS
			+ " AND sql GLOB 'CREATE TABLE branch (number INTEGER PRIMARY KEY, name TEXT UNIQUE, ready INTEGER*'";

	/**
	 * Returns the numbers of the databases of branches, including those of deleted ones.
	 */
	public static final String NUMBERS = "SELECT CAST(number AS TEXT) FROM branch ORDER BY number";

	/**
	 * Returns the name of the branch with a number, unless it was deleted.
	 */
	public static final String NAME = "SELECT name FROM branch WHERE number = ? AND name IS NOT NULL";

	/**
	 * The database of a branch: its number, and the database of the main branch.
	 */
	public static final Pattern BRANCH = Pattern.compile("\\.branch-(\\d+)-(.+)");

	/**
	 * Return the database that lists the branches and tags.
	 */
	public DatabaseName registry() {
		return new DatabaseName(".versions-" + this.main);
	}

	/**
	 * Return the database of a branch.
	 */
	public DatabaseName branch(int number) {
		return new DatabaseName(".branch-" + number + "-" + this.main);
	}

}
