package io.github.dqlite4j.spring.boot.autoconfigure;

import org.jspecify.annotations.Nullable;

/**
 * Properties under {@code spring.datasource.dqlite.versions}, for commits, branches and
 * merges of the data.
 */
public class DqliteVersionsProperties {

	/**
	 * Whether to enable versions of the data. Requires
	 * io.github.dqlite4j:dqlite-versions.
	 */
	private boolean enabled;

	/**
	 * Author of commits when no user is authenticated: a name, which an e-mail address in
	 * angle brackets may follow.
	 */
	private String author = "application";

	/**
	 * Name of the HTTP header that selects the branch for a request. When set, every
	 * client that can send requests can access all branches.
	 */
	private @Nullable String branchHeader;

	/**
	 * Name of the request parameter that selects the branch for a request. When set,
	 * every client that can send requests can access all branches.
	 */
	private @Nullable String branchParameter;

	public boolean isEnabled() {
		return this.enabled;
	}

	public void setEnabled(boolean enabled) {
		this.enabled = enabled;
	}

	public String getAuthor() {
		return this.author;
	}

	public void setAuthor(String author) {
		this.author = author;
	}

	public @Nullable String getBranchHeader() {
		return this.branchHeader;
	}

	public void setBranchHeader(@Nullable String branchHeader) {
		this.branchHeader = branchHeader;
	}

	public @Nullable String getBranchParameter() {
		return this.branchParameter;
	}

	public void setBranchParameter(@Nullable String branchParameter) {
		this.branchParameter = branchParameter;
	}

}
