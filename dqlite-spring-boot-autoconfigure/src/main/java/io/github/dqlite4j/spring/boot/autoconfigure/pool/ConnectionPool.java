package io.github.dqlite4j.spring.boot.autoconfigure.pool;

import org.jspecify.annotations.Nullable;

/**
 * Common interface of the supported connection pools.
 */
public interface ConnectionPool {

	/**
	 * Return the URL of the pool.
	 * @return the URL, or {@code null} if it has none
	 */
	@Nullable String url();

	/**
	 * Enable the validation of connections, unless the pool always validates them. Must
	 * be called before the properties of the pool are bound, so that they take
	 * precedence.
	 */
	void validateOnBorrow();

	/**
	 * Make the pool connect with options that its URL does not contain. Does nothing if
	 * the pool has its own data source or driver.
	 * @param options the options
	 * @throws IllegalArgumentException if the options contradict the URL or the driver
	 * properties of the pool
	 */
	void connectBy(HiddenOptions options);

	/**
	 * Make the pool tell a connection when it is lent and returned, so that it undoes
	 * what a borrower has left. Must be called last before the pool starts.
	 */
	void resetOnReturn();

	/**
	 * Close idle connections at once and, if the pool supports it, the others when they
	 * are returned. May wait for the network.
	 */
	void evict();

}
