package io.github.dqlite4j.spring.internal.pool;

import java.util.Properties;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.jdbc.DqliteUrl;
import org.jspecify.annotations.Nullable;

/**
 * Connection options that a URL does not contain.
 *
 * @param secrets the passwords, by their keys in the URL
 * @param context supplies the SSL context, or {@code null} if the URL configures TLS
 */
public record HiddenOptions(Properties secrets, @Nullable Supplier<SSLContext> context) {

	/**
	 * Find the options that the URL does not contain.
	 * @param options the options
	 * @return the hidden options, or {@code null} if there are none
	 */
	public static @Nullable HiddenOptions of(ConnectionOptions options) {
		Properties secrets = DqliteUrl.secrets(options);
		TlsOptions tls = options.tls();
		Supplier<SSLContext> context = (tls != null) ? tls.sslContext() : null;
		return (secrets.isEmpty() && context == null) ? null : new HiddenOptions(secrets, context);
	}

	/**
	 * Combine the URL, the properties and the hidden options.
	 * @param url the URL
	 * @param properties the driver properties of the pool, if any
	 * @return the combined options
	 * @throws IllegalArgumentException if a value is not valid
	 */
	ConnectionOptions complete(String url, @Nullable Properties properties) {
		Properties all = new Properties();
		all.putAll(this.secrets);
		if (properties != null) {
			all.putAll(properties);
		}
		ConnectionOptions options = DqliteUrl.parse(url, all);
		Supplier<SSLContext> own = this.context;
		return (own != null) ? options.toBuilder().sslContext(own).build() : options;
	}

	/**
	 * Contains no passwords.
	 */
	@Override
	public String toString() {
		return "HiddenOptions";
	}

}
