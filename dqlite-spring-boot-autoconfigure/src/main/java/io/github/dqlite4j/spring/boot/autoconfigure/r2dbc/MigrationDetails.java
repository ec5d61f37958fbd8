package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Where a migration tool connects to: the application's database, unless the tool's
 * properties name a URL.
 */
abstract class MigrationDetails implements AutoCloseable {

	private final String prefix;

	private final Environment environment;

	private final @Nullable ConnectionOptions options;

	MigrationDetails(String prefix, Environment environment, DqliteConnectionDetails details) {
		this.prefix = prefix;
		this.environment = environment;
		this.options = StringUtils.hasText(environment.getProperty(prefix + ".url")) ? null
				: details.getConnectionOptions();
		if (this.options != null) {
			MigrationDriver.add(this.options);
		}
	}

	public @Nullable String getJdbcUrl() {
		return (this.options != null) ? DqliteUrl.format(this.options) : property("url");
	}

	public @Nullable String getDriverClassName() {
		if (this.options != null) {
			return MigrationDriver.class.getName();
		}
		String name = property("driver-class-name");
		String url = String.valueOf(getJdbcUrl());
		return (name == null && DqliteUrl.accepts(url)) ? DqliteDriver.class.getName() : name;
	}

	public @Nullable String getUsername() {
		return property("user");
	}

	public @Nullable String getPassword() {
		return property("password");
	}

	private @Nullable String property(String name) {
		return this.environment.getProperty(this.prefix + "." + name);
	}

	@Override
	public void close() {
		if (this.options != null) {
			MigrationDriver.remove(this.options);
		}
	}

}
