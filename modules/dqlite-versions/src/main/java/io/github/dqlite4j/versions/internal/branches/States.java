package io.github.dqlite4j.versions.internal.branches;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.storage.CommitGraph;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Repository;

/**
 * Finds a branch that has the state of a commit: the one where it was made, or one that
 * was created from it.
 */
final class States implements AutoCloseable {

	private final Branches branches;

	private final List<Repository> known;

	private final List<Connection> opened = new ArrayList<>();

	/**
	 * Create an instance.
	 * @param branches all branches
	 * @param known the branches to search first
	 */
	States(Branches branches, Repository... known) {
		this.branches = branches;
		this.known = new ArrayList<>(List.of(known));
	}

	/**
	 * Compare two commits. If the state of one of them was deleted with its branch, it is
	 * derived from a merge of this branch.
	 */
	Difference difference(String from, String to) throws SQLException {
		State before = find(from);
		State after = find(to);
		if (before != null && after != null) {
			return Difference.between(before.repository(), before.point(), after.repository(), after.point());
		}
		if (before != null) {
			return difference(to, from).inverse();
		}
		CommitGraph graph = this.branches.graph();
		for (String merge : graph.mergesOf(from)) {
			String into = Objects.requireNonNull(graph.parents().get(merge)).get(0);
			if (find(merge) != null && find(into) != null) {
				return difference(graph.bases(into, from).iterator().next(), to).fromMergeWith(difference(merge, to),
						difference(into, merge));
			}
		}
		throw CommitLog.noState(from);
	}

	/**
	 * Find the state of a commit.
	 * @return the state, or {@code null} if no branch has it
	 */
	@Nullable State find(String hash) throws SQLException {
		for (int i = 0;; i++) {
			if (i == this.known.size() && this.opened.isEmpty()) {
				for (String name : this.branches.names()) {
					try {
						Connection connection = this.branches.connect(name);
						this.opened.add(connection);
						this.known.add(new Repository(new Database(connection)));
					}
					catch (SQLException ex) {
						this.branches.rethrowUnlessDeleted(name, ex);
					}
				}
			}
			if (i == this.known.size()) {
				return null;
			}
			Long point = this.known.get(i).log().point(hash);
			if (point != null) {
				return new State(this.known.get(i), point);
			}
		}
	}

	@Override
	public void close() throws SQLException {
		for (Connection connection : this.opened) {
			connection.close();
		}
	}

	/**
	 * The state of a commit.
	 *
	 * @param repository the repository that has had it
	 * @param point the number of its last point there
	 */
	record State(Repository repository, long point) {
	}

}
