package io.github.dqlite4j.jdbc;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.sql.ForeignSql;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each statement once that a strict connection would have refused. Statements that
 * differ only in their values are one.
 */
final class DoubtLog {

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.sql");

	private static final int MOST = 1000;

	private static final int LONGEST = 500;

	private static final Set<String> logged = ConcurrentHashMap.newKeySet();

	private DoubtLog() {
	}

	static String warning(Doubt doubt, SqlStatement statement) {
		String sql = SqlTokens.withoutValues(statement.sql());
		return doubt.problem() + ". " + ForeignSql.PREFIX + doubt.remedy()
				+ ". The statement ran by the rules of SQLite, and strict=true would refuse it: "
				+ ((sql.length() > LONGEST) ? sql.substring(0, LONGEST) + "…" : sql);
	}

	static void once(@Nullable String warning) {
		if (warning != null && logged.size() < MOST && logged.add(warning)) {
			logger.warn("{}{}", warning,
					(logged.size() < MOST) ? "" : ". Further statements of this kind are not logged");
		}
	}

}
