package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.TableStatus;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.storage.Repository;
import org.jspecify.annotations.Nullable;

/**
 * Stands for all that an operation on a branch can destroy or commit: its last commit and
 * its uncommitted changes.
 *
 * @param branches all branches
 * @param branch the name of the branch
 */
public record Fingerprint(Branches branches, String branch) {

	/**
	 * Return the present fingerprint.
	 */
	public String read() throws SQLException {
		return this.branches.read(this.branch, this::of);
	}

	private String of(Repository repository) throws SQLException {
		String head = repository.log().head().hash();
		List<String> tables = repository.status().stream().map(TableStatus::table).toList();
		Difference uncommitted = new WorkingStates(repository, this.branch, this.branches).difference(head,
				WorkingStates.WORKING);
		return head + "-" + uncommitted.digest(tables);
	}

	/**
	 * Refuse to go on if the branch has another fingerprint.
	 * @param locked the branch, in a transaction that has the write lock
	 * @param expected the fingerprint, or {@code null} for any
	 */
	void require(Repository locked, @Nullable String expected) throws SQLException {
		if (expected != null && !expected.equals(of(locked))) {
			throw new MismatchException(this.branch);
		}
	}

	/**
	 * Thrown if a branch no longer has the expected fingerprint.
	 */
	static final class MismatchException extends SQLException {

		private static final long serialVersionUID = 1L;

		MismatchException(String branch) {
			super("Nothing was changed: the branch '" + branch + "' has other commits or uncommitted changes than "
					+ "when you looked at it. Review them, and try again", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}

	}

}
