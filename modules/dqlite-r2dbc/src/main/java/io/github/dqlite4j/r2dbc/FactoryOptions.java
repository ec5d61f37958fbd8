package io.github.dqlite4j.r2dbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.net.ssl.SSLContext;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Option;
import org.jspecify.annotations.Nullable;

/**
 * The options of a connection factory. The JDBC driver checks them.
 *
 * @param connection the options of the JDBC driver
 * @param statementTimeout the time until the first response; zero for no limit
 */
record FactoryOptions(ConnectionOptions connection, Duration statementTimeout) {

	private static final Set<String> LOCATION = Set.of("driver", "protocol", "host", "port", "database");

	/**
	 * The pool and the proxy of R2DBC pass their own options on to the driver.
	 */
	private static final Set<String> OF_WRAPPERS = Set.of("acquireRetry", "backgroundEvictionInterval", "initialSize",
			"maxSize", "minIdle", "maxLifeTime", "maxAcquireTime", "maxIdleTime", "maxCreateConnectionTime",
			"maxValidationTime", "poolName", "postAllocate", "preRelease", "registerJmx", "validationQuery",
			"validationDepth", "proxyListener");

	private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):\\d+");

	static FactoryOptions parse(ConnectionFactoryOptions options) {
		Properties properties = new Properties();
		Duration statementTimeout = Duration.ZERO;
		for (Option<?> option : keys(options)) {
			String key = option.name();
			Object value = options.getRequiredValue(option);
			if (key.equalsIgnoreCase("statementTimeout")) {
				statementTimeout = duration(key, value);
			}
			else if (key.equalsIgnoreCase("lockWaitTimeout")) {
				if (options.hasOption(Option.valueOf("busyTimeout"))) {
					throw invalid("lockWaitTimeout and busyTimeout are the same setting: remove one of them");
				}
				properties.setProperty("busyTimeout", Transactions.lockWaitMillis(duration(key, value)) + "ms");
			}
			else if (!LOCATION.contains(key) && !OF_WRAPPERS.contains(key)
					&& !option.equals(DqliteConnectionFactoryProvider.SSL_CONTEXT)) {
				properties.setProperty(key, value.toString());
			}
		}
		String url = url(options);
		ConnectionOptions parsed;
		try {
			parsed = DqliteUrl.parse(url, properties);
		}
		catch (IllegalArgumentException ex) {
			// the message of the cause does not speak of a JDBC URL
			throw invalid(Objects.requireNonNullElse(ex.getCause(), ex).getMessage());
		}
		return new FactoryOptions(withSslContext(parsed, options), statementTimeout);
	}

	FactoryOptions with(DataVersion version) {
		ConnectionOptions.Builder builder = this.connection.toBuilder();
		if (version.branch() != null) {
			builder.set(OptionKey.BRANCH, version.branch());
		}
		if (version.at() != null) {
			builder.set(OptionKey.AT, version.at());
		}
		return new FactoryOptions(builder.build(), this.statementTimeout);
	}

	/**
	 * Only the filter of a builder gets to see all keys.
	 */
	private static List<Option<?>> keys(ConnectionFactoryOptions options) {
		List<Option<?>> keys = new ArrayList<>();
		ConnectionFactoryOptions.builder().from(options, keys::add);
		return keys;
	}

	private static String url(ConnectionFactoryOptions options) {
		Object protocol = options.getValue(ConnectionFactoryOptions.PROTOCOL);
		if (protocol != null && !protocol.toString().isEmpty()) {
			throw invalid("the protocol " + protocol + " is unknown: remove it");
		}
		Object hosts = options.getValue(ConnectionFactoryOptions.HOST);
		Object database = options.getValue(ConnectionFactoryOptions.DATABASE);
		if (hosts == null || database == null) {
			throw invalid("the " + ((hosts == null) ? "host" : "database")
					+ " is missing: use the form r2dbc:dqlite://host:port,host:port/database?key=value");
		}
		Object port = options.getValue(ConnectionFactoryOptions.PORT);
		String location = Arrays.stream(hosts.toString().split(","))
			.map(String::strip)
			.map((host) -> (port == null || WITH_PORT.matcher(host).matches()) ? host : host + ":" + port)
			.collect(Collectors.joining(",", "", "/" + database));
		if (location.contains("?")) {
			throw invalid("the host or the database contains a question mark: set each key as an option of its own");
		}
		return DqliteUrl.PREFIX + "//" + location;
	}

	private static Duration duration(String key, Object value) {
		String text = value.toString().strip();
		try {
			return Errors.timeout(SettingText.time(text));
		}
		catch (IllegalArgumentException ex) {
			throw invalid("the value '" + text + "' of " + key + " is not a time: use a form such as 5s or PT5S");
		}
	}

	private static ConnectionOptions withSslContext(ConnectionOptions parsed, ConnectionFactoryOptions options) {
		Object value = options.getValue(DqliteConnectionFactoryProvider.SSL_CONTEXT);
		if (value == null) {
			return parsed;
		}
		if (!(value instanceof Supplier<?>)) {
			throw invalid("sslContext must be a Supplier<SSLContext>: in a URL, use sslRootCert and its like");
		}
		return parsed.toBuilder()
			.sslContext(Objects.requireNonNull(DqliteConnectionFactoryProvider.SSL_CONTEXT.cast(value)))
			.build();
	}

	private static IllegalArgumentException invalid(@Nullable String reason) {
		return new IllegalArgumentException("The R2DBC options of dqlite can't be used: " + reason);
	}

	static ConnectionFactoryOptions format(ConnectionOptions options) {
		ConnectionFactoryOptions.Builder builder = ConnectionFactoryOptions.builder()
			.option(ConnectionFactoryOptions.DRIVER, DqliteConnectionFactoryProvider.DRIVER)
			.option(ConnectionFactoryOptions.HOST,
					options.nodes().stream().map(Object::toString).collect(Collectors.joining(",")))
			.option(ConnectionFactoryOptions.DATABASE, options.database().value());
		ConnectionOptions defaults = ConnectionOptions.builder()
			.nodes(options.nodes())
			.database(options.database().value())
			.build();
		for (OptionKey key : OptionKey.values()) {
			String value = key.get(options);
			boolean isFixed = key == OptionKey.READ_TIMEOUT && options.fixedReadTimeout();
			if (value != null && (isFixed || !value.equals(key.get(defaults)))) {
				builder.option(key.isSecret() ? Option.sensitiveValueOf(key.key()) : Option.valueOf(key.key()), value);
			}
		}
		TlsOptions tls = options.tls();
		Supplier<SSLContext> context = (tls != null) ? tls.sslContext() : null;
		if (context != null) {
			builder.option(DqliteConnectionFactoryProvider.SSL_CONTEXT, context);
		}
		return builder.build();
	}

}
