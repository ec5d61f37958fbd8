package io.github.dqlite4j.versions.internal.branches;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.ConnectionExtension.Databases;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Tag;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.merging.MergeState;
import io.github.dqlite4j.versions.internal.storage.Capacity;
import io.github.dqlite4j.versions.internal.storage.CommitGraph;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Database.SqlFunction;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Unversioning;
import io.github.dqlite4j.versions.internal.storage.VirtualTables;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The branches and tags of a database. Each branch except the main one has a separate
 * database, and therefore its own write lock. The registry, another database, lists the
 * branches and tags, so that a branch can be created during writes to others.
 */
public final class Branches {

	private static final List<String> TABLES = List.of("""
			CREATE TABLE IF NOT EXISTS branch (number INTEGER PRIMARY KEY, name TEXT UNIQUE, ready INTEGER NOT NULL,
				since TIMESTAMP(9) NOT NULL)""", """
			CREATE TABLE IF NOT EXISTS tag (name TEXT PRIMARY KEY, hash TEXT NOT NULL, tagger TEXT NOT NULL,
				email TEXT NOT NULL, date TIMESTAMP(9) NOT NULL, message TEXT NOT NULL) WITHOUT ROWID""",
			"CREATE TABLE IF NOT EXISTS generated_id (name TEXT PRIMARY KEY, start INTEGER NOT NULL) WITHOUT ROWID",
			// the databases of deleted branches that still take memory
			"CREATE TABLE IF NOT EXISTS occupied (number INTEGER PRIMARY KEY)");

	private static final Pattern NAME = Pattern.compile("(?!(HEAD|WORKING)$| )[^~^:?*\\[\\\\\\x00]+(?<! )");

	private static final Logger logger = LoggerFactory.getLogger(Branches.class);

	private final Databases databases;

	private final String main;

	/**
	 * The open registry, if several operations share it.
	 */
	private final @Nullable Database registry;

	/**
	 * Create an instance.
	 * @param databases opens connections
	 * @param main the name of the database of the main branch
	 */
	public Branches(Databases databases, String main) {
		this(databases, main, null);
	}

	private Branches(Databases databases, String main, @Nullable Database registry) {
		this.databases = databases;
		this.main = main;
		this.registry = registry;
	}

	/**
	 * Run several operations that share one connection to the registry.
	 */
	public <T extends @Nullable Object> T withSharedRegistry(SqlFunction<Branches, T> steps) throws SQLException {
		return withRegistry((opened) -> steps.apply(new Branches(this.databases, this.main, opened)),
				(missing) -> steps.apply(this));
	}

	/**
	 * Return the names of all branches, the main one first.
	 */
	public List<String> names() throws SQLException {
		List<String> names = new ArrayList<>(List.of(Versions.MAIN));
		names.addAll(withRegistry((registry) -> registry.strings("SELECT name FROM branch WHERE ready ORDER BY name"),
				(missing) -> List.<String>of()));
		return names;
	}

	/**
	 * Connect to a branch.
	 * @throws SQLException if there is no such branch
	 */
	public Connection connect(String branch) throws SQLException {
		return connect(branch, this.databases::open);
	}

	/**
	 * Connect to a branch for a change that must not overtake a transaction of this
	 * thread.
	 */
	Connection connectAlone(String branch) throws SQLException {
		return connect(branch, this.databases::openAlone);
	}

	/**
	 * Open a connection that never reaches another branch. A database is not reused while
	 * it has a session, so each session is checked once it is open.
	 */
	private Connection connect(String branch, SqlFunction<String, Connection> open) throws SQLException {
		if (branch.equals(Versions.MAIN)) {
			return open.apply(this.main);
		}
		return withRegistry((registry) -> {
			List<Place> places = registry.query((row) -> new Place(row.getInt(1), row.getString(2)),
					"SELECT number, CAST(since AS TEXT) FROM branch WHERE name = ? AND ready", branch);
			if (places.isEmpty()) {
				throw noBranch(branch);
			}
			Place place = places.get(0);
			Connection connection = open.apply(database(place.number()));
			try {
				if (!place.isTaken(registry)) {
					throw noBranch(branch);
				}
				connection.unwrap(HookableConnection.class).checkNewSessions(() -> requireSame(branch, place));
				return connection;
			}
			catch (SQLException ex) {
				connection.close();
				throw ex;
			}
		}, (missing) -> {
			throw noBranch(branch);
		});
	}

	private void requireSame(String branch, Place place) throws SQLException {
		if (!new Branches(this.databases, this.main).withRegistry(place::isTaken)) {
			throw new SQLNonTransientConnectionException(
					"The branch '" + branch
							+ "' of this connection was deleted. Nothing was executed: open another connection",
					SqlState.SQLSERVER_REJECTED_ESTABLISHMENT_OF_SQLCONNECTION);
		}
	}

	private String database(String branch) throws SQLException {
		return branch.equals(Versions.MAIN) ? this.main : database(number(branch));
	}

	private int number(String branch) throws SQLException {
		List<Integer> numbers = withRegistry((registry) -> registry.query((row) -> row.getInt(1),
				"SELECT number FROM branch WHERE name = ? AND ready", branch));
		if (numbers.isEmpty()) {
			throw noBranch(branch);
		}
		return numbers.get(0);
	}

	private SQLException noBranch(String name) throws SQLException {
		return new SQLException("There is no branch '" + name + "': the branches are " + names(),
				SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
	}

	/**
	 * Return the versions of a branch for a change. Only the main one can lack them,
	 * because the others are copies.
	 */
	static Repository repository(String branch, Connection connection) throws SQLException {
		Database database = new Database(connection);
		return (branch.equals(Versions.MAIN) || Repository.isInitialized(database)) ? Repository.open(database)
				: new Repository(database);
	}

	/**
	 * Read from a branch, in one transaction.
	 */
	public <T extends @Nullable Object> T read(String branch, SqlFunction<Repository, T> use) throws SQLException {
		try (Connection connection = connect(branch)) {
			Database database = new Database(connection);
			if (!Repository.isInitialized(database) && branch.equals(Versions.MAIN)) {
				Repository.open(database);
			}
			Repository repository = new Repository(database);
			connection.setAutoCommit(false);
			// one snapshot and no lock, whatever the transactionMode of the URL is
			repository.database().run("BEGIN DEFERRED");
			return use.apply(repository);
		}
	}

	/**
	 * Read from all branches, except for those that are deleted in the meantime.
	 * @return the results by branch, that of the main one first
	 */
	public <T extends @Nullable Object> Map<String, T> readAll(SqlFunction<Repository, T> use) throws SQLException {
		return withSharedRegistry((branches) -> {
			Map<String, T> results = new LinkedHashMap<>();
			for (String name : branches.names()) {
				try {
					results.put(name, branches.read(name, use));
				}
				catch (SQLException ex) {
					branches.rethrowUnlessDeleted(name, ex);
				}
			}
			return results;
		});
	}

	/**
	 * Throw the failure of reading a branch, unless the branch no longer exists. If the
	 * failure has also ended the transaction of the registry, it is still the one that
	 * tells the caller whether to repeat.
	 */
	void rethrowUnlessDeleted(String name, SQLException failure) throws SQLException {
		try {
			if (!names().contains(name)) {
				return;
			}
		}
		catch (SQLException ex) {
			failure.addSuppressed(ex);
		}
		throw failure;
	}

	/**
	 * Return the commits of all branches.
	 */
	public CommitGraph graph() throws SQLException {
		return readAll((repository) -> repository.log().graph()).values()
			.stream()
			.reduce(CommitGraph::with)
			.orElseThrow();
	}

	/**
	 * Reserve a range of generated IDs for a branch.
	 * @param table the name of the table
	 * @param highest the highest ID in any branch
	 * @param size the size of the range
	 * @return the ID before the range
	 */
	long reserveIds(String table, long highest, long size) throws SQLException {
		return withRegistry((registry) -> Objects.requireNonNull(registry.value(Long.class, """
				INSERT INTO generated_id VALUES (?1, ?2 + ?3)
				ON CONFLICT DO UPDATE SET start = max(start, ?2) + ?3 RETURNING start""", table, highest, size)));
	}

	private String database(int number) {
		return storage().name(number);
	}

	private BranchDatabases storage() {
		return new BranchDatabases(this.databases, this.main);
	}

	/**
	 * Create a branch. The registry stays locked until the copy is complete, so that an
	 * interrupted copy leaves no branch, and each branch sees the IDs of the previous
	 * ones.
	 * @param name the name
	 * @param hash the hash of the commit to start from
	 * @param current the branch that is most likely to have it
	 */
	public void create(String name, String hash, String current) throws SQLException {
		Instant now = Instant.now();
		BranchChanges.repeat(() -> withRegistry((registry) -> registry.atomically(
				() -> new Branches(this.databases, this.main, registry).create(name, hash, current, now, registry))));
	}

	private boolean create(String name, String hash, String current, Instant now, Database registry)
			throws SQLException {
		if (registry.exists("SELECT 1 FROM branch WHERE name = ? AND since = ?", name, now)) {
			// only the response to COMMIT was lost
			return true;
		}
		requireUnused(name);
		String source = findSource(name, hash, current);
		int number = storage().copy(database(source), registry);
		try (Connection connection = this.databases.open(database(number))) {
			Database copy = new Database(connection);
			new MergeState(copy).clear();
			Repository repository = Repository.open(copy);
			VirtualTables virtual = new VirtualTables(copy);
			if (source.equals(Versions.MAIN)) {
				virtual.rememberStart();
			}
			repository.startFrom(hash, () -> virtual.following(() -> {
				MergedHistory.reset(repository, hash);
				return true;
			}));
			copy.run("DELETE FROM vc_id_range");
			if (copy.exists("SELECT 1 FROM sqlite_schema WHERE name = ?", EventTable.NAME)) {
				copy.run("DROP TABLE " + EventTable.NAME);
			}
			GeneratedIds.separate(this, name, copy, Map.of());
		}
		registry.update("INSERT OR REPLACE INTO branch VALUES (?, ?, 1, ?)", number, name, now);
		return true;
	}

	/**
	 * Reject names that could not be used as a reference, as in Git.
	 */
	private void requireValid(String name) throws SQLException {
		if (!NAME.matcher(name).matches() || References.isHash(name)
				&& readAll((repository) -> repository.log().find(name) != null).containsValue(true)) {
			throw new SQLException(
					"The name '" + name + "' is invalid: it must not be empty, HEAD, WORKING or the "
							+ "hash of a commit, begin or end with a space, or contain any of ~ ^ : ? * [ \\",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	private void requireUnused(String name) throws SQLException {
		requireValid(name);
		if (names().contains(name)) {
			throw new SQLException("The branch '" + name + "' already exists: delete it or choose another name",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		if (withRegistry((registry) -> registry.exists("SELECT 1 FROM tag WHERE name = ?", name))) {
			warnOfSharedName(name);
		}
	}

	private static void warnOfSharedName(String name) {
		logger.warn("A branch and a tag have the name '{}'. As a reference it means the branch, until that is deleted. "
				+ "The hash of the tag is in dolt_tags", name);
	}

	/**
	 * Return a branch that has the state of a commit. The others are only read if the
	 * likely ones lack it, or if copies of these would fill half of the space.
	 * @throws SQLException if there is none, or no space for its copy
	 */
	private String findSource(String copy, String hash, String current) throws SQLException {
		SqlFunction<Repository, Source> describe = (repository) -> new Source(repository.hasState(hash),
				repository.database().size(), Capacity.of(repository.database()));
		Source first = read(Versions.MAIN, describe);
		String likely = first.hasState() ? Versions.MAIN : current;
		Source source = likely.equals(Versions.MAIN) ? first : read(likely, describe);
		long estimate = Math.max(first.size(), source.size()) * (names().size() + 1);
		if (source.hasState() && estimate <= first.capacity().limit() / 2) {
			return likely;
		}
		Map<String, Source> sources = readAll(describe);
		for (Map.Entry<String, Source> branch : sources.entrySet()) {
			if (branch.getValue().hasState()) {
				first.capacity()
					.require("The branch '" + copy + "'", branch.getValue().size(),
							sources.values().stream().mapToLong(Source::size).sum());
				return branch.getKey();
			}
		}
		throw CommitLog.noState(hash);
	}

	/**
	 * Delete a branch, and free the memory of its database.
	 * @param fingerprint the {@link Fingerprint} that it must have, or {@code null}
	 */
	public void delete(String name, @Nullable String fingerprint) throws SQLException {
		Instant now = Instant.now();
		int number = number(name);
		MergedHistory.keepBeforeDeleting(this, name);
		BranchChanges.repeat(() -> {
			try (Connection connection = this.databases.openAlone(database(number))) {
				Database database = new Database(connection);
				database.run("PRAGMA foreign_keys=OFF");
				database.atomically(() -> {
					// an attempt whose response was lost may have removed the name
					if (fingerprint != null && names().contains(name)) {
						new Fingerprint(this, name).require(new Repository(database), fingerprint);
					}
					if (withRegistry((registry) -> registry.update("""
							UPDATE branch SET ready = 0, name = NULL, since = ?1
							WHERE number = ?2 AND (name = ?3 OR since = ?1)""", now, number, name)) == 0) {
						throw noBranch(name);
					}
					withRegistry((registry) -> registry.update("INSERT OR IGNORE INTO occupied VALUES (?)", number));
					database.define(database.query(
							(row) -> "DROP " + row.getString(1) + " IF EXISTS " + Database.quote(row.getString(2)),
							"SELECT type, name FROM sqlite_schema WHERE type IN ('view', 'table') "
									+ "AND name NOT GLOB 'sqlite_*' ORDER BY type DESC"));
					return true;
				});
				return true;
			}
		});
		try {
			withRegistry((registry) -> registry.atomically(() -> free(number, registry)));
		}
		catch (SQLException ex) {
			logger.warn("The branch '{}' is deleted, but keeps its memory until another one is created or deleted: {}",
					name, ex.getMessage());
		}
	}

	private boolean free(int number, Database registry) throws SQLException {
		if (!storage().empty(number, registry)) {
			try (Connection connection = this.databases.openAlone(database(number))) {
				new Database(connection).run("VACUUM");
			}
		}
		return true;
	}

	/**
	 * Let a table leave the versions of all branches. Each keeps its rows.
	 */
	public void unversion(String table) throws SQLException {
		Map<String, Boolean> versioned = readAll((repository) -> new Unversioning(repository).isNeeded(table));
		if (!versioned.containsValue(true)) {
			throw new SQLException("There is no table '" + table + "' with versions",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		for (String branch : versioned.keySet()) {
			try {
				new BranchChanges(this, branch).change((repository) -> new Unversioning(repository).run(table));
			}
			catch (SQLException ex) {
				throw new SQLException("Table '" + table + "' may have left the versions of some branches, but not of '"
						+ branch + "'. Call dolt_rm again before you merge: " + ex.getMessage(), ex.getSQLState(), ex);
			}
		}
	}

	/**
	 * Return the ID before the range that was reserved last for a table, or {@code 0}.
	 */
	long lastReserved(String table) throws SQLException {
		return withRegistry((registry) -> Objects.requireNonNullElse(
				registry.value(Long.class, "SELECT start FROM generated_id WHERE name = ?", table), 0L));
	}

	/**
	 * Return the main branch and the newest other one, whose ranges of IDs are the
	 * highest.
	 */
	List<String> mainAndNewest() throws SQLException {
		List<String> names = new ArrayList<>(List.of(Versions.MAIN));
		names.addAll(withRegistry(
				(registry) -> registry.strings("SELECT name FROM branch WHERE ready ORDER BY since DESC LIMIT 1")));
		return names;
	}

	/**
	 * Rename a branch.
	 */
	public void rename(String name, String other) throws SQLException {
		requireUnused(other);
		if (name.equals(Versions.MAIN)) {
			throw new SQLException("The main branch can't be renamed", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		if (withRegistry((registry) -> registry.update("UPDATE branch SET name = ? WHERE name = ? AND ready", other,
				name)) == 0) {
			throw noBranch(name);
		}
	}

	/**
	 * Return the tags in the order of their names.
	 */
	public List<Tag> tags() throws SQLException {
		return withRegistry((registry) -> registry.query(
				(row) -> new Tag(row.getString("name"), row.getString("hash"),
						new Author(row.getString("tagger"), row.getString("email")),
						row.getObject("date", Instant.class), row.getString("message")),
				"SELECT * FROM tag ORDER BY name"), (missing) -> List.of());
	}

	/**
	 * Add a tag.
	 */
	public void add(Tag tag) throws SQLException {
		requireValid(tag.name());
		if (names().contains(tag.name())) {
			warnOfSharedName(tag.name());
		}
		if (withRegistry((registry) -> registry.update("INSERT OR IGNORE INTO tag VALUES (?, ?, ?, ?, ?, ?)",
				tag.name(), tag.hash(), tag.author().name(), tag.author().email(), tag.date(), tag.message())) == 0) {
			throw new SQLException("The tag '" + tag.name() + "' already exists: delete it or choose another name",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	/**
	 * Delete a tag.
	 */
	public void deleteTag(String name) throws SQLException {
		if (withRegistry((registry) -> registry.update("DELETE FROM tag WHERE name = ?", name)) == 0) {
			throw new SQLException("There is no tag '" + name + "'", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	private <T extends @Nullable Object> T withRegistry(SqlFunction<Database, T> use) throws SQLException {
		return withRegistry(use, (missing) -> {
			throw missing;
		});
	}

	/**
	 * Use the registry. Its first use creates it, which the holder of a reader's token
	 * can't.
	 */
	private <T extends @Nullable Object> T withRegistry(SqlFunction<Database, T> use,
			SqlFunction<SQLException, T> ifMissing) throws SQLException {
		if (this.registry != null) {
			return use.apply(this.registry);
		}
		boolean exists = false;
		try (Connection connection = this.databases.open(storage().registry())) {
			Database opened = new Database(connection);
			List<String> tables = opened.strings("SELECT name FROM sqlite_schema");
			exists = !tables.isEmpty();
			if (!tables.contains("occupied")) {
				opened.define(TABLES);
			}
			return use.apply(opened);
		}
		catch (SQLException ex) {
			if (!exists && (SqlState.INVALID_CATALOG_NAME.equals(ex.getSQLState())
					|| SqlState.INSUFFICIENT_PRIVILEGE.equals(ex.getSQLState()))) {
				return ifMissing.apply(ex);
			}
			throw ex;
		}
	}

	/**
	 * A branch from which another one may be created.
	 *
	 * @param hasState whether it has the state of the commit
	 * @param size the size of its database in bytes
	 * @param capacity its limit
	 */
	private record Source(boolean hasState, long size, Capacity capacity) {
	}

	/**
	 * The entry of a branch in the registry.
	 *
	 * @param number the number of its database
	 * @param since when it was created
	 */
	private record Place(int number, String since) {

		boolean isTaken(Database registry) throws SQLException {
			return registry.exists("SELECT 1 FROM branch WHERE number = ? AND ready AND CAST(since AS TEXT) = ?",
					this.number, this.since);
		}

	}

}
