package io.github.dqlite4j.spring.internal.pool;

import java.sql.SQLException;
import java.time.Duration;

import javax.sql.DataSource;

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

	/**
	 * A pool with a limited number of connections, for which borrowers may have to wait.
	 */
	interface Bounded extends ConnectionPool {

		/**
		 * Return the pool itself.
		 * @return its data source
		 */
		DataSource pool();

		/**
		 * Return whether the application has extended the class of the pool.
		 * @return whether a copy may behave differently
		 */
		boolean isSubclassed();

		/**
		 * Return whether new connections run SQL of the application.
		 * @return whether opening a connection may need the write lock
		 */
		boolean hasInitSql();

		/**
		 * Return how many connections the pool may have.
		 * @return the number, which is {@link Integer#MAX_VALUE} if no limit is known
		 */
		int maxSize();

		/**
		 * Return how many connections are in use.
		 * @return the number, which is 0 if it is not known
		 */
		default int active() {
			return 0;
		}

		/**
		 * Return whether the pool opens one connection after the other, however many
		 * borrowers wait.
		 * @return whether several copies connect faster than one
		 */
		default boolean connectsOneByOne() {
			return false;
		}

		/**
		 * Create a pool like this one, but without meters or MBeans.
		 * @param settings what else differs
		 * @return the new pool, which the caller closes
		 * @throws SQLException if this pool can't start
		 */
		Bounded copy(CopySettings settings) throws SQLException;

		/**
		 * Fill those fields of a proxy of the pool that libraries read by reflection.
		 * @param proxy an instance of a generated subclass
		 */
		default void shareState(Object proxy) {
		}

		/**
		 * Close the pool and its connections.
		 * @throws SQLException if that fails
		 */
		void close() throws SQLException;

	}

	/**
	 * How a copy differs from its pool.
	 *
	 * @param suffix what is appended to the name
	 * @param maxSize how many connections it may have
	 * @param keepsIdle whether it keeps as many idle connections as the pool, or only
	 * connects on demand
	 * @param longestWait how long borrowers wait if the pool has no limit for that
	 * @param longestIdle when to close an unused connection, if the library would keep
	 * many for minutes; {@code null} to do as the pool does
	 */
	record CopySettings(String suffix, int maxSize, boolean keepsIdle, Duration longestWait,
			@Nullable Duration longestIdle) {
	}

}
