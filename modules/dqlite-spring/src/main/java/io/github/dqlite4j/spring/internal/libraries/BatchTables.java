package io.github.dqlite4j.spring.internal.libraries;

import java.util.Objects;

import javax.sql.DataSource;

import io.github.dqlite4j.client.ConnectionOptions;

import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.support.incrementer.AbstractColumnMaxValueIncrementer;
import org.springframework.jdbc.support.incrementer.AbstractDataFieldMaxValueIncrementer;
import org.springframework.jdbc.support.incrementer.DataFieldMaxValueIncrementer;
import org.springframework.jdbc.support.incrementer.PostgresSequenceMaxValueIncrementer;

/**
 * Lets Spring Batch work on the tables of its script for SQLite, and on those of its
 * script for PostgreSQL.
 */
public final class BatchTables {

	private BatchTables() {
	}

	/**
	 * Widen the columns that are narrower than on PostgreSQL.
	 * @param prefix the beginning of the names of the tables
	 */
	public static void widen(JdbcOperations jdbc, ConnectionOptions options, String prefix) {
		NarrowColumns.BATCH_EXECUTIONS.widen(jdbc, options, prefix + "JOB_EXECUTION");
		NarrowColumns.BATCH_EXECUTIONS.widen(jdbc, options, prefix + "STEP_EXECUTION");
	}

	/**
	 * Return an incrementer that uses a counter's table if that exists, and otherwise the
	 * sequence of the same name. It looks each time, because an application may create
	 * either after its start.
	 * @param counter the incrementer that Batch has chosen by the product name
	 */
	public static DataFieldMaxValueIncrementer tableOrSequence(JdbcOperations jdbc,
			AbstractColumnMaxValueIncrementer counter) {
		String name = Objects.requireNonNull(counter.getIncrementerName());
		DataSource source = Objects.requireNonNull(counter.getDataSource());
		DataFieldMaxValueIncrementer sequence = new PostgresSequenceMaxValueIncrementer(source, name);
		return new AbstractDataFieldMaxValueIncrementer(source, name) {

			@Override
			protected long getNextKey() {
				return (LibraryDatabase.columnsOf(jdbc, name).isEmpty() ? sequence : counter).nextLongValue();
			}

		};
	}

}
