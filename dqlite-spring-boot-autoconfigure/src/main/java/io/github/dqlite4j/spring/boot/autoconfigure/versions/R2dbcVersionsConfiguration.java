package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteVersionsProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * Versions in an application with R2DBC, for which Boot creates no data source. What
 * chooses a branch or a transaction for a thread is refused, because reactive
 * repositories would not follow it.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBean(value = DqliteConnectionDetails.class, type = "io.r2dbc.spi.ConnectionFactory")
@ConditionalOnMissingBean(DataSource.class)
class R2dbcVersionsConfiguration {

	private static final String NO_DATA_SOURCE = ", but this application uses R2DBC and has no data source.";

	R2dbcVersionsConfiguration(DqliteProperties properties) {
		DqliteVersionsProperties settings = properties.getVersions();
		refuse("branch-header", settings.getBranchHeader());
		refuse("branch-parameter", settings.getBranchParameter());
	}

	private static void refuse(String key, @Nullable String value) {
		if (value != null) {
			throw new DqliteConfigurationException(
					DqliteProperties.PREFIX + ".versions." + key + "=" + value + " chooses the branch of JDBC"
							+ NO_DATA_SOURCE,
					"Remove the property. To work on a branch, use ReactiveVersionsTemplate.on.");
		}
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean
	VersionsTemplate dqliteVersions() {
		throw new DqliteConfigurationException(
				"VersionsTemplate, @VersionCommit and @ScratchBranch work with JDBC" + NO_DATA_SOURCE,
				"Use ReactiveVersionsTemplate, or SQL such as CALL dolt_commit('-Am', :message).");
	}

	@Bean
	OwnConnections dqliteVersionsConnections(ObjectProvider<DqliteConnectionDetails> details) {
		return () -> new DqliteDataSource(details.getObject().getConnectionOptions());
	}

	/**
	 * Connections for the starter's own use of the versions.
	 */
	@FunctionalInterface
	interface OwnConnections {

		DataSource dataSource();

	}

}
