package io.github.dqlite4j.versions.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.jdbc.ConnectionExtension.Databases;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.TableStatus;
import io.github.dqlite4j.versions.Tag;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.branches.BranchChanges;
import io.github.dqlite4j.versions.internal.branches.Branches;
import io.github.dqlite4j.versions.internal.branches.EarlierTables;
import io.github.dqlite4j.versions.internal.branches.References;
import io.github.dqlite4j.versions.internal.merging.StoredConflicts;
import io.github.dqlite4j.versions.internal.storage.CommitGraph;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Staging;

/**
 * Default {@link Versions} implementation, for the branch of a connection.
 */
public final class BranchVersions implements Versions {

	private final Connection connection;

	private final Branches branches;

	private final String branch;

	private final Connector connector;

	private boolean initialized;

	/**
	 * Create an instance.
	 * @param connection a connection to the branch
	 * @param databases opens further connections of the driver
	 * @param database the name of the database of the main branch
	 * @param branch the name of the branch
	 * @param connector opens further connections that support versions
	 */
	public BranchVersions(Connection connection, Databases databases, String database, String branch,
			Connector connector) {
		this.connection = connection;
		this.branches = new Branches(databases, database);
		this.branch = branch;
		this.connector = connector;
	}

	@Override
	public Connection connect(@Nullable String branch, @Nullable String at) throws SQLException {
		return this.connector.connect(new DataVersion(branch, at));
	}

	@Override
	public String branch() {
		return this.branch;
	}

	private BranchChanges changes() throws SQLException {
		return new BranchChanges(changeableBranches(), this.branch);
	}

	/**
	 * Return all branches for a change, which runs on other connections.
	 */
	private Branches changeableBranches() throws SQLException {
		if (this.connection.isReadOnly()) {
			throw new SQLException("The connection is read-only, so it can't change branches, tags or commits",
					"25006");
		}
		return this.branches;
	}

	@Override
	public Commit resolve(String ref) throws SQLException {
		return new References(present(), this.branch, this.branches).resolve(ref);
	}

	private Repository present() throws SQLException {
		if (this.connection.isReadOnly() && !this.initialized) {
			// another connection creates the tables before a transaction begins here
			this.branches.read(this.branch, (repository) -> repository.log().head());
			this.initialized = true;
		}
		return Repository.open(new Database(this.connection));
	}

	/**
	 * Create the tables and views for versions if they do not exist.
	 * @throws SQLException if it fails
	 */
	public void prepare() throws SQLException {
		Repository present = present();
		if (!this.connection.isReadOnly()) {
			present.discardBrokenHistory();
		}
	}

	@Override
	public Optional<Commit> commit(Author author, String message) throws SQLException {
		return commit(Staging.ALL, Draft.of(author, message));
	}

	/**
	 * Make a commit.
	 * @param staging the tables to commit
	 * @param draft the draft of the commit
	 * @return the commit, or an empty {@code Optional} if there is nothing to commit
	 * @throws SQLException if it fails
	 */
	public Optional<Commit> commit(Staging staging, Draft draft) throws SQLException {
		return this.connection.getAutoCommit() ? BranchChanges.repeat(() -> present().commit(staging, draft))
				: present().commit(staging, draft);
	}

	/**
	 * Stage a table for the next commit.
	 * @param table the name of the table
	 * @throws SQLException if it fails
	 */
	public void add(String table) throws SQLException {
		present().add(table);
	}

	/**
	 * Stage tables for the next commit.
	 * @param staging the tables
	 * @throws SQLException if it fails
	 */
	public void add(Staging staging) throws SQLException {
		present().add(staging);
	}

	/**
	 * Stage tables for the next commit.
	 * @param staging the tables
	 * @throws SQLException if it fails
	 * @deprecated use {@code dolt_add}
	 */
	@Deprecated
	public void add(io.github.dqlite4j.versions.history.Staging staging) throws SQLException {
		add(staging.current());
	}

	/**
	 * Make a commit.
	 * @param staging the tables to commit
	 * @param draft the draft of the commit
	 * @return the commit, or an empty {@code Optional} if there is nothing to commit
	 * @throws SQLException if it fails
	 * @deprecated use {@code dolt_commit}
	 */
	@Deprecated
	public Optional<Commit> commit(io.github.dqlite4j.versions.history.Staging staging,
			io.github.dqlite4j.versions.history.Draft draft) throws SQLException {
		return commit(staging.current(), draft.current());
	}

	/**
	 * Unstage all tables.
	 * @throws SQLException if it fails
	 */
	public void unstage() throws SQLException {
		present().unstage();
	}

	/**
	 * Unstage a table.
	 * @param table the name of the table
	 * @throws SQLException if it fails
	 */
	public void unstage(String table) throws SQLException {
		if (present().unstage(table) == 0) {
			throw new SQLException(
					"Table '" + table + "' is not staged. To reset all tables to a commit, use the option --hard",
					"55000");
		}
	}

	/**
	 * Discard the uncommitted changes of some tables, unless a branch has the name of the
	 * first one.
	 * @param tables the names of the tables
	 * @return {@code false} if these are not tables of the last commit, or there is such
	 * a branch
	 * @throws SQLException if it fails
	 */
	public boolean restore(List<String> tables) throws SQLException {
		if (this.branches.names().contains(tables.get(0))) {
			return false;
		}
		for (String table : tables) {
			if (!present().database()
				.exists("SELECT 1 FROM vc_schema WHERE gone IS NULL AND tbl_name = ? COLLATE NOCASE", table)) {
				return false;
			}
		}
		changes().restore(tables);
		return true;
	}

	/**
	 * Drop tables and views that were never committed.
	 * @param names their names, or an empty collection for all
	 * @throws SQLException if it fails
	 */
	public void dropNew(Collection<String> names) throws SQLException {
		Repository present = present();
		present.database().atomically(() -> {
			present.dropNew(names);
			return true;
		});
	}

	/**
	 * Return the branch whose merge has stored conflicts.
	 * @return the name of the branch, or {@code null} if there are no conflicts
	 * @throws SQLException if it fails
	 */
	public @Nullable String conflictingBranch() throws SQLException {
		return new StoredConflicts(present().database()).branch();
	}

	@Override
	public List<TableStatus> status() throws SQLException {
		return present().status();
	}

	@Override
	public List<Commit> log() throws SQLException {
		return present().log().commits();
	}

	/**
	 * Return a branch that has had the state of a commit.
	 * @param hash the hash of the commit
	 * @return the name of this branch, or of another one
	 * @throws SQLException if no branch has the state
	 */
	public String branchWith(String hash) throws SQLException {
		return (present().log().point(hash) != null) ? this.branch
				: this.branches.readAll((repository) -> repository.log().point(hash) != null)
					.entrySet()
					.stream()
					.filter(Map.Entry::getValue)
					.map(Map.Entry::getKey)
					.findFirst()
					.orElseThrow(() -> CommitLog.noState(hash));
	}

	/**
	 * Return queries for all tables and views as they were at a commit. Columns that were
	 * added or renamed since are included, so that the current application can read them.
	 * @param hash the hash of the commit
	 * @param ref the reference of the user to it
	 * @return the queries by name, ignoring case
	 * @throws SQLException if this branch does not have the state
	 */
	public Map<String, String> past(String hash, String ref) throws SQLException {
		return new EarlierTables(this.branches, present()).queries(hash, ref);
	}

	/**
	 * Return a query for the rows of a table at a commit. If only another branch has
	 * them, the query contains the rows.
	 * @param table the name of the table
	 * @param ref a reference to the commit
	 * @return the query
	 * @throws SQLException if there was no such table, or the state is not available
	 */
	public String rowsAt(String table, String ref) throws SQLException {
		return new EarlierTables(this.branches, present()).rows(table, resolve(ref).hash(), ref);
	}

	/**
	 * Return the columns of a table, which may have been dropped or be on another branch.
	 * @param table the name of the table
	 * @return the columns
	 * @throws SQLException if no branch has had the table
	 */
	public List<String> columns(String table) throws SQLException {
		List<String> columns = present().history().lastColumns(table);
		return !columns.isEmpty() ? columns
				: this.branches.readAll((repository) -> repository.history().lastColumns(table))
					.values()
					.stream()
					.filter((others) -> !others.isEmpty())
					.findFirst()
					.orElseThrow(() -> new SQLException("There is no table '" + table + "' with versions", "55000"));
	}

	/**
	 * Connect to a branch without support for versions.
	 * @param databases opens the connection
	 * @param database the name of the database of the main branch
	 * @param branch the name of the branch
	 * @return a new connection
	 * @throws SQLException if there is no such branch
	 */
	public static Connection connect(Databases databases, String database, String branch) throws SQLException {
		return new Branches(databases, database).connect(branch);
	}

	@Override
	public List<RowChange> diff(String from, String to) throws SQLException {
		List<RowChange> changes = new ArrayList<>();
		Repository present = present();
		if (to.equals("WORKING")) {
			if (!resolve(from).equals(present.log().head())) {
				throw new SQLException("WORKING can only be compared with HEAD: commit first", "55000");
			}
			present.uncommitted().forEach((rows) -> changes.addAll(rows.rows().values()));
			return changes;
		}
		new BranchChanges(this.branches, this.branch).difference(present, resolve(from).hash(), resolve(to).hash())
			.rows()
			.forEach((table, rows) -> changes.addAll(rows.rows().values()));
		return changes;
	}

	@Override
	public void reset(String ref) throws SQLException {
		changes().reset(resolve(ref).hash());
	}

	@Override
	public Commit revert(Author author, String ref) throws SQLException {
		Commit commit = resolve(ref);
		return changes().apply(Draft.of(author, "Revert \"" + commit.message() + "\""), commit, parent(commit));
	}

	@Override
	public Commit cherryPick(Author author, String ref) throws SQLException {
		Commit commit = resolve(ref);
		return changes().apply(Draft.of(author, commit.message()), parent(commit), commit);
	}

	private Commit parent(Commit commit) throws SQLException {
		if (commit.parents().isEmpty()) {
			throw new SQLException("The commit " + commit.hash() + " is the first one and has no changes", "55000");
		}
		return resolve(commit.parents().get(0));
	}

	@Override
	public void forget(Instant before) throws SQLException {
		Repository present = present();
		Commit oldest = present.log().find(before);
		if (oldest == null) {
			return;
		}
		Set<String> needed = new HashSet<>(Set.of(oldest.hash()));
		this.branches.tags().forEach((tag) -> needed.add(tag.hash()));
		CommitGraph graph = this.branches.graph();
		for (Branch other : branches()) {
			needed.addAll(graph.allBases(Set.of(present.log().head().hash()), other.head().hash()));
		}
		present.database().atomically(() -> {
			present.deleteBefore(needed);
			return true;
		});
	}

	@Override
	public MergeResult merge(String other, MergeOptions options) throws SQLException {
		return changes().merge(other, options, draft(other, options));
	}

	private Draft draft(String other, MergeOptions options) throws SQLException {
		return Draft.of((options.author() != null) ? options.author() : user(),
				(options.message() != null) ? options.message() : "Merge branch '" + other + "' into " + this.branch);
	}

	/**
	 * Merge another branch. If there are conflicts, store them in tables, where they can
	 * be resolved.
	 * @param other the other branch
	 * @param options the options
	 * @return the result
	 * @throws MergeConflictException if there are conflicts
	 * @throws SQLException if it fails for another reason
	 */
	public MergeResult mergeOrKeepConflicts(String other, MergeOptions options) throws SQLException {
		try {
			return merge(other, options);
		}
		catch (MergeConflictException ex) {
			changes().change((repository) -> {
				new StoredConflicts(repository.database()).keep(other, ex.conflicts());
				return true;
			});
			throw ex;
		}
	}

	/**
	 * Resolve the stored conflicts of some tables. When all conflicts are resolved,
	 * merge.
	 * @param tables the tables, or an empty collection for all
	 * @param theirs whether to use the rows of the other branch instead of the columns
	 * {@code our_…}
	 * @param options the options for the merge
	 * @throws MergeConflictException if there are new conflicts
	 * @throws SQLException if it fails for another reason
	 */
	public void resolveConflicts(Collection<String> tables, boolean theirs, MergeOptions options) throws SQLException {
		String other = conflictingBranch();
		if (other == null) {
			throw new SQLException("There are no conflicts to resolve: call dolt_merge", "55000");
		}
		try {
			changes().resolve(tables, theirs, options, draft(other, options));
		}
		catch (MergeConflictException ex) {
			// a branch has changed in the meantime, so store the current conflicts
			mergeOrKeepConflicts(other, options);
		}
	}

	/**
	 * Discard the stored conflicts.
	 * @throws SQLException if it fails
	 */
	public void discardConflicts() throws SQLException {
		changes().change((repository) -> {
			new StoredConflicts(repository.database()).clear(null);
			return true;
		});
	}

	/**
	 * Return the merge base of two commits.
	 * @param one a reference to the first commit
	 * @param other a reference to the second commit
	 * @return the hash of the merge base
	 * @throws SQLException if there is none
	 */
	public String mergeBase(String one, String other) throws SQLException {
		return this.branches.graph()
			.bases(resolve(one).hash(), resolve(other).hash())
			.stream()
			.findFirst()
			.orElseThrow(() -> new SQLException(one + " and " + other + " have no common commit", "55000"));
	}

	/**
	 * Return the user of the connection, which is the default author.
	 * @return the property {@code ClientUser} of the connection, or {@code dqlite}
	 * @throws SQLException if it fails
	 */
	public Author user() throws SQLException {
		String name = this.connection.getClientInfo("ClientUser");
		return Author.parse((name != null) ? name : "dqlite");
	}

	@Override
	public List<Branch> branches() throws SQLException {
		return this.branches.readAll((repository) -> repository.log().head())
			.entrySet()
			.stream()
			.map((branch) -> new Branch(branch.getKey(), branch.getValue()))
			.toList();
	}

	/**
	 * Return the hash of a commit that is not part of an open transaction.
	 */
	private String committed(String ref) throws SQLException {
		String hash = resolve(ref).hash();
		if (!this.connection.getAutoCommit() && present().log().find(hash) != null
				&& this.branches.read(this.branch, (repository) -> repository.log().find(hash)) == null) {
			throw new SQLException("The commit " + hash + " is part of the open transaction: commit it first", "25001");
		}
		return hash;
	}

	@Override
	public void createBranch(String name, String ref) throws SQLException {
		changeableBranches().create(name, committed(ref));
	}

	@Override
	public void deleteBranch(String name) throws SQLException {
		if (name.equals(MAIN) || name.equals(this.branch)) {
			throw new SQLException("The branch '" + name + "' can't be deleted: it is "
					+ (name.equals(MAIN) ? "the main branch" : "the branch of this connection"), "55000");
		}
		changeableBranches().withSharedRegistry((branches) -> {
			branches.delete(name);
			return true;
		});
	}

	/**
	 * Check that all changes on a branch are merged into this one.
	 * @param name the name of the branch
	 * @throws SQLException if there are uncommitted or unmerged changes
	 */
	public void requireMerged(String name) throws SQLException {
		this.branches.read(name, (other) -> {
			if (!other.status().isEmpty() || !present().log().contains(other.log().head())) {
				throw new SQLException(
						"The branch '" + name + "' has changes that are not committed or not merged into '"
								+ this.branch + "': commit and merge them, or delete it with the option -D",
						"55000");
			}
			for (Tag tag : tags()) {
				if (other.log().point(tag.hash()) != null && present().log().point(tag.hash()) == null) {
					throw new SQLException("The branch '" + name + "' contains the state of the tag '" + tag.name()
							+ "': keep it, or delete it with the option -D", "55000");
				}
			}
			return true;
		});
	}

	/**
	 * Rename a branch.
	 * @param name the current name
	 * @param other the new name
	 * @throws SQLException if it fails
	 */
	public void renameBranch(String name, String other) throws SQLException {
		changeableBranches().rename(name, other);
	}

	@Override
	public List<Tag> tags() throws SQLException {
		return this.branches.tags();
	}

	@Override
	public Tag tag(Author author, String name, String ref, String message) throws SQLException {
		Branches branches = changeableBranches();
		Tag tag = new Tag(name, committed(ref), author, Instant.now(), message);
		branches.add(tag);
		return tag;
	}

	@Override
	public void deleteTag(String name) throws SQLException {
		changeableBranches().deleteTag(name);
	}

	/**
	 * Opens connections that support versions.
	 */
	@FunctionalInterface
	public interface Connector {

		/**
		 * Connect to a version of the data.
		 * @param version the version
		 * @return a new connection
		 * @throws SQLException if there is no such version
		 */
		Connection connect(DataVersion version) throws SQLException;

	}

}
