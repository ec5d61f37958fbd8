package io.github.dqlite4j.tool.backup;

import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import java.util.ServiceLoader;

import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import org.jspecify.annotations.Nullable;

/**
 * A connection to another database with its own JDBC driver, in a read-only transaction
 * that sees one state of the data.
 *
 * @param connection the connection
 * @param drivers the class loader of the driver
 */
record ForeignDatabase(Connection connection, URLClassLoader drivers) implements Closeable {

	/**
	 * Connect to a database.
	 * @param url its JDBC URL
	 * @param jar the jar of its JDBC driver
	 * @return the connection, to be closed
	 */
	static ForeignDatabase open(String url, @Nullable Path jar) throws IOException, SQLException {
		if (jar == null || !Files.isRegularFile(jar)) {
			throw new CommandFailure(ExitStatus.USAGE, ((jar != null) ? "the file " + jar + " does not exist"
					: "the JDBC driver of the database is missing") + ": use --driver FILE with its jar", null);
		}
		URLClassLoader drivers = new URLClassLoader(new URL[] { jar.toUri().toURL() },
				ClassLoader.getPlatformClassLoader());
		Connection connection = null;
		try {
			for (Driver driver : ServiceLoader.load(Driver.class, drivers)) {
				connection = (connection != null) ? connection : driver.connect(url, new Properties());
			}
			if (connection == null) {
				throw new CommandFailure(ExitStatus.USAGE,
						"the driver " + jar + " does not accept the URL " + withoutParameters(url), null);
			}
			connection.setReadOnly(true);
			connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
			connection.setAutoCommit(false);
			return new ForeignDatabase(connection, drivers);
		}
		finally {
			if (connection == null) {
				drivers.close();
			}
		}
	}

	/**
	 * Return a URL without its parameters, which can contain a password.
	 */
	static String withoutParameters(String url) {
		return url.split("[?;]")[0];
	}

	@Override
	public void close() throws IOException {
		try (this.drivers) {
			this.connection.close();
		}
		catch (SQLException ex) {
			throw new IOException("The connection to the other database can't be closed", ex);
		}
	}

}
