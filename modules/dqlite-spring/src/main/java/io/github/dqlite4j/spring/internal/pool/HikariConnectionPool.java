package io.github.dqlite4j.spring.internal.pool;

import java.lang.reflect.Field;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.SQLExceptionOverride;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * A pool of HikariCP. It validates connections that were idle for half a second.
 *
 * @param pool the pool
 */
record HikariConnectionPool(HikariDataSource pool) implements ConnectionPool.Bounded {

	private static final @Nullable Field RUNNING_POOL = runningPoolField();

	static @Nullable ConnectionPool of(Object bean) {
		return (bean instanceof HikariDataSource pool) ? new HikariConnectionPool(pool) : null;
	}

	@Override
	public @Nullable String url() {
		return this.pool.getJdbcUrl();
	}

	@Override
	public void validateOnBorrow() {
		// HikariCP validates by default
	}

	/**
	 * Sets a data source, which the pool prefers to its URL. Data source properties would
	 * appear in the log.
	 */
	@Override
	public void connectBy(HiddenOptions options) {
		if (this.pool.getDataSource() == null) {
			this.pool.setDataSource(new DqliteDataSource(
					options.complete(this.pool.getJdbcUrl(), this.pool.getDataSourceProperties())));
		}
	}

	/**
	 * HikariCP only has a switch for all pools, which each reads when it starts.
	 */
	@Override
	public void resetOnReturn() {
		System.getProperties().putIfAbsent("com.zaxxer.hikari.enableRequestBoundaries", "true");
		if (this.pool.getHikariPoolMXBean() == null && this.pool.getExceptionOverride() == null) {
			this.pool.setExceptionOverride(new KeepUsableConnections());
		}
	}

	@Override
	public void evict() {
		HikariPoolMXBean connections = this.pool.getHikariPoolMXBean();
		if (connections != null) {
			connections.softEvictConnections();
		}
	}

	@Override
	public boolean isSubclassed() {
		return this.pool.getClass() != HikariDataSource.class;
	}

	@Override
	public boolean hasInitSql() {
		return this.pool.getConnectionInitSql() != null;
	}

	@Override
	public void close() {
		this.pool.close();
	}

	@Override
	public int active() {
		HikariPoolMXBean connections = this.pool.getHikariPoolMXBean();
		return (connections != null) ? connections.getActiveConnections() : 0;
	}

	@Override
	public int maxSize() {
		return this.pool.getMaximumPoolSize();
	}

	/**
	 * One thread connects, and it sleeps for 30 ms after each connection.
	 */
	@Override
	public boolean connectsOneByOne() {
		return true;
	}

	@Override
	public Bounded copy(CopySettings settings) {
		HikariDataSource copy = new HikariDataSource();
		this.pool.copyStateTo(copy);
		copy.setPoolName(Objects.requireNonNullElse(this.pool.getPoolName(), "HikariPool") + settings.suffix());
		copy.setMaximumPoolSize(settings.maxSize());
		if (!settings.keepsIdle()) {
			copy.setMinimumIdle(0);
		}
		else if (copy.getMinimumIdle() < 0) {
			copy.setMinimumIdle(maxSize());
		}
		Duration longestIdle = settings.longestIdle();
		if (longestIdle != null && (copy.getIdleTimeout() == 0 || copy.getIdleTimeout() > longestIdle.toMillis())) {
			copy.setIdleTimeout(longestIdle.toMillis());
		}
		// how HikariCP stores a timeout of 0
		if (copy.getConnectionTimeout() == Integer.MAX_VALUE) {
			copy.setConnectionTimeout(settings.longestWait().toMillis());
		}
		// without a leader, the first borrower fails as those of a running pool do
		copy.setInitializationFailTimeout(-1);
		copy.setRegisterMbeans(false);
		copy.setHealthCheckRegistry(null);
		if (copy.getMetricRegistry() != null) {
			copy.setMetricRegistry(null);
		}
		else {
			copy.setMetricsTrackerFactory(null);
		}
		return new HikariConnectionPool(copy);
	}

	/**
	 * Boot reads the field {@code pool} for {@code jdbc.connections.active} and
	 * {@code jdbc.connections.idle}.
	 */
	@Override
	public void shareState(Object proxy) {
		if (RUNNING_POOL != null && ReflectionUtils.getField(RUNNING_POOL, proxy) == null && this.pool.isRunning()) {
			ReflectionUtils.setField(RUNNING_POOL, proxy, this.pool.getHikariPoolMXBean());
		}
	}

	private static @Nullable Field runningPoolField() {
		Field field = ReflectionUtils.findField(HikariDataSource.class, "pool");
		return (field != null && field.trySetAccessible()) ? field : null;
	}

	/**
	 * Keeps a connection after failures from which it recovers. An evicted one can't roll
	 * back, and Spring would report that in place of the failure.
	 */
	private static final class KeepUsableConnections implements SQLExceptionOverride {

		private static final Set<String> STATES = Set.of(SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION,
				SqlState.TRANSACTION_RESOLUTION_UNKNOWN, SqlState.ADMIN_SHUTDOWN);

		@java.lang.Override
		public Override adjudicate(SQLException ex) {
			return STATES.contains(String.valueOf(ex.getSQLState())) ? Override.DO_NOT_EVICT : Override.CONTINUE_EVICT;
		}

	}

}
