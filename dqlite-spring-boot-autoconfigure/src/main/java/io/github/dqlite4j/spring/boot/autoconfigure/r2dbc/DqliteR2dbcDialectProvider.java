package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.util.Optional;

import io.r2dbc.spi.ConnectionFactory;

import org.springframework.data.r2dbc.dialect.DialectResolver.R2dbcDialectProvider;
import org.springframework.data.r2dbc.dialect.R2dbcDialect;

/**
 * Lets Spring Data R2DBC find the dialect.
 */
final class DqliteR2dbcDialectProvider implements R2dbcDialectProvider {

	@Override
	public Optional<R2dbcDialect> getDialect(ConnectionFactory factory) {
		return DqliteBindMarkersProvider.isDqlite(factory) ? Optional.of(DqliteR2dbcDialect.INSTANCE)
				: Optional.empty();
	}

}
