package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.sql.Wrapper;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Implements {@link Wrapper} for classes that wrap nothing.
 */
interface DqliteWrapper extends Wrapper {

	@Override
	default <T> T unwrap(Class<T> type) throws SQLException {
		if (!type.isInstance(this)) {
			throw SqlExceptions.state(getClass().getName() + " can't be unwrapped as " + type.getName(),
					SqlState.GENERAL_ERROR);
		}
		return type.cast(this);
	}

	@Override
	default boolean isWrapperFor(Class<?> type) {
		return type.isInstance(this);
	}

}
