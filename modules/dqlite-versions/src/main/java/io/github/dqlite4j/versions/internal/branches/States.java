package io.github.dqlite4j.versions.internal.branches;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.merging.Sides;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.AlterationLog;
import io.github.dqlite4j.versions.internal.storage.CommitGraph;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Repository;
import org.jspecify.annotations.Nullable;

/**
 * Finds a branch that has the state of a commit: the one where it was made, one that was
 * created from it, or one that has merged it.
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
	 * Compare two commits. Merges of format 1 have not stored their commits, so the state
	 * of one whose branch was deleted is derived from the merge.
	 */
	Difference difference(String from, String to) throws SQLException {
		return difference(from, to, History.ALL_TABLES);
	}

	/**
	 * Compare two commits. The rows are only complete for some tables.
	 */
	Difference difference(String from, String to, Predicate<String> tables) throws SQLException {
		State before = find(from);
		State after = find(to);
		if (before != null && after != null) {
			return before.to(after, tables);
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
	 * Return the tables of a commit, which are read when they are needed.
	 */
	Sides.Tables tables(String hash) {
		return (table) -> {
			State state = find(hash);
			return (state != null) ? MergedRows.read(state, table) : null;
		};
	}

	/**
	 * Return what has happened to columns on the way from one commit to another.
	 */
	List<Alteration> alterations(String from, String to) throws SQLException {
		return logWith(from).between(from, logWith(to), to);
	}

	boolean isOnMain(String hash) throws SQLException {
		return this.branches.read(Versions.MAIN, (main) -> main.hasState(hash));
	}

	private AlterationLog logWith(String hash) throws SQLException {
		for (Repository repository : this.known) {
			// a picked commit can be known without its parents
			if (repository.hasState(hash)) {
				return repository.alterations();
			}
		}
		return this.known.get(0).alterations();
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
						Database database = new Database(connection);
						database.use(this.known.get(0).database().scratch());
						if (Repository.isInitialized(database)) {
							this.known.add(new Repository(database));
						}
					}
					catch (SQLException ex) {
						this.branches.rethrowUnlessDeleted(name, ex);
					}
				}
			}
			if (i == this.known.size()) {
				return null;
			}
			State state = State.of(this.known.get(i), hash);
			if (state != null) {
				return state;
			}
		}
	}

	@Override
	public void close() throws SQLException {
		for (Connection connection : this.opened) {
			connection.close();
		}
	}

}
