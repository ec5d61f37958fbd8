package io.github.dqlite4j.spring.boot.autoconfigure.flyway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import org.flywaydb.core.api.Location;
import org.flywaydb.core.api.configuration.Configuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.ResourcePatternResolver;
import org.springframework.util.StringUtils;

/**
 * Chooses whose scripts a dqlite database gets: its own, or else those of another
 * database.
 */
final class VendorScripts {

	static final String PLACEHOLDER = "{vendor}";

	private static final String DQLITE = "dqlite";

	private static final Logger logger = LoggerFactory.getLogger(VendorScripts.class);

	private final Configuration configuration;

	private final List<String> locations;

	VendorScripts(Configuration configuration) {
		this.configuration = configuration;
		this.locations = Arrays.stream(configuration.getLocations())
			.map(Location::getDescriptor)
			.filter((location) -> location.contains(PLACEHOLDER))
			.toList();
	}

	/**
	 * Return the value of the placeholder.
	 * @throws DqliteConfigurationException if all scripts are for other databases, or the
	 * database was migrated without those of the fallback
	 */
	String vendor(String fallback) {
		if (!files(DQLITE).isEmpty() || files("*").isEmpty()) {
			return DQLITE;
		}
		Set<String> scripts = files(fallback);
		Set<String> applied = applied();
		String remedy = "Replace " + PLACEHOLDER + " in spring.flyway.locations by the directory whose scripts"
				+ " should run, or add a directory named dqlite with a script.";
		if (scripts.isEmpty()) {
			if (applied.isEmpty() && this.locations.size() == this.configuration.getLocations().length) {
				throw new DqliteConfigurationException(
						"There are scripts in " + this.locations + ", but none for dqlite or " + fallback + ".",
						remedy);
			}
			logger.info("Flyway leaves out the scripts in {}: there are none for dqlite or {}", this.locations,
					fallback);
			return DQLITE;
		}
		// only the user knows whether they are new, or were replaced by other scripts
		if (!applied.isEmpty() && applied.stream().noneMatch(scripts::contains)) {
			throw new DqliteConfigurationException("The scripts in " + this.locations + " are for " + fallback
					+ ", and this database has run none of them: " + new TreeSet<>(scripts) + ". Nothing was migrated.",
					remedy);
		}
		logger.info("Flyway runs the scripts for {} in {}, because there are none for dqlite", fallback,
				this.locations);
		return fallback;
	}

	private Set<String> files(String vendor) {
		ResourcePatternResolver resolver = new PathMatchingResourcePatternResolver(this.configuration.getClassLoader());
		Set<String> names = new HashSet<>();
		for (String location : this.locations) {
			String pattern = location.replace(PLACEHOLDER, vendor)
				.replaceFirst("^classpath:", "classpath*:")
				.replaceFirst("^filesystem:", "file:");
			try {
				for (Resource file : resolver.getResources(pattern + "/**/*.*")) {
					names.add(String.valueOf(file.getFilename()));
				}
			}
			catch (IOException ex) {
				throw new UncheckedIOException("The Flyway location " + pattern + " can't be read", ex);
			}
		}
		return names;
	}

	/**
	 * Return the file names of the migrations in Flyway's history.
	 */
	private Set<String> applied() {
		String table = this.configuration.getTable();
		Set<String> names = new HashSet<>();
		try (Connection connection = this.configuration.getDataSource().getConnection();
				Statement statement = connection.createStatement();
				ResultSet tables = connection.getMetaData().getTables(null, null, table, null)) {
			if (tables.next()) {
				ResultSet rows = statement.executeQuery("SELECT script FROM " + statement.enquoteIdentifier(table, true)
						+ " WHERE success AND type NOT IN ('SCHEMA', 'BASELINE')");
				while (rows.next()) {
					names.add(String.valueOf(StringUtils.getFilename(rows.getString(1))));
				}
			}
			return names;
		}
		catch (SQLException ex) {
			throw new IllegalStateException("Flyway's history can't be read to replace " + PLACEHOLDER, ex);
		}
	}

}
