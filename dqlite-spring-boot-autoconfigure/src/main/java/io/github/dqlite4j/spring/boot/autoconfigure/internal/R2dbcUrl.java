package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.r2dbc.DqliteConnectionFactoryProvider;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Option;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * A dqlite URL in {@code spring.r2dbc.url}. Without a URL of the data source, it names
 * the cluster also for migrations, health and backups.
 */
public final class R2dbcUrl {

	/**
	 * The name of the property.
	 */
	public static final String PROPERTY = "spring.r2dbc.url";

	private static final String PROVIDER = "io.github.dqlite4j.r2dbc.DqliteConnectionFactoryProvider";

	private static final Pattern DQLITE = Pattern.compile("\\s*r2dbcs?:(\\w+:)*dqlite:");

	private R2dbcUrl() {
	}

	/**
	 * Return whether the property is set, for whatever database.
	 */
	public static boolean isSet(Environment environment) {
		return StringUtils.hasText(text(environment, PROPERTY));
	}

	/**
	 * Return whether the property names the application's cluster.
	 */
	public static boolean selectsCluster(Environment environment) {
		return DQLITE.matcher(text(environment, PROPERTY)).lookingAt()
				&& !StringUtils.hasText(text(environment, "spring.datasource.url"))
				&& ClassUtils.isPresent(PROVIDER, R2dbcUrl.class.getClassLoader());
	}

	private static String text(Environment environment, String name) {
		try {
			return environment.getProperty(name, "");
		}
		catch (IllegalArgumentException ex) {
			// a placeholder that can't be resolved is reported when the property is bound
			return "${}";
		}
	}

	/**
	 * Return the options of the URL, if any, and of the properties that complete it.
	 */
	public static ConnectionFactoryOptions options(Environment environment) {
		ConnectionFactoryOptions.Builder builder = ConnectionFactoryOptions.builder();
		if (isSet(environment)) {
			String name = text(environment, "spring.r2dbc.name");
			if (StringUtils.hasText(name)) {
				builder.option(ConnectionFactoryOptions.DATABASE, name);
			}
			builder.from(ConnectionFactoryOptions.parse(text(environment, PROPERTY).strip()));
		}
		Binder.get(environment)
			.bind("spring.r2dbc.properties", Bindable.mapOf(String.class, String.class))
			.orElseGet(Map::of)
			.forEach((key, value) -> builder.option(Option.valueOf(key), value));
		return builder.build();
	}

	/**
	 * Return the password in the URL, or an empty text.
	 */
	public static String password(Environment environment) {
		return Objects.toString(options(environment).getValue(ConnectionFactoryOptions.PASSWORD), "");
	}

	/**
	 * Return the JDBC URL with the same meaning, including the passwords of keys, but
	 * without a secret.
	 */
	public static String asJdbcUrl(Environment environment) {
		// behind a pool or a proxy, the protocol is the name of the driver
		ConnectionOptions options = DqliteConnectionFactoryProvider
			.connectionOptions(options(environment).mutate().option(ConnectionFactoryOptions.PROTOCOL, "").build());
		StringBuilder url = new StringBuilder(DqliteUrl.format(options));
		DqliteUrl.secrets(options)
			.forEach((key, value) -> url.append((url.indexOf("?") < 0) ? '?' : '&')
				.append(key)
				.append('=')
				.append(URLEncoder.encode(value.toString(), StandardCharsets.UTF_8).replace("+", "%20")));
		return url.toString();
	}

}
