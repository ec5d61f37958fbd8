package io.github.dqlite4j.hibernate.function;

import java.util.List;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.NullOrdering;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;

/**
 * Writes the calls of the driver's functions that stand for those of HQL. Without
 * {@code strict} they get a {@linkplain GeneratedSql#CALL_MARK mark}, so that
 * {@code select date(made) … where year(made) = 2026} returns the {@code String} that it
 * does without the condition.
 */
final class DriverCalls {

	private static final Pattern NAMES = Pattern.compile("\\b(date_part|date_trunc|timestampadd|to_char|chr)(?=\\()");

	private DriverCalls() {
	}

	/**
	 * Only a strict connection sorts NULL last.
	 */
	static boolean isStrict(Dialect dialect) {
		return dialect.getNullOrdering() == NullOrdering.GREATEST;
	}

	static String name(String function, Dialect dialect) {
		return isStrict(dialect) ? function : function + GeneratedSql.CALL_MARK;
	}

	/**
	 * Render a pattern that calls functions of times.
	 */
	static void render(String pattern, SqlAppender sql, List<? extends SqlAstNode> arguments,
			SqlAstTranslator<?> walker) {
		Dialect dialect = walker.getSessionFactory().getJdbcServices().getDialect();
		new PatternRenderer(NAMES.matcher(pattern).replaceAll(name("$1", dialect))).render(sql, arguments, walker);
	}

}
