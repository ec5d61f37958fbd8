package io.github.dqlite4j.spring.internal.libraries;

import java.math.BigDecimal;
import java.sql.Connection;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider.Configuration;
import net.javacrumbs.shedlock.provider.sql.SqlConfiguration.ColumnNames;
import net.javacrumbs.shedlock.support.StorageAccessor;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The locks of ShedLock by the clock of the leader, in UTC as on other databases. If the
 * database turns out to be another one, ShedLock's own storage is used.
 */
public final class LeaderTimeStorage implements StorageAccessor {

	/*
	 * The arguments are the table and its columns for the name, the end, the start and
	 * the holder of a lock.
	 */

	private static final String ACQUIRE = "INSERT INTO %1$s (%2$s, %3$s, %4$s, %5$s) VALUES (:name, "
			+ time("'now', :atMost") + ", " + time("'now'") + ", :holder) ON CONFLICT DO UPDATE"
			+ " SET %3$s = excluded.%3$s, %4$s = excluded.%4$s, %5$s = excluded.%5$s"
			+ " WHERE julianday(%3$s) <= julianday('now')";

	private static final String EXTEND = "UPDATE %1$s SET %3$s = " + time("'now', :atMost")
			+ " WHERE %2$s = :name AND %5$s = :holder AND julianday(%3$s) > julianday('now')";

	private static final String UNLOCK = "UPDATE %1$s SET %3$s = max(" + time("%4$s, :atLeast") + ", " + time("'now'")
			+ ") WHERE %2$s = :name AND %5$s = :holder";

	private final Configuration configuration;

	private final StorageAccessor original;

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transactions;

	private volatile @Nullable Boolean dqlite;

	/**
	 * Create the storage.
	 * @param original ShedLock's own storage for the same configuration
	 */
	public LeaderTimeStorage(Configuration configuration, StorageAccessor original) {
		this.configuration = configuration;
		this.original = original;
		this.jdbc = configuration.getJdbcTemplate();
		PlatformTransactionManager manager = configuration.getTransactionManager();
		this.transactions = new TransactionTemplate((manager != null) ? manager
				: new JdbcTransactionManager(Objects.requireNonNull(this.jdbc.getDataSource())));
		this.transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
	}

	private static String time(String arguments) {
		return "strftime('%%Y-%%m-%%d %%H:%%M:%%f000000', " + arguments + ")";
	}

	@Override
	public boolean insertRecord(LockConfiguration lock) {
		return isDqlite() ? acquire(lock) : this.original.insertRecord(lock);
	}

	@Override
	public boolean updateRecord(LockConfiguration lock) {
		return isDqlite() ? acquire(lock) : this.original.updateRecord(lock);
	}

	@Override
	public boolean extend(LockConfiguration lock) {
		return isDqlite() ? run(EXTEND, lock) : this.original.extend(lock);
	}

	@Override
	public void unlock(LockConfiguration lock) {
		if (isDqlite()) {
			run(UNLOCK, lock);
		}
		else {
			this.original.unlock(lock);
		}
	}

	private boolean acquire(LockConfiguration lock) {
		try {
			return run(ACQUIRE, lock);
		}
		catch (ConcurrencyFailureException ex) {
			// nothing was written, and ShedLock skips this run as on other databases
			return false;
		}
	}

	private boolean run(String template, LockConfiguration lock) {
		ColumnNames columns = this.configuration.getColumnNames();
		String sql = SqlParser.asStored(template.formatted(this.configuration.getTableName(), columns.getName(),
				columns.getLockUntil(), columns.getLockedAt(), columns.getLockedBy()));
		Map<String, String> values = Map.of("name", lock.getName(), "holder", this.configuration.getLockedByValue(),
				"atMost", later(lock.getLockAtMostFor()), "atLeast", later(lock.getLockAtLeastFor()));
		return this.transactions.execute((status) -> new NamedParameterJdbcTemplate(this.jdbc).update(sql, values) > 0);
	}

	private static String later(Duration time) {
		return "+" + BigDecimal.valueOf(time.toMillis(), 3).toPlainString() + " seconds";
	}

	private boolean isDqlite() {
		Boolean known = this.dqlite;
		if (known == null) {
			known = this.jdbc.execute((Connection connection) -> DqliteUrl.accepts(connection.getMetaData().getURL()));
			this.dqlite = known;
		}
		return known;
	}

}
