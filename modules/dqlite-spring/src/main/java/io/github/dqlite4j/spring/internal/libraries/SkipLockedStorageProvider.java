package io.github.dqlite4j.spring.internal.libraries;

import javax.sql.DataSource;

import org.jobrunr.storage.StorageProviderUtils.DatabaseOptions;
import org.jobrunr.storage.sql.common.DatabaseCreator;
import org.jobrunr.storage.sql.common.DefaultSqlStorageProvider;
import org.jobrunr.storage.sql.postgres.PostgresDialect;
import org.jobrunr.storage.sql.sqlite.SqLiteStorageProvider;

/**
 * JobRunr's storage for connections with row locks. It takes jobs with
 * {@code SKIP LOCKED}, as on PostgreSQL. Without that, two instances can select the same
 * jobs, and the loser is idle until its next poll. The tables are those for SQLite, so
 * row locks can be switched on and off.
 */
public final class SkipLockedStorageProvider extends DefaultSqlStorageProvider {

	/**
	 * Create the storage.
	 * @param dataSource the connections
	 * @param options whether to create the tables
	 */
	public SkipLockedStorageProvider(DataSource dataSource, DatabaseOptions options) {
		super(dataSource, new PostgresDialect(), options);
	}

	@Override
	protected DatabaseCreator getDatabaseCreator() {
		return new DatabaseCreator(this.dataSource, SqLiteStorageProvider.class);
	}

}
