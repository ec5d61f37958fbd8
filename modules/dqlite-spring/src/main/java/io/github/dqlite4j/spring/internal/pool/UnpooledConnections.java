package io.github.dqlite4j.spring.internal.pool;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * A data source that opens a new connection to the leader for each request.
 *
 * @param source the data source
 */
record UnpooledConnections(SimpleDriverDataSource source) implements ConnectionPool {

	static @Nullable ConnectionPool of(Object bean) {
		return (bean instanceof SimpleDriverDataSource source) ? new UnpooledConnections(source) : null;
	}

	@Override
	public @Nullable String url() {
		return this.source.getUrl();
	}

	@Override
	public void validateOnBorrow() {
		// every connection is new
	}

	@Override
	public void connectBy(HiddenOptions options) {
		this.source.setDriver(new HiddenOptionsDriver(options));
	}

	@Override
	public void resetOnReturn() {
		// no connection is used twice
	}

	@Override
	public void evict() {
		// there are no idle connections
	}

}
