package io.github.dqlite4j.spring.internal.pool;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import org.apache.tomcat.jdbc.pool.DataSource;
import org.apache.tomcat.jdbc.pool.PoolProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.util.StringUtils;

/**
 * A pool of Tomcat JDBC. It does not validate connections by default, because Boot has no
 * validation query for dqlite. None is needed.
 *
 * @param pool the pool
 */
record TomcatConnectionPool(DataSource pool) implements ConnectionPool.Bounded {

	static @Nullable ConnectionPool of(Object bean) {
		return (bean instanceof DataSource pool) ? new TomcatConnectionPool(pool) : null;
	}

	@Override
	public @Nullable String url() {
		return this.pool.getUrl();
	}

	@Override
	public void validateOnBorrow() {
		this.pool.setTestOnBorrow(true);
	}

	@Override
	public void connectBy(HiddenOptions options) {
		if (this.pool.getDataSource() == null) {
			this.pool
				.setDataSource(new DqliteDataSource(options.complete(this.pool.getUrl(), this.pool.getDbProperties())));
		}
	}

	@Override
	public void resetOnReturn() {
		String own = TomcatRequestInterceptor.class.getName();
		String others = this.pool.getJdbcInterceptors();
		if (!StringUtils.hasText(others)) {
			this.pool.setJdbcInterceptors(own);
		}
		else if (!others.contains(own)) {
			this.pool.setJdbcInterceptors(own + ";" + others);
		}
	}

	/**
	 * Evict the connections, except in an unused pool, which would open its initial
	 * connections first.
	 */
	@Override
	public void evict() {
		if (this.pool.getPoolSize() > 0) {
			this.pool.purge();
		}
	}

	@Override
	public boolean isSubclassed() {
		return this.pool.getClass() != DataSource.class;
	}

	@Override
	public boolean hasInitSql() {
		return this.pool.getInitSQL() != null;
	}

	@Override
	public void close() {
		this.pool.close();
	}

	@Override
	public int active() {
		// an unused pool would open its initial connections
		return (this.pool.getPoolSize() > 0) ? this.pool.getActive() : 0;
	}

	@Override
	public int maxSize() {
		return (this.pool.getMaxActive() > 0) ? this.pool.getMaxActive() : PoolProperties.DEFAULT_MAX_ACTIVE;
	}

	@Override
	public Bounded copy(CopySettings settings) {
		PoolProperties copy = new PoolProperties();
		// the name of the class would replace the validator itself
		BeanUtils.copyProperties(this.pool.getPoolProperties(), copy, "validatorClassName");
		copy.setName(copy.getName() + settings.suffix());
		copy.setMaxActive(settings.maxSize());
		if (copy.getMaxWait() <= 0) {
			copy.setMaxWait((int) settings.longestWait().toMillis());
		}
		if (!settings.keepsIdle()) {
			copy.setInitialSize(0);
			copy.setMinIdle(0);
		}
		copy.setJmxEnabled(false);
		return new TomcatConnectionPool(new DataSource(copy));
	}

}
