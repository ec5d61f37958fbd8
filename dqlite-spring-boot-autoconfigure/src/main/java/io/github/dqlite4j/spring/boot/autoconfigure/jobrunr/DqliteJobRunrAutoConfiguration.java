package io.github.dqlite4j.spring.boot.autoconfigure.jobrunr;

import javax.sql.DataSource;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.internal.libraries.LibraryDatabase;
import io.github.dqlite4j.spring.internal.libraries.SkipLockedStorageProvider;
import org.jobrunr.jobs.mappers.JobMapper;
import org.jobrunr.spring.autoconfigure.JobRunrProperties;
import org.jobrunr.spring.autoconfigure.storage.JobRunrSqlStorageAutoConfiguration;
import org.jobrunr.storage.StorageProvider;
import org.jobrunr.storage.StorageProviderUtils.DatabaseOptions;
import org.jobrunr.storage.sql.common.SqlStorageProviderFactory;
import org.jobrunr.storage.sql.sqlite.SqLiteStorageProvider;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of JobRunr for dqlite. JobRunr
 * selects its storage by the JDBC URL and does not support dqlite URLs.
 */
@AutoConfiguration(after = DataSourceAutoConfiguration.class, before = JobRunrSqlStorageAutoConfiguration.class)
@ConditionalOnClass({ SqLiteStorageProvider.class, JobRunrSqlStorageAutoConfiguration.class })
@ConditionalOnBean(DqliteConnectionDetails.class)
@ConditionalOnProperty(name = "jobrunr.database.type", havingValue = "sql", matchIfMissing = true)
public final class DqliteJobRunrAutoConfiguration {

	/**
	 * Creates the storage as JobRunr does, except for dqlite. Lazy, because there is no
	 * job mapper if JobRunr's auto-configuration is excluded.
	 */
	@Bean(destroyMethod = "close")
	@Lazy
	@DependsOnDatabaseInitialization
	@ConditionalOnMissingBean
	StorageProvider storageProvider(BeanFactory beans, JobMapper jobMapper, JobRunrProperties properties) {
		JobRunrProperties.Database database = properties.getDatabase();
		DataSource dataSource = StringUtils.hasText(database.getDatasource())
				? beans.getBean(database.getDatasource(), DataSource.class) : beans.getBean(DataSource.class);
		DatabaseOptions options = database.isSkipCreate() ? DatabaseOptions.SKIP_CREATE : DatabaseOptions.CREATE;
		ConnectionOptions dqlite = LibraryDatabase.optionsOf(new JdbcTemplate(dataSource));
		StorageProvider provider = (dqlite != null) ? forDqlite(dqlite, dataSource, database.getTablePrefix(), options)
				: SqlStorageProviderFactory.using(dataSource, database.getTablePrefix(), options);
		provider.setJobMapper(jobMapper);
		return provider;
	}

	/**
	 * The storage for SQLite refuses a prefix.
	 */
	private static StorageProvider forDqlite(ConnectionOptions dqlite, DataSource dataSource, @Nullable String prefix,
			DatabaseOptions options) {
		return (dqlite.rowLocks() && !dqlite.verbatim() && !StringUtils.hasLength(prefix))
				? new SkipLockedStorageProvider(dataSource, options)
				: new SqLiteStorageProvider(dataSource, prefix, options);
	}

}
