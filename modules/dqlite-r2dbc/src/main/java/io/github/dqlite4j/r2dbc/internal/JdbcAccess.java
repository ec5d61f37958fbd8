package io.github.dqlite4j.r2dbc.internal;

import java.sql.Connection;
import java.util.function.Function;

import io.github.dqlite4j.client.DataVersion;
import io.r2dbc.spi.ConnectionFactory;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * What a connection offers the starter, for the versions of its data.
 */
public interface JdbcAccess {

	/**
	 * Call the JDBC connection on its thread, within the open transaction if there is
	 * one. Cancelling does not stop the work.
	 */
	<T> Mono<T> withJdbc(Function<Connection, @Nullable T> work);

	/**
	 * Return a factory with the settings of this connection for another version. Without
	 * a branch, it has that of this connection.
	 */
	ConnectionFactory factoryFor(DataVersion version);

}
