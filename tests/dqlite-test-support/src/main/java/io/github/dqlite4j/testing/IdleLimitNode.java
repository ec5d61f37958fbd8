package io.github.dqlite4j.testing;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import javax.sql.DataSource;

/**
 * A node that soon rolls back an idle transaction which blocks another writer.
 */
public final class IdleLimitNode implements AutoCloseable {

	private final NodeProcess node;

	/**
	 * Start the node.
	 * @param directory its data directory
	 */
	public IdleLimitNode(Path directory) {
		this.node = NodeProcess.launch(directory, "--idle-transaction-timeout", "200ms").awaitReady();
	}

	/**
	 * Return the URL of a database. Another URL has another write queue in the driver, so
	 * that its writers wait on the node, like those of another process.
	 */
	public String url() {
		return "jdbc:dqlite://" + this.node.address() + "/app";
	}

	/**
	 * Open a connection to the database.
	 */
	public Connection connect() throws SQLException {
		return DriverManager.getConnection(url());
	}

	/**
	 * Wait for the write lock much longer than the limit, and assert that its holder
	 * keeps it.
	 */
	public void waitForTheLockInVain() {
		assertFails("40001", () -> writeAsAnother("1s"));
	}

	/**
	 * Assert that a connection loses the write lock if it idles, and goes on afterwards.
	 */
	public void assertMayNotIdle(Connection connection) throws SQLException {
		connection.setAutoCommit(false);
		Sql.execute(connection, "create table idle (a)");
		writeAsAnother("60s");
		assertFails("25P03", connection::commit);
		connection.rollback();
		Sql.execute(connection, "create table idle (a)");
		connection.commit();
	}

	private static void assertFails(String state, Action action) {
		try {
			action.run();
		}
		catch (SQLException ex) {
			if (state.equals(ex.getSQLState())) {
				return;
			}
			throw new AssertionError("Expected the SQLState " + state + ", but got " + ex.getSQLState(), ex);
		}
		throw new AssertionError("Expected a failure with the SQLState " + state);
	}

	private void writeAsAnother(String busyTimeout) throws SQLException {
		Sql.execute(url() + "?busyTimeout=" + busyTimeout, "begin immediate", "create table another (a)", "commit");
	}

	/**
	 * Return a data source that lends a connection, like a pool that resets nothing.
	 */
	public static DataSource lending(Connection connection) {
		Connection lent = proxy(Connection.class, (self, method, arguments) -> {
			try {
				return method.getName().equals("close") ? null : method.invoke(connection, arguments);
			}
			catch (InvocationTargetException ex) {
				throw ex.getCause();
			}
		});
		return proxy(DataSource.class, (self, method, arguments) -> method.getName().equals("getConnection") ? lent
				: method.invoke(lent, arguments));
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type
			.cast(Proxy.newProxyInstance(IdleLimitNode.class.getClassLoader(), new Class<?>[] { type }, handler));
	}

	@Override
	public void close() {
		this.node.close();
	}

	private interface Action {

		void run() throws SQLException;

	}

}
