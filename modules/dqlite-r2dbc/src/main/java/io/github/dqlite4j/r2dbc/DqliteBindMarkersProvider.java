package io.github.dqlite4j.r2dbc;

import io.r2dbc.spi.ConnectionFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.r2dbc.core.binding.BindMarkersFactory;
import org.springframework.r2dbc.core.binding.BindMarkersFactoryResolver.BindMarkerFactoryProvider;

/**
 * Gives Spring's {@link DatabaseClient} the markers of PostgreSQL. Only Spring loads this
 * class, so the driver runs without it.
 */
final class DqliteBindMarkersProvider implements BindMarkerFactoryProvider {

	@Override
	public @Nullable BindMarkersFactory getBindMarkers(ConnectionFactory factory) {
		return DqliteConnectionFactoryProvider.DRIVER.equals(factory.getMetadata().getName())
				? BindMarkersFactory.indexed("$", 1) : null;
	}

}
