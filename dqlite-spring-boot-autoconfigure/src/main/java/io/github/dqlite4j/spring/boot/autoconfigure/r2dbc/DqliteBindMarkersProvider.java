package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import io.github.dqlite4j.r2dbc.DqliteConnectionFactoryProvider;
import io.r2dbc.spi.ConnectionFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.r2dbc.core.binding.BindMarkersFactory;
import org.springframework.r2dbc.core.binding.BindMarkersFactoryResolver.BindMarkerFactoryProvider;

/**
 * Gives Spring's {@link DatabaseClient} the markers of PostgreSQL.
 */
final class DqliteBindMarkersProvider implements BindMarkerFactoryProvider {

	static final BindMarkersFactory MARKERS = BindMarkersFactory.indexed("$", 1);

	static boolean isDqlite(ConnectionFactory factory) {
		return DqliteConnectionFactoryProvider.DRIVER.equals(factory.getMetadata().getName());
	}

	@Override
	public @Nullable BindMarkersFactory getBindMarkers(ConnectionFactory factory) {
		return isDqlite(factory) ? MARKERS : null;
	}

}
