package io.github.dqlite4j.jdbc;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import java.util.logging.Logger;

import javax.net.ssl.SSLContext;
import javax.sql.DataSource;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.session.Writers;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * {@link DataSource} that opens a new connection for each call of
 * {@link #getConnection()}. For tools, and for connection pools that need a data source.
 */
public final class DqliteDataSource implements DataSource, DqliteWrapper {

	private volatile @Nullable ConnectionOptions options;

	private volatile @Nullable SSLContext sslContext;

	private volatile @Nullable PrintWriter logWriter;

	private volatile int loginTimeout;

	/**
	 * Create a data source. Call {@link #setUrl(String)} before using it.
	 */
	public DqliteDataSource() {
	}

	/**
	 * Create a data source.
	 * @param options the connection options
	 */
	public DqliteDataSource(ConnectionOptions options) {
		this.options = options;
	}

	/**
	 * Return whether a transaction of the current thread holds the write lock or row
	 * locks of any database, or has stepped aside for an inner one. Such a thread must
	 * not wait for a pool whose connections may all be waiting for that lock: give it a
	 * connection from a second pool. The Spring Boot starter does so by itself.
	 * @return whether other writers may be waiting for the current thread
	 */
	public static boolean currentThreadHoldsWriteLock() {
		return Writers.holdsLock(Thread.currentThread());
	}

	/**
	 * Set the URL.
	 * @param url a URL as described in {@link DqliteDriver}
	 * @throws IllegalArgumentException if the URL is not valid, or has certificate files
	 * in addition to an {@code SSLContext}
	 */
	public void setUrl(String url) {
		ConnectionOptions parsed = DqliteUrl.parse(url);
		withContext(parsed, this.sslContext);
		this.options = parsed;
	}

	/**
	 * Encrypt connections with an {@code SSLContext} that contains the trusted
	 * authorities and the certificate of this client. The URL must not contain
	 * certificate files.
	 * @param sslContext the context, or {@code null} to use the options of the URL
	 * @throws IllegalArgumentException if the URL contains certificate files
	 */
	public void setSslContext(@Nullable SSLContext sslContext) {
		ConnectionOptions current = this.options;
		if (current != null) {
			withContext(current, sslContext);
		}
		this.sslContext = sslContext;
	}

	private static ConnectionOptions withContext(ConnectionOptions options, @Nullable SSLContext sslContext) {
		return (sslContext != null) ? options.toBuilder().tls((tls) -> tls.sslContext(sslContext)).build() : options;
	}

	/**
	 * Return the URL without passwords.
	 * @return the URL, or {@code null} if none was set
	 */
	public @Nullable String getUrl() {
		ConnectionOptions current = this.options;
		return (current != null) ? DqliteUrl.format(withContext(current, this.sslContext)) : null;
	}

	/**
	 * Open a connection to the leader.
	 * @return the connection
	 * @throws SQLException with SQLState 08001 if there is no URL or no leader is found
	 * in time
	 */
	@Override
	public Connection getConnection() throws SQLException {
		return getConnection(null, null);
	}

	/**
	 * Open a connection to the leader. dqlite has no users, so the arguments are ignored,
	 * unless the password is the secret of the cluster.
	 */
	@Override
	public Connection getConnection(@Nullable String username, @Nullable String password) throws SQLException {
		ConnectionOptions current = this.options;
		if (current == null) {
			throw new SQLNonTransientConnectionException("The data source has no URL: call setUrl first",
					SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION);
		}
		try {
			current = Passwords.apply(withContext(current, this.sslContext), password);
		}
		catch (IllegalArgumentException ex) {
			throw new SQLNonTransientConnectionException("The password can't be used: " + ex.getMessage(),
					SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION, ex);
		}
		return DqliteDriver.connect(current, this.loginTimeout);
	}

	@Override
	public @Nullable PrintWriter getLogWriter() {
		return this.logWriter;
	}

	@Override
	public void setLogWriter(@Nullable PrintWriter out) {
		this.logWriter = out;
	}

	/**
	 * Limit how long {@link #getConnection()} searches for a leader. The option
	 * {@code leaderTimeout} also applies.
	 * @param seconds the limit, or 0 for none
	 */
	@Override
	public void setLoginTimeout(int seconds) throws SQLException {
		if (seconds < 0) {
			throw SqlExceptions.state("The login timeout " + seconds + " is negative: use 0 for no limit",
					SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		this.loginTimeout = seconds;
	}

	@Override
	public int getLoginTimeout() {
		return this.loginTimeout;
	}

	@Override
	public Logger getParentLogger() throws SQLFeatureNotSupportedException {
		throw new SQLFeatureNotSupportedException("The dqlite driver uses SLF4J for logging");
	}

}
