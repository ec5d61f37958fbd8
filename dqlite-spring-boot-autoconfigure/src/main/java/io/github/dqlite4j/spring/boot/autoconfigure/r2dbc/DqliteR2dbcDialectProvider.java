package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.util.Optional;

import io.github.dqlite4j.r2dbc.DqliteConnectionFactoryProvider;
import io.r2dbc.spi.ConnectionFactory;

import org.springframework.data.r2dbc.dialect.DialectResolver.R2dbcDialectProvider;
import org.springframework.data.r2dbc.dialect.R2dbcDialect;

/**
 * Lets Spring Data R2DBC find the dialect.
 */
final class DqliteR2dbcDialectProvider implements R2dbcDialectProvider {

	private static boolean isDqlite(ConnectionFactory factory) {
		return DqliteConnectionFactoryProvider.DRIVER.equals(factory.getMetadata().getName());
	}

	@Override
	public Optional<R2dbcDialect> getDialect(ConnectionFactory factory) {
		return isDqlite(factory) ? Optional.of(DqliteR2dbcDialect.INSTANCE) : Optional.empty();
	}

}
