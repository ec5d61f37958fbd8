package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.sql.DatabaseMetaData;
import java.util.List;

import jakarta.persistence.Timeout;
import org.hibernate.Timeouts;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.DmlTargetColumnQualifierSupport;
import org.hibernate.dialect.LobMergeStrategy;
import org.hibernate.dialect.NationalizationSupport;
import org.hibernate.dialect.RowLockStrategy;
import org.hibernate.dialect.lock.PessimisticLockStyle;
import org.hibernate.dialect.lock.internal.LockingSupportSimple;
import org.hibernate.dialect.lock.spi.ConnectionLockTimeoutStrategy;
import org.hibernate.dialect.lock.spi.LockTimeoutType;
import org.hibernate.dialect.lock.spi.LockingSupport;
import org.hibernate.dialect.lock.spi.OuterJoinLockingType;
import org.hibernate.dialect.pagination.LimitHandler;
import org.hibernate.dialect.pagination.LimitOffsetLimitHandler;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.env.spi.NameQualifierSupport;

/**
 * The capabilities of SQLite.
 * <p>
 * Pessimistic locks have the clauses of Hibernate's dialect for PostgreSQL. The driver
 * locks those rows. With {@code rowLocks=false}, or on a leader without row locks, it
 * acquires the write lock of the database before it reads them. A lock timeout is part of
 * the clause, because Hibernate would not restore a setting of the connection after a
 * failure.
 */
abstract class SqliteCapabilities extends Dialect {

	/**
	 * As on PostgreSQL, Hibernate first reads an outer join, and then locks its rows.
	 */
	static final LockingSupport ROW_LOCKS = locking(OuterJoinLockingType.UNSUPPORTED);

	/**
	 * The write lock covers outer joins too. Taking it after the query would let other
	 * writers in between.
	 */
	static final LockingSupport ONE_LOCK = locking(OuterJoinLockingType.FULL);

	private static final String FOR_SHARE = " for share";

	private static final int PARAMETER_LIMIT = 32_766;

	SqliteCapabilities(DatabaseVersion version) {
		super(version);
	}

	SqliteCapabilities(DialectResolutionInfo info) {
		super(info);
	}

	@Override
	public int getDefaultTimestampPrecision() {
		return 6;
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * Large objects are sent like any other value, so they can be created without a
	 * connection.
	 */
	@Override
	public boolean supportsJdbcConnectionLobCreation(DatabaseMetaData databaseMetaData) {
		return false;
	}

	@Override
	public boolean supportsLobValueChangePropagation() {
		return false;
	}

	@Override
	public LobMergeStrategy getLobMergeStrategy() {
		return TextClobJdbcType.SHARING;
	}

	/**
	 * In the SQL of a filter or formula, Hibernate takes every other word for a column.
	 */
	@Override
	protected void registerDefaultKeywords() {
		super.registerDefaultKeywords();
		List.of("ilike", "bytea", "jsonb", "timestamptz").forEach(this::registerKeyword);
	}

	@Override
	public NationalizationSupport getNationalizationSupport() {
		return NationalizationSupport.IMPLICIT;
	}

	@Override
	public boolean supportsNationalizedMethods() {
		return false;
	}

	@Override
	public long getFractionalSecondPrecisionInNanos() {
		return 1;
	}

	@Override
	public LimitHandler getLimitHandler() {
		return LimitOffsetLimitHandler.INSTANCE;
	}

	private static LockingSupport locking(OuterJoinLockingType outerJoins) {
		return new LockingSupportSimple(PessimisticLockStyle.CLAUSE, RowLockStrategy.TABLE, LockTimeoutType.QUERY,
				outerJoins, ConnectionLockTimeoutStrategy.NONE);
	}

	@Override
	public String getForUpdateString() {
		return " for no key update";
	}

	@Override
	public String getForUpdateString(String aliases) {
		return getForUpdateString() + " of " + aliases;
	}

	@Override
	public String getForUpdateString(Timeout timeout) {
		return getWriteLockString(timeout);
	}

	@Override
	public String getForUpdateNowaitString() {
		return " for update nowait";
	}

	@Override
	public String getForUpdateNowaitString(String aliases) {
		return " for update of " + aliases + " nowait";
	}

	@Override
	public String getForUpdateSkipLockedString() {
		return " for update skip locked";
	}

	@Override
	public String getForUpdateSkipLockedString(String aliases) {
		return " for update of " + aliases + " skip locked";
	}

	@Override
	public String getWriteLockString(Timeout timeout) {
		return getForUpdateString() + waiting(timeout);
	}

	@Override
	public String getWriteLockString(String aliases, Timeout timeout) {
		return getForUpdateString(aliases) + waiting(timeout);
	}

	@Override
	public String getReadLockString(Timeout timeout) {
		return FOR_SHARE + waiting(timeout);
	}

	@Override
	public String getReadLockString(String aliases, Timeout timeout) {
		return FOR_SHARE + " of " + aliases + waiting(timeout);
	}

	private static String waiting(Timeout timeout) {
		int millis = timeout.milliseconds();
		return switch (millis) {
			case Timeouts.NO_WAIT_MILLI -> " nowait";
			case Timeouts.SKIP_LOCKED_MILLI -> " skip locked";
			default -> (millis > 0) ? " wait " + BigDecimal.valueOf(millis, 3).toPlainString() : "";
		};
	}

	@Override
	public boolean supportsCaseInsensitiveLike() {
		return true;
	}

	@Override
	public String getCaseInsensitiveLike() {
		return "ilike";
	}

	@Override
	public boolean supportsIsTrue() {
		return true;
	}

	@Override
	public boolean supportsDistinctFromPredicate() {
		return true;
	}

	@Override
	public boolean supportsOffsetInSubquery() {
		return true;
	}

	@Override
	public boolean supportsWindowFunctions() {
		return true;
	}

	@Override
	public boolean supportsFilterClause() {
		return true;
	}

	@Override
	public boolean supportsRecursiveCTE() {
		return true;
	}

	@Override
	public boolean supportsNonQueryWithCTE() {
		return true;
	}

	@Override
	public boolean supportsFromClauseInUpdate() {
		return true;
	}

	@Override
	public DmlTargetColumnQualifierSupport getDmlTargetColumnQualifierSupport() {
		return DmlTargetColumnQualifierSupport.TABLE_ALIAS;
	}

	@Override
	public boolean supportsValuesList() {
		return true;
	}

	@Override
	public boolean supportsExceptAll() {
		return false;
	}

	@Override
	public boolean supportsSimpleQueryGrouping() {
		return false;
	}

	@Override
	public boolean supportsRowValueConstructorSyntaxInInList() {
		return false;
	}

	@Override
	public boolean supportsRowValueConstructorSyntaxInInSubQuery() {
		return true;
	}

	@Override
	public boolean supportsTupleDistinctCounts() {
		return false;
	}

	@Override
	public int getParameterCountLimit() {
		return PARAMETER_LIMIT;
	}

	@Override
	public NameQualifierSupport getNameQualifierSupport() {
		return NameQualifierSupport.NONE;
	}

	@Override
	public boolean canCreateSchema() {
		return false;
	}

	@Override
	public boolean hasAlterTable() {
		return true;
	}

	@Override
	public boolean dropConstraints() {
		return false;
	}

	@Override
	public boolean qualifyIndexName() {
		return false;
	}

	@Override
	public boolean supportsIfExistsBeforeTableName() {
		return true;
	}

	@Override
	public String getAddColumnString() {
		return "add column";
	}

	@Override
	public boolean canDisableConstraints() {
		return true;
	}

	@Override
	public String getDisableConstraintsStatement() {
		return DqliteTableExporter.FOREIGN_KEYS_OFF;
	}

	@Override
	public String getEnableConstraintsStatement() {
		return DqliteTableExporter.FOREIGN_KEYS_ON;
	}

	@Override
	public String getTruncateTableStatement(String tableName) {
		return "delete from " + tableName;
	}

}
