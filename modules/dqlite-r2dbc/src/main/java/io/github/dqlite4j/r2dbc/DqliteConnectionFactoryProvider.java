package io.github.dqlite4j.r2dbc;

import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.ConnectionFactoryProvider;
import io.r2dbc.spi.Option;

/**
 * Provides connection factories for
 * {@code r2dbc:dqlite://host[:port][,host[:port]]…/database[?key=value[&…]]}. The keys
 * are those of the JDBC driver, and R2DBC's {@code lockWaitTimeout} and
 * {@code statementTimeout}.
 */
public final class DqliteConnectionFactoryProvider implements ConnectionFactoryProvider {

	/**
	 * The name of the driver in URLs, and of the database in the metadata.
	 */
	public static final String DRIVER = "dqlite";

	/**
	 * Supplies the context for each new TLS connection, in place of the keys that name
	 * files.
	 */
	public static final Option<Supplier<SSLContext>> SSL_CONTEXT = Option.valueOf("sslContext");

	/**
	 * Convert the options of the JDBC driver to those of R2DBC.
	 * @param options the options of the JDBC driver
	 * @return options for {@link ConnectionFactories#get(ConnectionFactoryOptions)}
	 */
	public static ConnectionFactoryOptions factoryOptions(ConnectionOptions options) {
		return FactoryOptions.format(options);
	}

	/**
	 * Convert the options of R2DBC to those of the JDBC driver.
	 * @param options the options of R2DBC; those of its pool are ignored
	 * @return options for a {@link DqliteDataSource}
	 * @throws IllegalArgumentException if an option is unknown or not valid
	 */
	public static ConnectionOptions connectionOptions(ConnectionFactoryOptions options) {
		return FactoryOptions.parse(options).connection();
	}

	@Override
	public ConnectionFactory create(ConnectionFactoryOptions options) {
		return new DqliteConnectionFactory(FactoryOptions.parse(Errors.required(options, "options")));
	}

	@Override
	public boolean supports(ConnectionFactoryOptions options) {
		return DRIVER.equals(Errors.required(options, "options").getValue(ConnectionFactoryOptions.DRIVER));
	}

	@Override
	public String getDriver() {
		return DRIVER;
	}

}
