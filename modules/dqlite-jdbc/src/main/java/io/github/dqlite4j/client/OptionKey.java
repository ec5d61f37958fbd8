package io.github.dqlite4j.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.BlockedWriters;
import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.Password;
import io.github.dqlite4j.client.tls.TlsOptions;
import org.jspecify.annotations.Nullable;

/**
 * The options of URLs and connection properties. Those declared after {@link #SSL} enable
 * TLS.
 */
public enum OptionKey {

	CONNECT_TIMEOUT("connectTimeout", "How long a node may take to accept a connection, such as 500ms or 5s",
			OptionKey::duration, Duration.ofSeconds(5), ConnectionOptions::connectTimeout),

	LEADER_TIMEOUT("leaderTimeout", "How long to search for a leader, such as 15s", OptionKey::duration,
			Duration.ofSeconds(15), ConnectionOptions::leaderTimeout),

	READ_TIMEOUT("readTimeout", "How long to wait for a response, such as 30s; 0 means no limit", OptionKey::duration,
			Duration.ofSeconds(30), ConnectionOptions::readTimeout),

	BUSY_TIMEOUT("busyTimeout", "How long a write waits for other writers, such as 5s; 0 means not at all",
			OptionKey::duration, BlockedWriters.DEFAULT_TIMEOUT, ConnectionOptions::busyTimeout),

	TRANSACTION_MODE("transactionMode",
			"When a transaction takes the write lock: isolation, as its isolation level requires; immediate or "
					+ "exclusive, with the first statement; deferred, with the first write",
			OptionKey::mode, TransactionMode.ISOLATION, ConnectionOptions::transactionMode),

	STATEMENT_CACHE_SIZE("statementCacheSize", "The number of prepared statements per connection; 0 disables them",
			OptionKey::number, 64, ConnectionOptions::statementCacheSize),

	MAX_MESSAGE_SIZE("maxMessageSize", "The largest message to send or accept, such as 64MB, or in bytes",
			OptionKey::size, 64 * 1024 * 1024, ConnectionOptions::maxMessageSize),

	MAX_BUFFERED_RESULT("maxBufferedResult",
			"How much of a result is kept in memory, if it is scrollable or another statement needs its "
					+ "connection: a size such as 256MB, or in bytes",
			OptionKey::size, 256 * 1024 * 1024, ConnectionOptions::maxBufferedResult),

	REWRITE_BATCHED_INSERTS("rewriteBatchedInserts",
			"Whether batches are inserted with multi-row statements where the result is the same: true or false",
			SettingText::flag, true, ConnectionOptions::rewriteBatchedInserts),

	ALLOWED_NODES("allowedNodes",
			"The hosts (db1, db1:9001) and networks (10.0.0.0/8) to connect to besides the nodes in the URL, "
					+ "separated by commas; empty allows none; by default all are allowed",
			(value) -> AllowedNodes.parse(NodeAddress.split(value)), null, ConnectionOptions::allowList),

	APPLICATION_NAME("applicationName",
			"The name of the application in the node's list of connections and its warnings", String::toString, null,
			ConnectionOptions::applicationName),

	ABORT_ON_ERROR("abortOnError",
			"Whether a transaction can only be rolled back after an error, as in PostgreSQL: true or false",
			SettingText::flag, true, ConnectionOptions::abortOnError),

	UNICODE_ORDER("unicodeOrder",
			"Whether texts are sorted alphabetically instead of by code point: true or false. "
					+ "Unless it is set, they are in a new database, and an existing one keeps its order",
			SettingText::flag, null,
			(options) -> (options.unicodeOrder() || options.codePointOrder()) ? options.unicodeOrder() : null),

	REPLAY("replay",
			"Whether an open transaction continues on the next leader if its statements give the same "
					+ "results there: true or false",
			SettingText::flag, true, ConnectionOptions::replay),

	REPLAY_LOCKED("replayLocked",
			"Whether transactions that took an explicit lock, such as FOR UPDATE, are replayed too: true or false",
			SettingText::flag, false, ConnectionOptions::replayLocked),

	ROW_LOCKS("rowLocks",
			"Whether transactions with READ COMMITTED lock only their rows, so that others write while they pause: true or false",
			SettingText::flag, true, ConnectionOptions::rowLocks),

	VERBATIM("verbatim", "Whether all statements run by the rules of SQLite, without translation: true or false",
			SettingText::flag, false, ConnectionOptions::verbatim),

	SLOW_QUERY_THRESHOLD("slowQueryThreshold",
			"How long a statement may take before it is logged with its plan, such as 500ms; 0 logs none",
			OptionKey::duration, Duration.ZERO, ConnectionOptions::slowQueryThreshold),

	VERSIONS("versions", "Whether the data has versions, which needs dqlite-versions on the class path: true or false",
			SettingText::flag, false, (options) -> options.dataVersion() != null),

	BRANCH("branch", "The branch of a database whose data has versions", String::toString, null,
			part(ConnectionOptions::dataVersion, DataVersion::branch)),

	AT("at", "The commit, tag or instant to read, of a database whose data has versions", String::toString, null,
			part(ConnectionOptions::dataVersion, DataVersion::at)),

	SSL("ssl", "Whether connections are encrypted: true or false; any other ssl option implies true", SettingText::flag,
			false, (options) -> options.tls() != null),

	SSL_ROOT_CERT("sslRootCert",
			"PEM file with the certificates of trusted authorities; by default those of the JVM are trusted",
			OptionKey::file, null, part(ConnectionOptions::tls, TlsOptions::rootCert)),

	SSL_TRUST_STORE("sslTrustStore", "Key store with the certificates of trusted authorities, instead of sslRootCert",
			OptionKey::file, null, part(ConnectionOptions::tls, TlsOptions::trustStore)),

	SSL_TRUST_STORE_PASSWORD("sslTrustStorePassword", "Password of sslTrustStore", Password::new, null,
			part(ConnectionOptions::tls, TlsOptions::trustStorePassword)),

	SSL_CERT("sslCert", "PEM file with the certificate of this client and its intermediate certificates",
			OptionKey::file, null, part(ConnectionOptions::tls, TlsOptions::cert)),

	SSL_KEY("sslKey", "PEM file with the PKCS#8 private key of sslCert", OptionKey::file, null,
			part(ConnectionOptions::tls, TlsOptions::key)),

	SSL_KEY_STORE("sslKeyStore",
			"Key store with the certificate and private key of this client, instead of sslCert and sslKey",
			OptionKey::file, null, part(ConnectionOptions::tls, TlsOptions::keyStore)),

	SSL_KEY_STORE_PASSWORD("sslKeyStorePassword", "Password of sslKeyStore", Password::new, null,
			part(ConnectionOptions::tls, TlsOptions::keyStorePassword)),

	SSL_KEY_PASSWORD("sslKeyPassword",
			"Password of the private key in sslKey, or in sslKeyStore if it differs from that of the store",
			Password::new, null, part(ConnectionOptions::tls, TlsOptions::keyPassword)),

	SSL_VERIFY_HOST_NAME("sslVerifyHostName",
			"Whether the certificate of a node must contain the host name used to connect; if not, every holder of a "
					+ "trusted certificate can impersonate a node: true or false",
			SettingText::flag, true, (options) -> options.tls() == null || options.tls().verifyHostName());

	private final String key;

	private final String description;

	private final Function<String, Object> parser;

	private final @Nullable Object defaultValue;

	private final Function<ConnectionOptions, @Nullable Object> getter;

	OptionKey(String key, String description, Function<String, Object> parser, @Nullable Object defaultValue,
			Function<ConnectionOptions, @Nullable Object> getter) {
		this.key = key;
		this.description = description;
		this.parser = parser;
		this.defaultValue = defaultValue;
		this.getter = getter;
	}

	/**
	 * Find the option with a key.
	 * @param key the key as in a URL, in any letter case
	 * @return the option, if there is one
	 */
	public static Optional<OptionKey> of(String key) {
		return Arrays.stream(values()).filter((candidate) -> candidate.key.equalsIgnoreCase(key.strip())).findFirst();
	}

	/**
	 * Return the keys of all options.
	 * @return the keys, separated by commas
	 */
	public static String all() {
		return Arrays.stream(values()).map((option) -> option.key).collect(Collectors.joining(", "));
	}

	/**
	 * Return the key as in a URL.
	 * @return the key
	 */
	public String key() {
		return this.key;
	}

	/**
	 * Return the description of the option.
	 * @return the description for users
	 */
	public String description() {
		return this.description;
	}

	/**
	 * Return whether the value must not appear in messages, logs or URLs.
	 * @return {@code true} for a password
	 */
	public boolean isSecret() {
		return this == SSL_KEY_PASSWORD || this == SSL_KEY_STORE_PASSWORD || this == SSL_TRUST_STORE_PASSWORD;
	}

	boolean isTls() {
		return compareTo(SSL) >= 0;
	}

	@Nullable Object defaultValue() {
		return this.defaultValue;
	}

	@Nullable Object value(ConnectionOptions options) {
		return this.getter.apply(options);
	}

	/**
	 * Parse a value.
	 * @throws IllegalArgumentException if the value is not valid; the message names the
	 * key and the value
	 */
	Object parse(String value) {
		try {
			return this.parser.apply(value);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					this.key + "=" + (isSecret() ? "***" : value) + " is not valid: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Return the value of the option as text.
	 * @param options the options
	 * @return the value, or {@code null} if it is not set and has no default
	 */
	public @Nullable String get(ConnectionOptions options) {
		Object value = value(options);
		if (value instanceof Duration duration) {
			return duration.toMillis() + "ms";
		}
		if (value instanceof Password password) {
			return password.value();
		}
		if (value instanceof TransactionMode mode) {
			return mode.name().toLowerCase(Locale.ROOT);
		}
		return (value != null) ? value.toString() : null;
	}

	/**
	 * Read a time in whole milliseconds. Less than one would become 0, which means no
	 * limit.
	 */
	private static Duration duration(String value) {
		Duration time = SettingText.time(value);
		if (!time.isZero() && time.compareTo(Duration.ofMillis(1)) < 0) {
			throw new IllegalArgumentException("use 0 or at least 1ms");
		}
		if (time.compareTo(Duration.ofMillis(Long.MAX_VALUE)) > 0) {
			throw new IllegalArgumentException("use a shorter time");
		}
		return Duration.ofMillis(time.toMillis());
	}

	private static int size(String value) {
		long bytes = SettingText.bytes(value);
		if (bytes != (int) bytes) {
			throw new IllegalArgumentException("use less than 2GB");
		}
		return (int) bytes;
	}

	private static TransactionMode mode(String value) {
		for (TransactionMode mode : TransactionMode.values()) {
			if (mode.name().equalsIgnoreCase(value)) {
				return mode;
			}
		}
		throw new IllegalArgumentException("use immediate, deferred, exclusive or isolation");
	}

	private static Path file(String value) {
		if (value.isEmpty()) {
			throw new IllegalArgumentException("the path is empty: set the path of a file");
		}
		return Path.of(value);
	}

	private static <T> Function<ConnectionOptions, @Nullable Object> part(Function<ConnectionOptions, @Nullable T> part,
			Function<T, @Nullable Object> getter) {
		return (options) -> Optional.ofNullable(part.apply(options)).map(getter).orElse(null);
	}

	private static int number(String value) {
		try {
			return Integer.parseInt(value);
		}
		catch (NumberFormatException ex) {
			throw new IllegalArgumentException("use a whole number", ex);
		}
	}

}
