package io.github.dqlite4j.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.util.unit.DataSize;

/**
 * Properties under {@code spring.datasource.dqlite}. Properties that are not set use the
 * defaults of the driver and the node, or the value in the JDBC URL. Unknown keys are
 * rejected.
 */
@ConfigurationProperties(prefix = DqliteProperties.PREFIX)
public class DqliteProperties {

	/**
	 * Prefix of all properties.
	 */
	public static final String PREFIX = "spring.datasource.dqlite";

	/**
	 * Comma-separated list of "host:port" addresses of nodes of an existing cluster. The
	 * driver finds the other nodes through them. Without it and without
	 * "spring.datasource.url", the application runs an embedded node.
	 */
	private List<String> nodes = new ArrayList<>();

	/**
	 * Name of the database.
	 */
	private @Nullable String database;

	/**
	 * Name of the application in the node's list of connections, its warnings and lock
	 * timeouts.
	 */
	private @Nullable String applicationName;

	/**
	 * Comma-separated list of hosts ("db1:9001", or "db1" for all its ports) and networks
	 * ("10.0.0.0/8") that the driver may connect to in addition to "nodes" when the
	 * cluster reports them. An empty value allows none. When not set, all are allowed.
	 */
	private @Nullable List<String> allowedNodes;

	/**
	 * Maximum time for a node to accept a connection and report the leader.
	 */
	private @Nullable Duration connectTimeout;

	/**
	 * Maximum time to find the leader before a connection attempt fails.
	 */
	private @Nullable Duration leaderTimeout;

	/**
	 * Maximum time to wait for the response to a request. Zero disables the timeout.
	 */
	private @Nullable Duration readTimeout;

	/**
	 * Maximum time a write waits for other writers before it fails.
	 */
	private @Nullable Duration busyTimeout;

	/**
	 * Time above which a statement is logged with its plan. Zero logs none.
	 */
	private @Nullable Duration slowQueryThreshold;

	/**
	 * Maximum number of prepared statements that a connection caches.
	 */
	private @Nullable Integer statementCacheSize;

	/**
	 * Whether a transaction can only be rolled back after an error, as in PostgreSQL.
	 */
	private @Nullable Boolean abortOnError;

	/**
	 * Whether texts are sorted alphabetically instead of by code point. Unless it is set,
	 * they are in a new database, and an existing one keeps its order.
	 */
	private @Nullable Boolean unicodeOrder;

	/**
	 * Whether an open transaction continues on the next leader if its statements give the
	 * same results there.
	 */
	private @Nullable Boolean replay;

	/**
	 * Whether transactions that took an explicit lock, such as FOR UPDATE, are replayed
	 * too. Others may have held the lock in between.
	 */
	private @Nullable Boolean replayLocked;

	/**
	 * Whether transactions with READ COMMITTED lock only their rows, so that others write
	 * while they pause.
	 */
	private @Nullable Boolean rowLocks;

	/**
	 * Whether all statements run by the rules of SQLite, without translation, and not by
	 * PostgreSQL's.
	 */
	private @Nullable Boolean verbatim;

	/**
	 * Whether Flyway's scripts were written for MySQL: a backslash is an escape, double
	 * quotes enclose a text, and new text columns ignore the case.
	 */
	private boolean mysqlScripts;

	/**
	 * Whether to rewrite batches of inserts to multi-row statements if the result is the
	 * same.
	 */
	private @Nullable Boolean rewriteBatchedInserts;

	/**
	 * Maximum size of a message sent or received.
	 */
	private @Nullable DataSize maxMessageSize;

	/**
	 * Maximum memory for one result that must be kept in memory, because it is scrollable
	 * or another statement runs before its last row was read.
	 */
	private @Nullable DataSize maxBufferedResult;

	/**
	 * How often to check the cluster for application events and metrics. Zero disables
	 * the checks.
	 */
	private Duration monitorInterval = Duration.ofSeconds(2);

	/**
	 * Names of scheduled methods, caches and other items that each instance is meant to
	 * have for itself, as the error or warning about several instances gives them.
	 */
	private List<String> perInstance = new ArrayList<>();

	/**
	 * Secret from 'dqlite secret', which closes the cluster with mutual TLS. While the
	 * cluster changes, a list: the first entry is used to connect, and all are accepted.
	 * Defaults to DQLITE_SECRET. The word "plain" leaves a node open to everybody.
	 */
	private @Nullable List<String> secret;

	@NestedConfigurationProperty
	private final DqliteSslProperties ssl = new DqliteSslProperties();

	@NestedConfigurationProperty
	private final DqliteBackupProperties backup = new DqliteBackupProperties();

	@NestedConfigurationProperty
	private final DqliteVersionsProperties versions = new DqliteVersionsProperties();

	@NestedConfigurationProperty
	private final DqliteCacheProperties cache = new DqliteCacheProperties();

	@NestedConfigurationProperty
	private final DqliteNodeProperties node = new DqliteNodeProperties();

	/**
	 * Whether the application confirms PostgreSQL's rules, which contradicts "verbatim".
	 */
	private boolean strictConfirmed;

	void confirmStrict() {
		this.strictConfirmed = true;
	}

	boolean confirmsStrict() {
		return this.strictConfirmed;
	}

	public List<String> getNodes() {
		return this.nodes;
	}

	public void setNodes(List<String> nodes) {
		this.nodes = nodes;
	}

	public @Nullable String getDatabase() {
		return this.database;
	}

	public void setDatabase(@Nullable String database) {
		this.database = database;
	}

	public @Nullable String getApplicationName() {
		return this.applicationName;
	}

	public void setApplicationName(@Nullable String applicationName) {
		this.applicationName = applicationName;
	}

	public @Nullable List<String> getAllowedNodes() {
		return this.allowedNodes;
	}

	public void setAllowedNodes(@Nullable List<String> allowedNodes) {
		this.allowedNodes = allowedNodes;
	}

	public @Nullable Duration getConnectTimeout() {
		return this.connectTimeout;
	}

	public void setConnectTimeout(@Nullable Duration connectTimeout) {
		this.connectTimeout = connectTimeout;
	}

	public @Nullable Duration getLeaderTimeout() {
		return this.leaderTimeout;
	}

	public void setLeaderTimeout(@Nullable Duration leaderTimeout) {
		this.leaderTimeout = leaderTimeout;
	}

	public @Nullable Duration getReadTimeout() {
		return this.readTimeout;
	}

	public void setReadTimeout(@Nullable Duration readTimeout) {
		this.readTimeout = readTimeout;
	}

	public @Nullable Duration getBusyTimeout() {
		return this.busyTimeout;
	}

	public void setBusyTimeout(@Nullable Duration busyTimeout) {
		this.busyTimeout = busyTimeout;
	}

	public @Nullable Duration getSlowQueryThreshold() {
		return this.slowQueryThreshold;
	}

	public void setSlowQueryThreshold(@Nullable Duration slowQueryThreshold) {
		this.slowQueryThreshold = slowQueryThreshold;
	}

	public @Nullable Integer getStatementCacheSize() {
		return this.statementCacheSize;
	}

	public void setStatementCacheSize(@Nullable Integer statementCacheSize) {
		this.statementCacheSize = statementCacheSize;
	}

	public @Nullable Boolean getAbortOnError() {
		return this.abortOnError;
	}

	public void setAbortOnError(@Nullable Boolean abortOnError) {
		this.abortOnError = abortOnError;
	}

	public @Nullable Boolean getUnicodeOrder() {
		return this.unicodeOrder;
	}

	public void setUnicodeOrder(@Nullable Boolean unicodeOrder) {
		this.unicodeOrder = unicodeOrder;
	}

	public @Nullable Boolean getReplay() {
		return this.replay;
	}

	public void setReplay(@Nullable Boolean replay) {
		this.replay = replay;
	}

	public @Nullable Boolean getReplayLocked() {
		return this.replayLocked;
	}

	public void setReplayLocked(@Nullable Boolean replayLocked) {
		this.replayLocked = replayLocked;
	}

	public @Nullable Boolean getRowLocks() {
		return this.rowLocks;
	}

	public void setRowLocks(@Nullable Boolean rowLocks) {
		this.rowLocks = rowLocks;
	}

	public boolean isMysqlScripts() {
		return this.mysqlScripts;
	}

	public void setMysqlScripts(boolean mysqlScripts) {
		this.mysqlScripts = mysqlScripts;
	}

	public @Nullable Boolean getVerbatim() {
		return this.verbatim;
	}

	public void setVerbatim(@Nullable Boolean verbatim) {
		this.verbatim = verbatim;
	}

	public @Nullable Boolean getRewriteBatchedInserts() {
		return this.rewriteBatchedInserts;
	}

	public void setRewriteBatchedInserts(@Nullable Boolean rewriteBatchedInserts) {
		this.rewriteBatchedInserts = rewriteBatchedInserts;
	}

	public @Nullable DataSize getMaxBufferedResult() {
		return this.maxBufferedResult;
	}

	public void setMaxBufferedResult(@Nullable DataSize maxBufferedResult) {
		this.maxBufferedResult = maxBufferedResult;
	}

	public @Nullable DataSize getMaxMessageSize() {
		return this.maxMessageSize;
	}

	public void setMaxMessageSize(@Nullable DataSize maxMessageSize) {
		this.maxMessageSize = maxMessageSize;
	}

	public Duration getMonitorInterval() {
		return this.monitorInterval;
	}

	public void setMonitorInterval(Duration monitorInterval) {
		this.monitorInterval = monitorInterval;
	}

	public List<String> getPerInstance() {
		return this.perInstance;
	}

	public void setPerInstance(List<String> perInstance) {
		this.perInstance = perInstance;
	}

	public @Nullable List<String> getSecret() {
		return this.secret;
	}

	public void setSecret(@Nullable List<String> secret) {
		this.secret = secret;
	}

	public DqliteSslProperties getSsl() {
		return this.ssl;
	}

	public DqliteBackupProperties getBackup() {
		return this.backup;
	}

	public DqliteVersionsProperties getVersions() {
		return this.versions;
	}

	public DqliteCacheProperties getCache() {
		return this.cache;
	}

	public DqliteNodeProperties getNode() {
		return this.node;
	}

}
