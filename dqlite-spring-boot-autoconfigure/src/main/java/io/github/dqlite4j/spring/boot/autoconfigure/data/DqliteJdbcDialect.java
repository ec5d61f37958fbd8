package io.github.dqlite4j.spring.boot.autoconfigure.data;

import java.sql.SQLType;
import java.util.Collection;

import io.github.dqlite4j.spring.internal.data.RelationalDialect;
import io.github.dqlite4j.spring.internal.data.ValueConverters;

import org.springframework.data.jdbc.core.dialect.JdbcArrayColumns;
import org.springframework.data.jdbc.core.dialect.JdbcDialect;
import org.springframework.data.relational.core.dialect.IdGeneration;
import org.springframework.data.relational.core.dialect.LimitClause;
import org.springframework.data.relational.core.sql.SqlIdentifier;
import org.springframework.data.relational.core.sql.render.PostgresUpsertRenderContext;
import org.springframework.data.relational.core.sql.render.UpsertRenderContext;

/**
 * Spring Data JDBC dialect for dqlite, which uses SQLite's SQL.
 */
public sealed class DqliteJdbcDialect extends RelationalDialect implements JdbcDialect {

	/**
	 * The shared instance, which has no state.
	 */
	public static final DqliteJdbcDialect INSTANCE = HAS_UPSERT ? new WithUpsert() : new DqliteJdbcDialect();

	private DqliteJdbcDialect() {
	}

	@Override
	public IdGeneration getIdGeneration() {
		return KeyGeneration.INSTANCE;
	}

	@Override
	public LimitClause limit() {
		return Limit.INSTANCE;
	}

	@Override
	public JdbcArrayColumns getArraySupport() {
		return ArraySupport.INSTANCE;
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * Loading a whole aggregate with a single query requires the function
	 * {@code greatest}, which SQLite does not have.
	 */
	@Override
	public boolean supportsSingleQueryLoading() {
		return false;
	}

	@Override
	public Collection<Object> getConverters() {
		return ValueConverters.ALL;
	}

	private enum ArraySupport implements JdbcArrayColumns {

		INSTANCE;

		@Override
		public boolean isSupported() {
			return true;
		}

		/**
		 * The driver converts the elements to the type of their column, and texts lose
		 * nothing on the way.
		 */
		@Override
		public String getArrayTypeName(SQLType type) {
			return "text";
		}

	}

	/**
	 * The engine generates keys when a row is inserted. The key column is passed to the
	 * driver, because keys other than the rowid are returned only when requested.
	 */
	private enum KeyGeneration implements IdGeneration {

		INSTANCE;

		@Override
		public boolean driverRequiresKeyColumnNames() {
			return true;
		}

		@Override
		public String createSequenceQuery(SqlIdentifier sequenceName) {
			return nextValueQuery(sequenceName);
		}

	}

	private enum Limit implements LimitClause {

		INSTANCE;

		@Override
		public String getLimit(long limit) {
			return "LIMIT " + limit;
		}

		@Override
		public String getOffset(long offset) {
			return getLimitOffset(-1, offset);
		}

		@Override
		public String getLimitOffset(long limit, long offset) {
			return "LIMIT " + limit + " OFFSET " + offset;
		}

		@Override
		public Position getClausePosition() {
			return Position.AFTER_ORDER_BY;
		}

	}

	private static final class WithUpsert extends DqliteJdbcDialect {

		@Override
		public UpsertRenderContext getUpsertRenderContext() {
			return PostgresUpsertRenderContext.INSTANCE;
		}

	}

}
