package io.github.dqlite4j.spring.boot.autoconfigure.flyway;

import java.sql.DatabaseMetaData;
import java.util.Arrays;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteUrl;
import org.flywaydb.core.api.Location;
import org.flywaydb.core.api.configuration.FluentConfiguration;

import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.jdbc.support.MetaDataAccessException;

/**
 * Replaces the {@code {vendor}} placeholder in locations such as
 * <code>classpath:db/migration/{vendor}</code>. Boot replaces it only for databases that
 * it supports.
 */
final class VendorLocationCustomizer implements FlywayConfigurationCustomizer {

	private static final String PLACEHOLDER = VendorScripts.PLACEHOLDER;

	private final String fallback;

	VendorLocationCustomizer(String fallback) {
		this.fallback = fallback;
	}

	@Override
	public void customize(FluentConfiguration configuration) {
		Location[] locations = configuration.getLocations();
		Location[] callbackLocations = configuration.getCallbackLocations();
		if ((hasPlaceholder(locations) || hasPlaceholder(callbackLocations))
				&& isDqlite(configuration.getDataSource())) {
			String vendor = new VendorScripts(configuration).vendor(this.fallback);
			configuration.locations(replace(locations, vendor));
			configuration.callbackLocations(replace(callbackLocations, vendor));
		}
	}

	private static boolean hasPlaceholder(Location[] locations) {
		return Arrays.stream(locations).anyMatch((location) -> location.getDescriptor().contains(PLACEHOLDER));
	}

	private static String[] replace(Location[] locations, String vendor) {
		return Arrays.stream(locations)
			.map((location) -> location.getDescriptor().replace(PLACEHOLDER, vendor))
			.toArray(String[]::new);
	}

	private static boolean isDqlite(DataSource dataSource) {
		try {
			return DqliteUrl.accepts(JdbcUtils.extractDatabaseMetaData(dataSource, DatabaseMetaData::getURL));
		}
		catch (MetaDataAccessException ex) {
			throw new IllegalStateException("The locations of the Flyway migrations contain " + PLACEHOLDER
					+ ", but the type of the database can't be determined: " + ex.getMessage(), ex);
		}
	}

}
