package io.github.dqlite4j.versions.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.jdbc.ConnectionExtension.Databases;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergePreview;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.TableDiff;
import io.github.dqlite4j.versions.TableStatus;
import io.github.dqlite4j.versions.Tag;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.branches.BranchChanges;
import io.github.dqlite4j.versions.internal.branches.BranchList;
import io.github.dqlite4j.versions.internal.branches.Branches;
import io.github.dqlite4j.versions.internal.branches.EarlierTables;
import io.github.dqlite4j.versions.internal.branches.Fingerprint;
import io.github.dqlite4j.versions.internal.branches.Merges;
import io.github.dqlite4j.versions.internal.branches.References;
import io.github.dqlite4j.versions.internal.branches.Review;
import io.github.dqlite4j.versions.internal.branches.WorkingTables;
import io.github.dqlite4j.versions.internal.merging.MergeState;
import io.github.dqlite4j.versions.internal.merging.MigrationCommit;
import io.github.dqlite4j.versions.internal.merging.PendingMerge;
import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.versions.internal.storage.CommitGraph;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.HistoryPruner;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Staging;
import org.jspecify.annotations.Nullable;

/**
 * Default {@link Versions} implementation, for the branch of a connection.
 */
public final class BranchVersions implements Versions {

	private final Connection connection;

	private final Branches branches;

	private volatile String branch;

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

	/**
	 * Follow the connection to another branch.
	 * @param other the name of the branch
	 */
	public void movedTo(String other) {
		this.branch = other;
	}

	/**
	 * Return what compares states.
	 * @throws SQLException if it fails
	 */
	public Review review() throws SQLException {
		return new Review(present(), this.branch, this.branches);
	}

	/**
	 * Return what merges, reverts and picks commits.
	 * @throws SQLException if the connection is read-only
	 */
	public Merges merges() throws SQLException {
		return merges(changes());
	}

	private Merges merges(BranchChanges changes) throws SQLException {
		return new Merges(present(), changes, user());
	}

	/**
	 * Return what creates and deletes branches.
	 * @throws SQLException if the connection is read-only
	 */
	public BranchList branchList() throws SQLException {
		Branches all = changeableBranches();
		return new BranchList(present(), this.branch, all);
	}

	/**
	 * Return what stages, restores and drops the tables with uncommitted changes.
	 */
	public WorkingTables workingTables() {
		return new WorkingTables(this.branches, this::present, this::changes);
	}

	/**
	 * Stage a table for the next commit.
	 */
	public void add(String table) throws SQLException {
		workingTables().add(table);
	}

	/**
	 * Stage tables for the next commit.
	 */
	public void add(Staging staging) throws SQLException {
		present().add(staging);
	}

	/**
	 * Unstage all tables.
	 */
	public void unstage() throws SQLException {
		workingTables().unstageAll();
	}

	/**
	 * Unstage a table.
	 */
	public void unstage(String table) throws SQLException {
		workingTables().unstage(table);
	}

	/**
	 * Restore tables, or return {@code false} if a name is no table's or a branch's.
	 */
	public boolean restore(List<String> tables) throws SQLException {
		return workingTables().restoreIfTables(tables);
	}

	/**
	 * Discard the uncommitted changes of some tables.
	 */
	public void restoreTables(List<String> tables) throws SQLException {
		workingTables().restore(tables);
	}

	/**
	 * Drop tables and views that were never committed, or all if none is named.
	 */
	public void dropNew(Collection<String> names) throws SQLException {
		workingTables().dropNew(names);
	}

	private <T> T apart(Database.Work<T> work) throws SQLException {
		return new Database(this.connection).withoutBeginning(work);
	}

	private void runApart(Action action) throws SQLException {
		apart(() -> {
			action.run();
			return true;
		});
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

	/**
	 * Return the branch as the connection sees it.
	 * @throws SQLException if it fails
	 */
	public Repository present() throws SQLException {
		Database database = new Database(this.connection);
		if (!this.initialized && (this.connection.isReadOnly() || this.branch.equals(MAIN)
				&& !this.connection.getAutoCommit() && database.transaction() != TransactionState.WRITING)) {
			// another connection creates the tables, so that a reader stays one
			this.branches.read(this.branch, (repository) -> repository.log().head());
			this.initialized = true;
		}
		return Repository.open(database);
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

	@Override
	public Optional<Commit> commit(Author author, String message, String fingerprint) throws SQLException {
		BranchChanges changes = changes().expecting(fingerprint);
		Draft draft = Draft.of(author, message);
		return repeatedInAutoCommit(() -> changes.commit(present(), draft));
	}

	/**
	 * Make a commit.
	 * @param staging the tables to commit
	 * @param draft the draft of the commit
	 * @return the commit, or an empty {@code Optional} if there is nothing to commit
	 * @throws SQLException if it fails
	 */
	public Optional<Commit> commit(Staging staging, Draft draft) throws SQLException {
		return repeatedInAutoCommit(() -> present().commit(staging, draft));
	}

	/**
	 * Commit what Flyway or Liquibase has done since the last commit, if anything.
	 * @param author the author
	 * @param message the commit message
	 * @throws SQLException if it fails
	 */
	public void commitMigrations(Author author, String message) throws SQLException {
		repeatedInAutoCommit(() -> new MigrationCommit(present()).make(Draft.of(author, message)));
	}

	private <T> T repeatedInAutoCommit(Database.Work<T> work) throws SQLException {
		return this.connection.getAutoCommit() ? BranchChanges.repeat(work) : work.run();
	}

	/**
	 * Return the pending merge, revert or cherry-pick, or {@code null} if there is none.
	 * @throws SQLException if it fails
	 */
	public @Nullable PendingMerge pendingMerge() throws SQLException {
		return new MergeState(present().database()).pending();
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
		return present().hasState(hash) ? this.branch : new EarlierTables(this.branches, present()).branchWith(hash);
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
		return new EarlierTables(this.branches, present()).columns(table);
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
		return review().compare(from, to).rows();
	}

	@Override
	public List<RowChange> diff(String range) throws SQLException {
		return review().compare(range).rows();
	}

	@Override
	public List<TableDiff> diffSummary(String from, String to) throws SQLException {
		return review().compare(from, to).tables();
	}

	@Override
	public List<TableDiff> diffSummary(String range) throws SQLException {
		return review().compare(range).tables();
	}

	@Override
	public List<Commit> log(String range) throws SQLException {
		return review().log(List.of(range));
	}

	@Override
	public void reset(String ref) throws SQLException {
		runApart(() -> changes().reset(targetOfReset(ref), false));
	}

	@Override
	public void reset(String ref, String fingerprint) throws SQLException {
		runApart(() -> changes().expecting(fingerprint).reset(targetOfReset(ref), false));
	}

	/**
	 * Return the hash of a commit, or {@code null} for the last one. Which that is must
	 * be read under the lock, or a commit that comes first would be undone.
	 */
	private @Nullable String targetOfReset(String ref) throws SQLException {
		return new References(present(), this.branch, this.branches).isHead(ref) ? null : resolve(ref).hash();
	}

	@Override
	public String fingerprint() throws SQLException {
		return new Fingerprint(this.branches, this.branch).read();
	}

	@Override
	public void resetForced(String ref) throws SQLException {
		runApart(() -> changes().reset(targetOfReset(ref), true));
	}

	@Override
	public void resetSoft(String ref) throws SQLException {
		runApart(() -> changes().resetSoft(resolve(ref).hash()));
	}

	@Override
	public Commit revert(Author author, String ref) throws SQLException {
		return revert(author, ref, null);
	}

	@Override
	public Commit revert(Author author, String ref, @Nullable ConflictResolver resolver) throws SQLException {
		return apply(Operation.REVERT, author, ref, resolver, MergeOptions.DEFAULT);
	}

	@Override
	public Commit revert(Author author, String ref, @Nullable ConflictResolver resolver, String fingerprint)
			throws SQLException {
		return apart(() -> merges(changes().expecting(fingerprint)).apply(Operation.REVERT, List.of(ref), author,
				resolver, false, MergeOptions.DEFAULT))
			.head();
	}

	@Override
	public Commit revertForced(Author author, String ref, @Nullable ConflictResolver resolver) throws SQLException {
		return apply(Operation.REVERT, author, ref, resolver, MergeOptions.DEFAULT.asForced());
	}

	@Override
	public Commit cherryPick(Author author, String ref) throws SQLException {
		return cherryPick(author, ref, null);
	}

	@Override
	public Commit cherryPick(@Nullable Author author, String ref, @Nullable ConflictResolver resolver)
			throws SQLException {
		return apply(Operation.CHERRY_PICK, author, ref, resolver, MergeOptions.DEFAULT);
	}

	@Override
	public Commit cherryPickForced(@Nullable Author author, String ref, @Nullable ConflictResolver resolver)
			throws SQLException {
		return apply(Operation.CHERRY_PICK, author, ref, resolver, MergeOptions.DEFAULT.asForced());
	}

	private Commit apply(Operation operation, @Nullable Author author, String ref, @Nullable ConflictResolver resolver,
			MergeOptions options) throws SQLException {
		return apart(() -> merges().apply(operation, List.of(ref), author, resolver, false, options)).head();
	}

	@Override
	public void forget(Instant before) throws SQLException {
		Repository present = present();
		Commit oldest = present.log().find(before);
		if (oldest == null) {
			return;
		}
		new HistoryPruner(present).deleteBefore(() -> {
			Set<String> needed = new HashSet<>(Set.of(oldest.hash()));
			this.branches.tags().forEach((tag) -> needed.add(tag.hash()));
			CommitGraph graph = this.branches.graph();
			for (Branch other : branches()) {
				needed.addAll(graph.allBases(Set.of(present.log().head().hash()), other.head().hash()));
			}
			return needed;
		});
	}

	@Override
	public MergeResult merge(String other, MergeOptions options) throws SQLException {
		return apart(() -> merges().merge(other, options, false));
	}

	@Override
	public MergeResult merge(String other, MergeOptions options, String fingerprint) throws SQLException {
		return apart(() -> merges(changes().expecting(fingerprint)).merge(other, options, false));
	}

	@Override
	public MergePreview previewMerge(String ref) throws SQLException {
		return apart(() -> new Merges(present(), new BranchChanges(this.branches, this.branch), user()).preview(ref));
	}

	@Override
	public Commit continueMerge(Author author) throws SQLException {
		return apart(() -> merges().proceed(null, author));
	}

	@Override
	public void abortMerge() throws SQLException {
		runApart(() -> merges().abort());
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

	@Override
	public void createBranch(String name, String ref) throws SQLException {
		runApart(() -> branchList().create(Map.of(name, ref)));
	}

	@Override
	public void deleteBranch(String name) throws SQLException {
		runApart(() -> branchList().delete(List.of(name), true));
	}

	@Override
	public void deleteBranch(String name, String fingerprint) throws SQLException {
		Objects.requireNonNull(fingerprint, "The fingerprint is null");
		runApart(() -> branchList().deleteUnchanged(name, fingerprint));
	}

	/**
	 * Rename a branch.
	 * @param name the current name
	 * @param other the new name
	 * @throws SQLException if it fails
	 */
	public void renameBranch(String name, String other) throws SQLException {
		changeableBranches().rename(name, other);
		if (name.equals(this.branch)) {
			movedTo(other);
		}
	}

	@Override
	public List<Tag> tags() throws SQLException {
		return this.branches.tags();
	}

	@Override
	public Tag tag(Author author, String name, String ref, String message) throws SQLException {
		Branches branches = changeableBranches();
		Tag tag = new Tag(name, branchList().committed(ref), author, Instant.now(), message);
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

	/**
	 * An operation without a result.
	 */
	@FunctionalInterface
	private interface Action {

		void run() throws SQLException;

	}

}
