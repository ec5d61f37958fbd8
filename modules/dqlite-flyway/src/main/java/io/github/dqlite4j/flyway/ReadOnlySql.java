package io.github.dqlite4j.flyway;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.flywaydb.core.internal.sqlscript.SqlScript;
import org.flywaydb.core.internal.sqlscript.SqlStatementIterator;

/**
 * Tells what can run without the write lock. In doubt, it needs the lock.
 */
final class ReadOnlySql {

	private static final Set<StatementKind> KINDS = EnumSet.of(StatementKind.QUERY, StatementKind.CATALOG_QUERY,
			StatementKind.PRAGMA_QUERY, StatementKind.PRAGMA_SETTING);

	private ReadOnlySql() {
	}

	static boolean matches(SqlScript script) {
		try (SqlStatementIterator statements = script.getSqlStatements()) {
			while (statements.hasNext()) {
				if (!matches(statements.next().getSql())) {
					return false;
				}
			}
			return true;
		}
	}

	static boolean matches(String sql) {
		return SqlParser.parse(sql)
			.stream()
			.allMatch((statement) -> KINDS.contains(statement.kind()) && !statement.needsWriteLock())
				&& SqlTokens.all(sql).stream().noneMatch((token) -> mayWrite(token.name().toLowerCase(Locale.ROOT)));
	}

	/**
	 * A query can write through the functions of sequences and versions.
	 */
	private static boolean mayWrite(String name) {
		return name.equals("nextval") || name.equals("setval") || name.startsWith("dolt_");
	}

}
