package io.github.dqlite4j.versions.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.jdbc.ConnectionExtension.Databases;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.hook.CatalogAdditions;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import io.github.dqlite4j.jdbc.internal.hook.MigrationObserver;
import io.github.dqlite4j.jdbc.internal.hook.StatementHook;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.history.BranchVersions;
import io.github.dqlite4j.versions.history.TableChange;
import io.github.dqlite4j.versions.internal.branches.Branches;
import io.github.dqlite4j.versions.internal.branches.IdRanges;
import io.github.dqlite4j.versions.internal.branches.TriggerUpgrade;
import io.github.dqlite4j.versions.internal.merging.MigrationRecorder;
import io.github.dqlite4j.versions.internal.storage.Database;
import org.jspecify.annotations.Nullable;

/**
 * The hook of a connection to a branch or an earlier state.
 */
final class VersionedConnection implements StatementHook {

	private final Databases databases;

	/**
	 * The options of the main branch, without versions.
	 */
	private final ConnectionOptions options;

	private final DataVersion version;

	/**
	 * The application's connection without this hook.
	 */
	private final Connection connection;

	private final Interpreter interpreter = new Interpreter(this);

	/**
	 * The queries for tables and views by name, if the connection reads an earlier state.
	 */
	private Map<String, String> past = Map.of();

	private final BranchVersions versions;

	/**
	 * The last commit that this connection has made by resolving conflicts.
	 */
	private @Nullable String resolvedAt;

	private @Nullable MigrationRecorder recorder;

	private VersionedConnection(Databases databases, ConnectionOptions options, DataVersion version)
			throws SQLException {
		this.databases = databases;
		this.options = options;
		this.version = version;
		String branch = Objects.requireNonNullElse(version.branch(), Versions.MAIN);
		this.connection = BranchVersions.connect(databases, database(), branch);
		this.versions = new BranchVersions(this.connection, databases, database(), branch,
				(other) -> open(databases, options, other));
	}

	/**
	 * Open a connection.
	 * @param databases opens connections of the driver
	 * @param options the options of the main branch, without versions
	 * @param version the version of the data
	 */
	static Connection open(Databases databases, ConnectionOptions options, DataVersion version) throws SQLException {
		VersionedConnection hook = new VersionedConnection(databases, options, version);
		try {
			if (version.at() != null) {
				String hash = hook.versions.resolve(version.at()).hash();
				hook.use(hook.versions.branchWith(hash));
				hook.past = hook.versions.past(hash, version.at());
				hook.connection.setReadOnly(true);
			}
			else if (!hook.connection.isReadOnly()) {
				TriggerUpgrade.attempt(new Branches(databases, hook.database()), hook.versions.branch(),
						new Database(hook.connection));
			}
			return hook.driver().withHook(hook);
		}
		catch (SQLException ex) {
			hook.connection.close();
			throw ex;
		}
	}

	private HookableConnection driver() throws SQLException {
		return this.connection.unwrap(HookableConnection.class);
	}

	String database() {
		return this.options.database().value();
	}

	BranchVersions versions() {
		return this.versions;
	}

	IdRanges idRanges() {
		return new IdRanges(new Branches(this.databases, database()), new Database(this.connection));
	}

	/**
	 * Let a table leave the versions of all branches.
	 */
	void unversion(String table) throws SQLException {
		if (this.connection.isReadOnly()) {
			throw new SQLException("The connection is read-only, so it can't delete the history of a table",
					SqlState.READ_ONLY_SQL_TRANSACTION);
		}
		new Branches(this.databases, database()).unversion(table);
	}

	Map<String, String> past() {
		return this.past;
	}

	Connection connection() {
		return this.connection;
	}

	@Nullable String resolvedAt() {
		return this.resolvedAt;
	}

	void resolvedAt(String hash) {
		this.resolvedAt = hash;
	}

	/**
	 * Run an action without beginning a transaction of the application.
	 */
	<T> T apart(Database.Work<T> work) throws SQLException {
		return new Database(this.connection).withoutBeginning(work);
	}

	TransactionState transaction() throws SQLException {
		return driver().transactionState();
	}

	@Override
	public boolean concerns(SqlStatement statement) {
		return this.version.at() != null || this.interpreter.concerns(statement);
	}

	@Override
	public boolean onlySurrounds(SqlStatement statement) {
		return this.version.at() == null && Inserts.concern(statement) && !Rewriter.concerns(statement.sql());
	}

	@Override
	public boolean returnsRows(SqlStatement statement) {
		return Interpreter.returnsRows(statement);
	}

	@Override
	public void beforeConverting(String table) throws SQLException {
		TableChange.saveRows(connection(), table);
	}

	@Override
	public void execute(Execution execution) throws SQLException {
		this.interpreter.execute(execution);
	}

	@Override
	public @Nullable MigrationObserver migrating(boolean migrating) {
		this.recorder = (migrating && this.version.at() == null) ? new MigrationRecorder(new Database(this.connection),
				() -> new Branches(this.databases, database()).names().size() > 1) : null;
		return this.recorder;
	}

	void altered(String table, ColumnChange change) {
		if (this.recorder != null) {
			this.recorder.altered(table, change);
		}
	}

	@Override
	public CatalogAdditions catalog(@Nullable String tablePattern) throws SQLException {
		return new Catalog(this).additions(tablePattern);
	}

	@Override
	public ConnectionOptions options() {
		ConnectionOptions.Builder builder = this.options.toBuilder().set(OptionKey.VERSIONS, "true");
		String branch = this.versions.branch();
		if (this.version.branch() != null || !branch.equals(Versions.MAIN)) {
			builder.set(OptionKey.BRANCH, branch);
		}
		if (this.version.at() != null) {
			builder.set(OptionKey.AT, this.version.at());
		}
		return builder.build();
	}

	@Override
	public Object api() {
		return this.versions;
	}

	/**
	 * Reject a checkout if the URL contains the version, as for a connection pool.
	 * Otherwise, the connection would return to the pool on another branch.
	 */
	void requireCheckoutAllowed() throws SQLException {
		if (this.version.branch() != null || this.version.at() != null) {
			String fixed = (this.version.at() != null) ? "state '" + this.version.at()
					: "branch '" + this.versions.branch();
			throw new SQLException(
					"This connection is fixed to the " + fixed
							+ "' by its URL: open another one with branch=…, or use VersionsTemplate.on",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	/**
	 * Switch to another branch. There must be no transaction.
	 */
	void use(String branch) throws SQLException {
		if (!branch.equals(this.versions.branch())) {
			try (Connection next = BranchVersions.connect(this.databases, database(), branch)) {
				driver().moveTo(next);
			}
			this.versions.movedTo(branch);
		}
	}

}
