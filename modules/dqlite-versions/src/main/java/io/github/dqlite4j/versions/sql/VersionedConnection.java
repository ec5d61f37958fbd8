package io.github.dqlite4j.versions.sql;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.jdbc.ConnectionExtension.Databases;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.history.BranchVersions;

/**
 * A connection to a branch or an earlier state. It is a proxy, because most methods are
 * passed to the driver's connection unchanged.
 */
final class VersionedConnection implements InvocationHandler {

	private final Databases databases;

	private final String database;

	/**
	 * The queries for tables and views by name, if the connection reads an earlier state.
	 */
	private Map<String, String> past = Map.of();

	private final boolean fixed;

	private final Interpreter interpreter = new Interpreter(this);

	private final Connection proxy = (Connection) Proxy.newProxyInstance(getClass().getClassLoader(),
			new Class<?>[] { Connection.class }, this);

	private Connection connection;

	private BranchVersions versions;

	private VersionedConnection(Databases databases, String database, DataVersion version) throws SQLException {
		this.databases = databases;
		this.database = database;
		this.fixed = version.branch() != null;
		String branch = (version.branch() != null) ? version.branch() : Versions.MAIN;
		this.connection = BranchVersions.connect(databases, database, branch);
		this.versions = versions(this.connection, branch);
	}

	private BranchVersions versions(Connection connection, String branch) {
		return new BranchVersions(connection, this.databases, this.database, branch,
				(version) -> open(this.databases, this.database, version));
	}

	/**
	 * Open a connection.
	 * @param databases opens connections of the driver
	 * @param database the name of the database
	 * @param version the version of the data
	 */
	static Connection open(Databases databases, String database, DataVersion version) throws SQLException {
		VersionedConnection connection = new VersionedConnection(databases, database, version);
		try {
			if (version.at() != null) {
				String hash = connection.versions.resolve(version.at()).hash();
				connection.use(connection.versions.branchWith(hash));
				connection.past = connection.versions.past(hash, version.at());
				connection.connection.setReadOnly(true);
			}
			return connection.proxy;
		}
		catch (SQLException ex) {
			connection.connection.close();
			throw ex;
		}
	}

	BranchVersions versions() {
		return this.versions;
	}

	Map<String, String> past() {
		return this.past;
	}

	Connection proxy() {
		return this.proxy;
	}

	Connection connection() {
		return this.connection;
	}

	Interpreter interpreter() {
		return this.interpreter;
	}

	/**
	 * Reject a checkout if the URL contains the branch, as for a connection pool.
	 * Otherwise, the connection would return to the pool on another branch.
	 */
	void requireCheckoutAllowed() throws SQLException {
		if (this.fixed) {
			throw new SQLException("This connection is fixed to the branch '" + this.versions.branch()
					+ "' by its URL: open another one with branch=…, or use VersionsTemplate.on", "55000");
		}
	}

	/**
	 * Rename a branch, which can be the current one.
	 */
	void rename(String branch, String name) throws SQLException {
		this.versions.renameBranch(branch, name);
		if (branch.equals(this.versions.branch())) {
			this.versions = versions(this.connection, name);
		}
	}

	/**
	 * Switch to another branch.
	 */
	void use(String branch) throws SQLException {
		if (branch.equals(this.versions.branch())) {
			return;
		}
		Connection former = this.connection;
		boolean readOnly = former.isReadOnly();
		try {
			// only possible outside a transaction
			former.setReadOnly(!readOnly);
			former.setReadOnly(readOnly);
		}
		catch (SQLException ex) {
			throw new SQLException(
					"Can't check out '" + branch + "' in an open transaction: commit or roll it back first", "25001",
					ex);
		}
		Connection next = BranchVersions.connect(this.databases, this.database, branch);
		next.setReadOnly(readOnly);
		next.setAutoCommit(former.getAutoCommit());
		next.setTransactionIsolation(former.getTransactionIsolation());
		next.setClientInfo(former.getClientInfo());
		this.connection = next;
		this.versions = versions(next, branch);
		former.close();
	}

	@Override
	public @Nullable Object invoke(Object self, Method method, Object @Nullable [] arguments) throws Throwable {
		Object first = (arguments != null && arguments.length > 0) ? arguments[0] : null;
		switch (method.getName()) {
			case "createStatement" -> {
				return statement(Statement.class, method, arguments, null);
			}
			case "prepareStatement" -> {
				if (this.interpreter.supports(String.valueOf(first))) {
					return statement(PreparedStatement.class, method, arguments, (String) first);
				}
			}
			case "prepareCall" -> {
				return statement(CallableStatement.class, Connection.class.getMethod("prepareStatement", String.class),
						new Object[] { String.valueOf(first) }, (String) first);
			}
			case "unwrap", "isWrapperFor" -> {
				if (first instanceof Class<?> type && type.isInstance(this.versions)) {
					return method.getName().equals("unwrap") ? this.versions : Boolean.TRUE;
				}
			}
			case "equals" -> {
				return first == self;
			}
			case "hashCode" -> {
				return System.identityHashCode(self);
			}
			default -> {
			}
		}
		return delegate(this.connection, method, arguments);
	}

	private Object statement(Class<?> type, Method factory, Object @Nullable [] arguments, @Nullable String sql)
			throws Throwable {
		return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type },
				new VersionedStatement(this, factory, arguments, sql));
	}

	static @Nullable Object delegate(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
		try {
			return method.invoke(target, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getCause();
		}
	}

}
