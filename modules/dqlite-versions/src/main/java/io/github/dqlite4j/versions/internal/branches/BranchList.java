package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import io.github.dqlite4j.versions.Tag;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.VirtualTables;

/**
 * Creates and deletes branches for a connection. What concerns several branches is
 * checked for all before the first one changes.
 *
 * @param present the current branch, as the connection sees it
 * @param branch its name
 * @param branches all branches
 */
public record BranchList(Repository present, String branch, Branches branches) {

	/**
	 * Return the hash of a commit that is not part of an open transaction.
	 */
	public String committed(String ref) throws SQLException {
		String hash = new References(this.present, this.branch, this.branches).resolve(ref).hash();
		if (this.present.database().transaction() == TransactionState.WRITING && this.present.log().find(hash) != null
				&& this.branches.read(this.branch, (repository) -> repository.log().find(hash) == null)) {
			throw new SQLException("The commit " + hash + " is part of the open transaction: commit it first",
					SqlState.ACTIVE_SQL_TRANSACTION);
		}
		return hash;
	}

	/**
	 * Create branches. If one fails, those before it are deleted again.
	 * @param refs the commits to start from, by the names of the branches
	 */
	public void create(Map<String, String> refs) throws SQLException {
		List<String> created = new ArrayList<>();
		try {
			for (Map.Entry<String, String> next : refs.entrySet()) {
				this.branches.create(next.getKey(), committed(next.getValue()), this.branch);
				created.add(next.getKey());
			}
		}
		catch (SQLException ex) {
			try {
				delete(created, true);
			}
			catch (SQLException left) {
				ex.addSuppressed(left);
				throw new SQLException("Some of the branches " + created
						+ " were created, but the next one has failed: " + ex.getMessage(), ex.getSQLState(), ex);
			}
			throw ex;
		}
	}

	/**
	 * Delete branches.
	 * @param force whether to delete them even if they have changes that this one lacks
	 */
	public void delete(Collection<String> names, boolean force) throws SQLException {
		if (names.isEmpty()) {
			return;
		}
		this.branches.withSharedRegistry((all) -> {
			for (String name : names) {
				requireDeletable(name);
				if (!force) {
					requireMerged(name);
				}
				else if (names.size() > 1) {
					// fails if there is no such branch
					all.connect(name).close();
				}
			}
			for (String name : new LinkedHashSet<>(names)) {
				all.delete(name, null);
			}
			return true;
		});
	}

	/**
	 * Delete a branch with all its changes, if it still has a {@link Fingerprint}.
	 */
	public void deleteUnchanged(String name, String fingerprint) throws SQLException {
		requireDeletable(name);
		this.branches.withSharedRegistry((all) -> {
			all.delete(name, fingerprint);
			return true;
		});
	}

	private void requireDeletable(String name) throws SQLException {
		if (name.equals(Versions.MAIN) || name.equals(this.branch)) {
			throw new SQLException(
					"The branch '" + name + "' can't be deleted: it is "
							+ (name.equals(Versions.MAIN) ? "the main branch" : "the branch of this connection"),
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	/**
	 * Check that all changes on a branch are merged into this one.
	 */
	public void requireMerged(String name) throws SQLException {
		this.branches.read(name, (other) -> {
			if (!other.status().isEmpty()
					|| !new VirtualTables(this.present.database()).changedIn(new VirtualTables(other.database()))
						.isEmpty()
					|| !this.present.log().contains(other.log().head())) {
				throw new SQLException(
						"The branch '" + name + "' has changes that are not committed or not merged into '"
								+ this.branch + "': commit and merge them, or delete it with the option -D",
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
			for (Tag tag : this.branches.tags()) {
				if (other.hasState(tag.hash()) && !this.present.hasState(tag.hash())) {
					throw new SQLException(
							"The branch '" + name + "' contains the state of the tag '" + tag.name()
									+ "': keep it, or delete it with the option -D",
							SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
				}
			}
			return true;
		});
	}

}
