package io.github.dqlite4j.spring.internal.pool;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;

import org.apache.commons.dbcp2.BasicDataSource;
import org.apache.commons.dbcp2.DelegatingConnection;
import org.apache.commons.dbcp2.PoolableConnectionFactory;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections for DBCP that notice when they are lent and returned. DBCP neither
 * calls {@link Connection#endRequest()} nor has listeners.
 */
final class DbcpDriver extends DelegatingDriver {

	private final BasicDataSource pool;

	DbcpDriver(Driver driver, BasicDataSource pool) {
		super(driver);
		this.pool = pool;
	}

	@Override
	public @Nullable Connection connect(String url, @Nullable Properties info) throws SQLException {
		Connection connection = super.connect(url, info);
		return (connection != null) ? new LentConnection(connection, this.pool) : null;
	}

	private static final class LentConnection extends DelegatingConnection<Connection> {

		private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

		private final Connection target;

		private final BasicDataSource pool;

		LentConnection(Connection target, BasicDataSource pool) {
			super(target);
			this.target = target;
			this.pool = pool;
			setCacheState(false);
		}

		@Override
		protected void activate() {
			super.activate();
			try {
				this.target.beginRequest();
			}
			catch (SQLException ex) {
				throw new IllegalStateException("The connection can't be lent: " + ex.getMessage(), ex);
			}
		}

		/**
		 * This is the only call that reaches a connection on each return. Applications
		 * make it too, so the caller decides.
		 */
		@Override
		public void clearWarnings() throws SQLException {
			super.clearWarnings();
			if (isCalledByPool()) {
				if (!this.pool.getRollbackOnReturn() && this.pool.getAutoCommitOnReturn()) {
					// commits, as the pool is about to do
					this.target.setAutoCommit(true);
				}
				this.target.endRequest();
			}
		}

		private static boolean isCalledByPool() {
			return STACK.walk((frames) -> frames.map(StackWalker.StackFrame::getDeclaringClass)
				.filter((caller) -> !DelegatingConnection.class.isAssignableFrom(caller))
				.findFirst()
				.filter(PoolableConnectionFactory.class::isAssignableFrom)
				.isPresent());
		}

	}

}
