package io.github.dqlite4j.spring.internal.data;

import org.springframework.data.relational.core.dialect.AbstractDialect;
import org.springframework.data.relational.core.dialect.InsertRenderContext;
import org.springframework.data.relational.core.dialect.InsertRenderContexts;
import org.springframework.data.relational.core.dialect.LockClause;
import org.springframework.data.relational.core.sql.IdentifierProcessing;
import org.springframework.data.relational.core.sql.IdentifierProcessing.LetterCasing;
import org.springframework.data.relational.core.sql.IdentifierProcessing.Quoting;
import org.springframework.data.relational.core.sql.LockMode;
import org.springframework.data.relational.core.sql.LockOptions;
import org.springframework.data.relational.core.sql.SqlIdentifier;
import org.springframework.util.ClassUtils;

/**
 * The SQL that Spring Data JDBC and Spring Data R2DBC write for dqlite. Identifiers are
 * quoted and keep their case, although the engine ignores it.
 */
public abstract class RelationalDialect extends AbstractDialect {

	/**
	 * Whether Spring Data has upserts, as it does from Boot 4.1 on. Before that, a class
	 * can't be loaded if one of its methods names their types.
	 */
	protected static final boolean HAS_UPSERT = ClassUtils.isPresent(
			"org.springframework.data.relational.core.sql.render.UpsertRenderContext",
			AbstractDialect.class.getClassLoader());

	private static final IdentifierProcessing IDENTIFIERS = IdentifierProcessing.create(Quoting.ANSI,
			LetterCasing.AS_IS);

	/**
	 * Return the name of the dialect with the same upsert syntax. Spring Data 4.1 uses
	 * the name only for this purpose. For unknown names it generates {@code MERGE}, which
	 * SQLite does not support.
	 */
	@Override
	public String getName() {
		return "Postgres";
	}

	@Override
	public IdentifierProcessing getIdentifierProcessing() {
		return IDENTIFIERS;
	}

	@Override
	public LockClause lock() {
		return new FirstTableLock();
	}

	/**
	 * Named after SQL Server, but this is the standard {@code DEFAULT VALUES} clause.
	 */
	@Override
	public InsertRenderContext getInsertRenderContext() {
		return InsertRenderContexts.MS_SQL_SERVER;
	}

	/**
	 * Return the query for the next value of a sequence. A quoted name keeps its case.
	 */
	protected static String nextValueQuery(SqlIdentifier sequence) {
		return "SELECT NEXT VALUE FOR " + sequence.toSql(IDENTIFIERS);
	}

	/**
	 * As on PostgreSQL, {@code @Lock} locks the root of an aggregate, and not the parts
	 * that are joined to it.
	 */
	private static final class FirstTableLock implements LockClause {

		@Override
		public String getLock(LockOptions options) {
			String strength = (options.getLockMode() == LockMode.PESSIMISTIC_READ) ? "FOR SHARE" : "FOR UPDATE";
			// OF takes no schema
			return options.getFrom()
				.getTables()
				.stream()
				.limit(1)
				.flatMap((table) -> table.getReferenceName().stream())
				.reduce((schema, name) -> name)
				.map((name) -> strength + " OF " + name.toSql(IDENTIFIERS))
				.orElse(strength);
		}

		@Override
		public Position getClausePosition() {
			return Position.AFTER_ORDER_BY;
		}

	}

}
