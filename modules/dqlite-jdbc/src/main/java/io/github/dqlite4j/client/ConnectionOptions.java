package io.github.dqlite4j.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.github.dqlite4j.client.internal.RemovedSetting;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.Password;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.client.tls.TlsOptionsBuilder;
import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * The options of a connection. Immutable and validated; equal options share one
 * {@link Cluster}.
 *
 * @param nodes the addresses of cluster nodes; at least one, without duplicates
 * @param database the database
 * @param connectTimeout how long a node may take to accept a connection and name the
 * leader
 * @param leaderTimeout how long to search for a leader, and to repeat requests that were
 * not executed
 * @param readTimeout how long to wait for a response; zero means no limit
 * @param busyTimeout how long a write waits for other writers; zero means not at all
 * @param transactionMode when a transaction takes the write lock
 * @param statementCacheSize the number of prepared statements per connection; 0 disables
 * them
 * @param maxMessageSize the largest message to send or accept, in bytes; 64 KiB to 1 GiB.
 * Responses of up to 512 KiB are always accepted
 * @param maxBufferedResult the largest part of a result to keep in memory, in bytes
 * @param rewriteBatchedInserts whether to insert batches with multi-row statements
 * @param allowList the nodes to connect to besides {@code nodes}, or {@code null} for all
 * @param dataVersion the version of the data, or {@code null} for a database without
 * versions
 * @param tls the TLS options, or {@code null} for plain text
 * @param applicationName the name by which operators know the application, or
 * {@code null}
 * @param verbatim whether all statements run by the rules of SQLite, and not by
 * PostgreSQL's
 * @param slowQueryThreshold how long a statement may take before it is logged, or zero to
 * log none
 * @param abortOnError whether a transaction can only be rolled back after an error
 * @param replay whether an open transaction continues on the next leader if its
 * statements give the same results there
 * @param replayLocked whether that includes transactions that took an explicit lock
 * @param unicodeOrder whether statements also sort alphabetically what the database sorts
 * by code point
 * @param codePointOrder whether {@code unicodeOrder} was set to false, so that a new
 * database sorts its texts by code point
 * @param fixedReadTimeout whether the read timeout was set. Otherwise it starts again
 * whenever the node is seen to work on the request
 * @param rowLocks whether transactions with READ COMMITTED lock only their rows
 */
public record ConnectionOptions(List<NodeAddress> nodes, DatabaseName database, Duration connectTimeout,
		Duration leaderTimeout, Duration readTimeout, Duration busyTimeout, TransactionMode transactionMode,
		int statementCacheSize, int maxMessageSize, int maxBufferedResult, boolean rewriteBatchedInserts,
		@Nullable AllowedNodes allowList, @Nullable DataVersion dataVersion, @Nullable TlsOptions tls,
		@Nullable String applicationName, boolean verbatim, Duration slowQueryThreshold, boolean abortOnError,
		boolean replay, boolean replayLocked, boolean unicodeOrder, boolean codePointOrder, boolean fixedReadTimeout,
		boolean rowLocks) {

	private static final Duration MAX_DURATION = Duration.ofDays(1);

	private static final int MIN_MESSAGE_SIZE = 64 * 1024;

	private static final int MIN_BUFFERED_RESULT = 64 * 1024;

	private static final int MAX_MESSAGE_SIZE = 1024 * 1024 * 1024;

	/**
	 * Create options.
	 * @throws IllegalArgumentException if an option is not valid; the message names it
	 */
	public ConnectionOptions {
		nodes = List.copyOf(nodes);
		if (nodes.isEmpty()) {
			throw new IllegalArgumentException("no node is set: add at least one as host:port");
		}
		if (nodes.stream().distinct().count() != nodes.size()) {
			throw new IllegalArgumentException("duplicate node in " + nodes);
		}
		check("connectTimeout", connectTimeout, Duration.ofMillis(1));
		check("leaderTimeout", leaderTimeout, Duration.ofMillis(1));
		check("readTimeout", readTimeout, Duration.ZERO);
		check("busyTimeout", busyTimeout, Duration.ZERO);
		check("slowQueryThreshold", slowQueryThreshold, Duration.ZERO);
		if (unicodeOrder && verbatim) {
			throw new IllegalArgumentException(
					"unicodeOrder and verbatim are both true, but verbatim statements sort by code point: remove one of them");
		}
		if (statementCacheSize < 0) {
			throw new IllegalArgumentException("statementCacheSize is " + statementCacheSize + ": use 0 or more");
		}
		if (maxMessageSize < MIN_MESSAGE_SIZE || maxMessageSize > MAX_MESSAGE_SIZE) {
			throw new IllegalArgumentException("maxMessageSize is " + maxMessageSize + ": use " + MIN_MESSAGE_SIZE
					+ " to " + MAX_MESSAGE_SIZE + " bytes");
		}
		if (maxBufferedResult < MIN_BUFFERED_RESULT) {
			throw new IllegalArgumentException("maxBufferedResult is " + maxBufferedResult + ": use "
					+ MIN_BUFFERED_RESULT + " to " + Integer.MAX_VALUE + " bytes");
		}
	}

	private static void check(String name, Duration value, Duration minimum) {
		if (value.compareTo(minimum) < 0 || value.compareTo(MAX_DURATION) > 0) {
			throw new IllegalArgumentException(name + " is " + value.toMillis() + " ms: use " + minimum.toMillis()
					+ " to " + MAX_DURATION.toMillis());
		}
	}

	/**
	 * Return the hosts of {@link #allowList()}, with the default port if they have none.
	 * Networks are left out.
	 * @return the hosts, or {@code null} if all nodes are allowed
	 */
	public @Nullable List<NodeAddress> allowedNodes() {
		return (this.allowList != null) ? this.allowList.hosts() : null;
	}

	/**
	 * Return whether statements follow PostgreSQL's rules.
	 * @return the opposite of {@link #verbatim()}
	 */
	public boolean strict() {
		return !this.verbatim;
	}

	/**
	 * Return the options without the version of the data.
	 * @return the options of the database itself
	 */
	public ConnectionOptions withoutDataVersion() {
		if (this.dataVersion == null) {
			return this;
		}
		Builder builder = toBuilder();
		builder.values.keySet().removeAll(Set.of(OptionKey.VERSIONS, OptionKey.BRANCH, OptionKey.AT));
		return builder.build();
	}

	/**
	 * Return these options with the secret of the cluster.
	 * @param secret the secret, or {@code null} to change nothing
	 * @return the options
	 * @throws IllegalArgumentException if certificates contradict the secret
	 */
	public ConnectionOptions withSecret(@Nullable ClusterSecret secret) {
		TlsOptions secured = (secret != null) ? secret.forClient(this.tls) : null;
		if (secured == null) {
			return this;
		}
		Builder builder = toBuilder();
		builder.tls = secured.toBuilder();
		return builder.build();
	}

	/**
	 * Return a builder with these options.
	 * @return a new builder
	 */
	public Builder toBuilder() {
		Builder builder = builder().nodes(this.nodes).database(this.database.value());
		for (OptionKey key : OptionKey.values()) {
			Object value = key.value(this);
			if (value != null && !key.isTls() && !value.equals(key.defaultValue())) {
				builder.values.put(key, value);
			}
		}
		builder.tls = (this.tls != null) ? this.tls.toBuilder() : null;
		return this.fixedReadTimeout ? builder.readTimeout(this.readTimeout) : builder;
	}

	/**
	 * Return a builder with the defaults.
	 * @return a new builder
	 */
	public static Builder builder() {
		return new Builder();
	}

	/**
	 * Builds {@link ConnectionOptions}.
	 */
	public static final class Builder {

		/**
		 * The options that were set, except for those of TLS.
		 */
		private final Map<OptionKey, Object> values = new EnumMap<>(OptionKey.class);

		private List<NodeAddress> nodes = List.of();

		private String database = "";

		private @Nullable TlsOptionsBuilder tls;

		private boolean strict;

		private Builder() {
		}

		/**
		 * Set the addresses of cluster nodes.
		 * @param nodes the addresses
		 * @return this
		 */
		public Builder nodes(List<NodeAddress> nodes) {
			this.nodes = nodes;
			return this;
		}

		/**
		 * Set the database.
		 * @param database its name
		 * @return this
		 */
		public Builder database(String database) {
			this.database = database;
			return this;
		}

		/**
		 * Set how long a node may take to accept a connection and name the leader.
		 * @param connectTimeout the time limit; default 5 s
		 * @return this
		 */
		public Builder connectTimeout(Duration connectTimeout) {
			return put(OptionKey.CONNECT_TIMEOUT, connectTimeout);
		}

		/**
		 * Set how long to search for a leader.
		 * @param leaderTimeout the time limit; default 15 s
		 * @return this
		 */
		public Builder leaderTimeout(Duration leaderTimeout) {
			return put(OptionKey.LEADER_TIMEOUT, leaderTimeout);
		}

		/**
		 * Set how long to wait for a response.
		 * @param readTimeout the time limit, or zero for none. The default is 30 s
		 * without a sign that the node works on the request
		 * @return this
		 */
		public Builder readTimeout(Duration readTimeout) {
			return put(OptionKey.READ_TIMEOUT, readTimeout);
		}

		/**
		 * Set how long a write waits for other writers.
		 * @param busyTimeout the time limit, or zero not to wait; default 5 s
		 * @return this
		 */
		public Builder busyTimeout(Duration busyTimeout) {
			return put(OptionKey.BUSY_TIMEOUT, busyTimeout);
		}

		/**
		 * Set when a transaction takes the write lock.
		 * @param transactionMode the mode; default {@link TransactionMode#ISOLATION}
		 * @return this
		 */
		public Builder transactionMode(TransactionMode transactionMode) {
			return put(OptionKey.TRANSACTION_MODE, transactionMode);
		}

		/**
		 * Set the number of prepared statements per connection.
		 * @param statementCacheSize the number, or 0 for none; default 64
		 * @return this
		 */
		public Builder statementCacheSize(int statementCacheSize) {
			return put(OptionKey.STATEMENT_CACHE_SIZE, statementCacheSize);
		}

		/**
		 * Set the largest message to send or accept.
		 * @param maxMessageSize the size in bytes; default 64 MiB
		 * @return this
		 */
		public Builder maxMessageSize(int maxMessageSize) {
			return put(OptionKey.MAX_MESSAGE_SIZE, maxMessageSize);
		}

		/**
		 * Set the largest part of a result to keep in memory.
		 * @param maxBufferedResult the size in bytes; default 256 MiB
		 * @return this
		 */
		public Builder maxBufferedResult(int maxBufferedResult) {
			return put(OptionKey.MAX_BUFFERED_RESULT, maxBufferedResult);
		}

		/**
		 * Confirm PostgreSQL's rules, which hold for all connections that are not
		 * {@linkplain #verbatim(boolean) verbatim}.
		 * @param strict {@code true}
		 * @return this
		 * @throws IllegalArgumentException for {@code false}
		 */
		public Builder strict(boolean strict) {
			RemovedSetting.STRICT.check("strict", String.valueOf(strict));
			this.strict = true;
			return this;
		}

		/**
		 * Set whether a transaction can only be rolled back after an error, as in
		 * PostgreSQL.
		 * @param abortOnError whether an error aborts it; default {@code true}
		 * @return this
		 */
		public Builder abortOnError(boolean abortOnError) {
			return put(OptionKey.ABORT_ON_ERROR, abortOnError);
		}

		/**
		 * Set whether all statements run by the rules of SQLite.
		 * @param verbatim whether they do; default {@code false}
		 * @return this
		 */
		public Builder verbatim(boolean verbatim) {
			return put(OptionKey.VERBATIM, verbatim);
		}

		/**
		 * Set how long a statement may take before it is logged with its plan.
		 * @param slowQueryThreshold the time; default zero, which logs none
		 * @return this
		 */
		public Builder slowQueryThreshold(Duration slowQueryThreshold) {
			return put(OptionKey.SLOW_QUERY_THRESHOLD, slowQueryThreshold);
		}

		/**
		 * Set whether to insert batches with multi-row statements.
		 * @param rewriteBatchedInserts whether to use them; default {@code true}
		 * @return this
		 */
		public Builder rewriteBatchedInserts(boolean rewriteBatchedInserts) {
			return put(OptionKey.REWRITE_BATCHED_INSERTS, rewriteBatchedInserts);
		}

		/**
		 * Set the nodes to connect to besides those of {@link #nodes(List)}.
		 * @param allowedNodes the nodes, or {@code null} for all, which is the default
		 * @return this
		 */
		public Builder allowedNodes(@Nullable AllowedNodes allowedNodes) {
			return put(OptionKey.ALLOWED_NODES, allowedNodes);
		}

		/**
		 * Set the name by which operators know the application.
		 * @param applicationName the name, or {@code null} for none, which is the default
		 * @return this
		 */
		public Builder applicationName(@Nullable String applicationName) {
			return put(OptionKey.APPLICATION_NAME, applicationName);
		}

		/**
		 * Set an option.
		 * @param key the key
		 * @param value the value, as in a URL but not encoded
		 * @return this
		 * @throws IllegalArgumentException if the value is not valid; the message names
		 * the key and the value
		 */
		public Builder set(OptionKey key, String value) {
			Object parsed = key.parse(value);
			return switch (key) {
				case SSL -> tls((tls) -> tls.enabled((Boolean) parsed));
				case SSL_ROOT_CERT -> tls((tls) -> tls.rootCert((Path) parsed));
				case SSL_TRUST_STORE -> tls((tls) -> tls.trustStore((Path) parsed));
				case SSL_TRUST_STORE_PASSWORD -> tls((tls) -> tls.trustStorePassword((Password) parsed));
				case SSL_CERT -> tls((tls) -> tls.cert((Path) parsed));
				case SSL_KEY -> tls((tls) -> tls.key((Path) parsed));
				case SSL_KEY_STORE -> tls((tls) -> tls.keyStore((Path) parsed));
				case SSL_KEY_STORE_PASSWORD -> tls((tls) -> tls.keyStorePassword((Password) parsed));
				case SSL_KEY_PASSWORD -> tls((tls) -> tls.keyPassword((Password) parsed));
				case SSL_VERIFY_HOST_NAME -> tls((tls) -> tls.verifyHostName((Boolean) parsed));
				default -> put(key, parsed);
			};
		}

		private Builder put(OptionKey key, @Nullable Object value) {
			if (value != null) {
				this.values.put(key, value);
			}
			else {
				this.values.remove(key);
			}
			return this;
		}

		/**
		 * Encrypt connections. May be called several times, to set one option after the
		 * other.
		 * @param setter sets TLS options
		 * @return this
		 */
		public Builder tls(Consumer<TlsOptionsBuilder> setter) {
			if (this.tls == null) {
				this.tls = TlsOptions.builder();
			}
			setter.accept(this.tls);
			return this;
		}

		/**
		 * Encrypt connections with an {@code SSLContext} that contains the certificates.
		 * @param sslContext supplies the context for each connection
		 * @return this
		 */
		public Builder sslContext(Supplier<SSLContext> sslContext) {
			return tls((tls) -> tls.sslContext(sslContext));
		}

		@SuppressWarnings("unchecked")
		private <T extends @Nullable Object> T get(OptionKey key) {
			return (T) this.values.getOrDefault(key, key.defaultValue());
		}

		/**
		 * Build the options.
		 * @return the options
		 * @throws IllegalArgumentException if an option is missing or not valid
		 */
		public ConnectionOptions build() {
			boolean versions = !Collections.disjoint(this.values.keySet(), Set.of(OptionKey.BRANCH, OptionKey.AT))
					|| Boolean.TRUE.equals(get(OptionKey.VERSIONS));
			boolean verbatim = get(OptionKey.VERBATIM);
			if (this.strict && verbatim) {
				throw new IllegalArgumentException(
						"strict and verbatim are both true, but verbatim statements are not checked: remove one of them");
			}
			return new ConnectionOptions(this.nodes, new DatabaseName(this.database), get(OptionKey.CONNECT_TIMEOUT),
					get(OptionKey.LEADER_TIMEOUT), get(OptionKey.READ_TIMEOUT), get(OptionKey.BUSY_TIMEOUT),
					get(OptionKey.TRANSACTION_MODE), get(OptionKey.STATEMENT_CACHE_SIZE),
					get(OptionKey.MAX_MESSAGE_SIZE), get(OptionKey.MAX_BUFFERED_RESULT),
					get(OptionKey.REWRITE_BATCHED_INSERTS), get(OptionKey.ALLOWED_NODES),
					versions ? new DataVersion(get(OptionKey.BRANCH), get(OptionKey.AT)) : null,
					(this.tls != null) ? this.tls.build() : null, get(OptionKey.APPLICATION_NAME), verbatim,
					get(OptionKey.SLOW_QUERY_THRESHOLD), get(OptionKey.ABORT_ON_ERROR), get(OptionKey.REPLAY),
					get(OptionKey.REPLAY_LOCKED), Boolean.TRUE.equals(get(OptionKey.UNICODE_ORDER)),
					Boolean.FALSE.equals(get(OptionKey.UNICODE_ORDER)), this.values.containsKey(OptionKey.READ_TIMEOUT),
					get(OptionKey.ROW_LOCKS));
		}

	}

}
