package io.github.dqlite4j.client;

import java.util.regex.Pattern;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether writes of several connections to a database may be committed together.
 * This is not allowed if the result could differ from separate commits.
 */
public final class GroupingRules {

	/**
	 * Clauses that roll back the transaction, keep a part of a failed statement, or defer
	 * a constraint check to the commit.
	 */
	private static final Pattern SUSPICIOUS = Pattern.compile("\\b(ROLLBACK|FAIL|DEFERRED)\\b",
			Pattern.CASE_INSENSITIVE);

	private static final Logger logger = LoggerFactory.getLogger(GroupingRules.class);

	private static final long UNKNOWN = Long.MIN_VALUE;

	private volatile boolean allowed;

	private volatile long checkedVersion = UNKNOWN;

	GroupingRules(boolean allowed) {
		this.allowed = allowed;
	}

	/**
	 * Return whether writes may be committed together.
	 */
	public boolean allow() {
		return this.allowed;
	}

	/**
	 * Commit each write separately from now on.
	 * @param reason the reason, for the log
	 */
	public void forbid(String reason) {
		if (this.allowed) {
			this.allowed = false;
			logger.debug("Group commit is disabled: {}", reason);
		}
	}

	boolean isChecked(long schemaVersion) {
		return this.checkedVersion == schemaVersion;
	}

	void checked(long schemaVersion) {
		this.checkedVersion = schemaVersion;
	}

	static boolean isSuspicious(String definition) {
		return SUSPICIOUS.matcher(definition).find();
	}

}
