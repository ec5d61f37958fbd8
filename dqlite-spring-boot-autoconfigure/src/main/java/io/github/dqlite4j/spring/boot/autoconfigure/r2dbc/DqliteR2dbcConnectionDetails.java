package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.r2dbc.DqliteConnectionFactoryProvider;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.R2dbcUrl;
import io.r2dbc.spi.ConnectionFactoryOptions;

import org.springframework.boot.r2dbc.autoconfigure.R2dbcConnectionDetails;
import org.springframework.core.env.Environment;

/**
 * The application's cluster, with what {@code spring.r2dbc} adds for R2DBC alone.
 */
record DqliteR2dbcConnectionDetails(DqliteConnectionDetails details,
		Environment environment) implements R2dbcConnectionDetails {

	private static final Set<String> ALSO_IN_DETAILS = Set.of("host", "port", "database", "lockwaittimeout");

	@Override
	public ConnectionFactoryOptions getConnectionFactoryOptions() {
		boolean detailsAreOfUrl = R2dbcUrl.isSet(this.environment);
		return DqliteConnectionFactoryProvider.factoryOptions(this.details.getConnectionOptions())
			.mutate()
			.from(R2dbcUrl.options(this.environment), (option) -> !detailsAreOfUrl || !isInDetails(option.name()))
			.build();
	}

	private static boolean isInDetails(String key) {
		return ALSO_IN_DETAILS.contains(key.toLowerCase(Locale.ROOT)) || OptionKey.of(key).isPresent();
	}

}
