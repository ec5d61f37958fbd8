package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.lang.ref.Reference;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Properties;
import java.util.logging.Logger;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.internal.ConnectionGate;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC driver for dqlite. Its URLs have the form {@code
 * jdbc:dqlite://host[:port][,host[:port]]…/database[?key=value[&…]]};
 * {@link #getPropertyInfo} lists the keys. The driver registers itself when it is loaded.
 */
public final class DqliteDriver implements Driver {

	static {
		try {
			DriverManager.registerDriver(new DqliteDriver());
		}
		catch (SQLException ex) {
			throw new ExceptionInInitializerError(ex);
		}
	}

	/**
	 * Connect to the leader of a cluster.
	 * @param url the URL
	 * @param info more options, with the same keys; {@code user} and {@code password} are
	 * ignored, unless the password is the secret of the cluster
	 * @return the connection, or {@code null} if the URL belongs to another driver
	 * @throws SQLException with SQLState 08001 if the URL is not valid or no leader is
	 * found in time
	 */
	@Override
	public @Nullable Connection connect(String url, @Nullable Properties info) throws SQLException {
		return acceptsURL(url) ? connect(parse(url, info), DriverManager.getLoginTimeout()) : null;
	}

	/**
	 * Connect within a login timeout. It only limits the first search for a leader, so it
	 * does not become a part of the options.
	 * @param loginTimeout the seconds, or 0 to rely on the leader timeout
	 */
	static Connection connect(ConnectionOptions options, int loginTimeout) throws SQLException {
		try {
			ConnectionGate.pass(options.nodes().get(0).toString());
		}
		catch (IOException ex) {
			throw SqlExceptions.cannotConnect(ex);
		}
		Duration limit = Duration.ofSeconds(loginTimeout);
		if (loginTimeout <= 0 || limit.compareTo(options.leaderTimeout()) >= 0) {
			return DqliteConnection.connect(options);
		}
		Cluster cluster = Cluster.shared(options);
		try {
			cluster.openSession(Deadline.after(limit)).close();
			return DqliteConnection.connect(options);
		}
		catch (IOException ex) {
			throw SqlExceptions.cannotConnect(ex);
		}
		finally {
			// the connection begins with the leader that was found
			Reference.reachabilityFence(cluster);
		}
	}

	static ConnectionOptions parse(String url, @Nullable Properties info) throws SQLException {
		try {
			return DqliteUrl.parse(url, (info != null) ? info : new Properties());
		}
		catch (IllegalArgumentException ex) {
			throw new SQLNonTransientConnectionException(ex.getMessage(),
					SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION, ex);
		}
	}

	@Override
	public boolean acceptsURL(String url) {
		return DqliteUrl.accepts(url);
	}

	@Override
	public DriverPropertyInfo[] getPropertyInfo(String url, @Nullable Properties info) throws SQLException {
		ConnectionOptions options = parse(url, info);
		return Arrays.stream(OptionKey.values()).map((key) -> {
			DriverPropertyInfo property = new DriverPropertyInfo(key.key(), key.isSecret() ? null : key.get(options));
			property.description = key.description();
			return property;
		}).toArray(DriverPropertyInfo[]::new);
	}

	@Override
	public int getMajorVersion() {
		return ProductVersion.DRIVER.major();
	}

	@Override
	public int getMinorVersion() {
		return ProductVersion.DRIVER.minor();
	}

	/**
	 * Return {@code false}: the compliance tests of JDBC require stored procedures and
	 * entry-level SQL-92.
	 */
	@Override
	public boolean jdbcCompliant() {
		return false;
	}

	@Override
	public Logger getParentLogger() throws SQLFeatureNotSupportedException {
		throw new SQLFeatureNotSupportedException("The dqlite driver uses SLF4J for logging");
	}

}
