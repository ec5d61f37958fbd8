package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.TableDefinition.Column;
import io.github.dqlite4j.jdbc.sql.TableDefinition.Key;
import io.github.dqlite4j.jdbc.sql.TableDefinition.Span;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supports the generated ids of other databases: {@code SERIAL}, {@code BIGSERIAL},
 * {@code AUTO_INCREMENT}, {@code GENERATED … AS IDENTITY} and {@code IDENTITY}. The
 * engine reads the first two as type names and leaves the id of every row NULL. The
 * driver replaces them with {@code INTEGER PRIMARY KEY AUTOINCREMENT} if the column is
 * the only one of the primary key. The engine can't generate ids for other columns: they
 * get a sequence before the statement comes here, or it is rejected.
 * <p>
 * A start above 1 stays in the definition as a comment before the type, for a RESTART and
 * for copies of the table.
 */
public final class GeneratedIds {

	private static final Logger logger = LoggerFactory.getLogger(GeneratedIds.class);

	private static final Pattern KEYWORDS = Pattern.compile("serial|auto_increment|identity", Pattern.CASE_INSENSITIVE);

	private static final String START = "/* identity starts with ";

	private static final Pattern STORED_START = Pattern.compile(Pattern.quote(START) + "(\\d{1,19}) \\*/");

	private GeneratedIds() {
	}

	/**
	 * Rewrite a definition, and log a warning if a part of it has no effect.
	 * @param statement the original statement
	 * @param sql the SQL text to send
	 * @return the text to send instead; the same one if it declares no such column
	 * @throws SQLException if ids can't be generated for a column; the message names it
	 * and the reason
	 */
	public static String rewrite(SqlStatement statement, String sql) throws SQLException {
		if (!mayDeclareIds(statement)) {
			return sql;
		}
		TableDefinition table = TableDefinition.parse(sql);
		List<Identity> identities = identities(table, sql);
		if (identities.isEmpty()) {
			return sql;
		}
		String rewritten = rewrite(sql, table, identities.get(0));
		shortcomings(sql, table, identities).forEach(logger::warn);
		return rewritten;
	}

	/**
	 * Reject a definition for which {@link #rewrite} would log a warning.
	 * @param statement any statement
	 * @throws SQLException if its ids would differ from what it declares (0A500)
	 */
	public static void requireSupported(SqlStatement statement) throws SQLException {
		if (mayDeclareIds(statement)) {
			TableDefinition table = TableDefinition.parse(statement.sql());
			List<String> shortcomings = shortcomings(statement.sql(), table, identities(table, statement.sql()));
			if (!shortcomings.isEmpty()) {
				throw new SQLFeatureNotSupportedException(String.join(". ", shortcomings), SqlExceptions.NOT_SUPPORTED);
			}
		}
	}

	/**
	 * Return whether a statement creates a table whose ids start above 1. Its counter
	 * must be set after it.
	 */
	public static boolean startsLater(SqlStatement statement) {
		return mayDeclareIds(statement) && statement.words().get(0).equals("CREATE") && firstId(statement.sql()) > 1;
	}

	/**
	 * Return the first id of a table.
	 * @param sql its definition, as an application writes it or as it is stored
	 */
	public static long firstId(String sql) {
		TableDefinition table = TableDefinition.parse(sql);
		for (Column column : table.columns()) {
			Identity identity = Identity.of(column, sql);
			if (identity != null) {
				return identity.firstId();
			}
			Matcher stored = STORED_START.matcher(sql).region(column.nameSpan().end(), column.typeSpan().start());
			if (stored.find()) {
				return hasCounter(sql) ? Math.max(1, Long.parseUnsignedLong(stored.group(1))) : 1;
			}
		}
		return 1;
	}

	/**
	 * Return whether the engine keeps a counter for the ids of a table.
	 * @param sql its definition as it is stored
	 */
	public static boolean hasCounter(String sql) {
		return SqlTokens.all(sql).stream().anyMatch((token) -> token.is("AUTOINCREMENT"));
	}

	private static boolean mayDeclareIds(SqlStatement statement) {
		return statement.kind() == StatementKind.DEFINITION && statement.words().contains("TABLE")
				&& KEYWORDS.matcher(statement.sql()).find();
	}

	private static List<Identity> identities(TableDefinition table, String sql) {
		List<Identity> identities = new ArrayList<>();
		for (Column column : table.columns()) {
			Identity identity = Identity.of(column, sql);
			if (identity != null) {
				identities.add(identity);
			}
		}
		return identities;
	}

	private static List<String> shortcomings(String sql, TableDefinition table, List<Identity> identities) {
		List<String> shortcomings = new ArrayList<>();
		if (!identities.isEmpty() && !identities.get(0).ignored().isEmpty()) {
			shortcomings.add(ignoredOptions(table.name(), identities.get(0).column().name(),
					String.join(", ", identities.get(0).ignored())));
		}
		if (identities.size() > 1) {
			shortcomings.add(notTheKey(sql, identities.get(1)) + ". Set its values in the application");
		}
		return shortcomings;
	}

	/**
	 * Return the message for options of an identity that the engine can't follow.
	 */
	public static String ignoredOptions(String table, String column, String options) {
		return "The ids of " + table + "." + column + " can't follow '" + options
				+ "': dqlite (SQLite) counts up by 1 from a start of at least 1, without an end. "
				+ "Remove the option, or take the ids from a sequence (CREATE SEQUENCE)";
	}

	private static String notTheKey(String sql, Identity identity) {
		return "The column " + identity.column().name() + " can't be "
				+ identity.clause().of(sql).toUpperCase(Locale.ROOT)
				+ ": dqlite (SQLite) only generates values for a single-column primary key";
	}

	private static String rewrite(String sql, TableDefinition table, Identity identity) throws SQLException {
		Column column = identity.column();
		Key key = table.primaryKeyOf(column);
		if (key == null || !key.inline() && key.start() < column.end()) {
			throw SqlExceptions.syntax(notTheKey(sql, identity) + ". Declare " + column.name()
					+ " as INTEGER PRIMARY KEY AUTOINCREMENT, or set its values in the application", "42000");
		}
		String start = sql.substring(0, column.typeSpan().start())
				+ ((identity.firstId() > 1) ? START + identity.firstId() + " */ " : "") + "INTEGER";
		if (key.inline()) {
			String end = " AUTOINCREMENT" + without(identity.clause(), sql, key.end(), column.end());
			return start + without(identity.clause(), sql, column.typeSpan().end(), key.end()) + end
					+ sql.substring(column.end());
		}
		return start + without(identity.clause(), sql, column.typeSpan().end(), column.end())
				+ ((key.name() != null) ? " CONSTRAINT " + Quoting.name(key.name()) : "") + " PRIMARY KEY AUTOINCREMENT"
				+ sql.substring(column.end(), key.start()) + sql.substring(key.end());
	}

	/**
	 * Return a part of a text without a clause in it, and without the space before the
	 * clause. A line break stays, because it may end a comment.
	 */
	private static String without(Span clause, String sql, int start, int end) {
		if (clause.start() < start || clause.end() > end) {
			return spaced(sql.substring(start, end));
		}
		int cut = (clause.start() > start && sql.charAt(clause.start() - 1) == ' ') ? clause.start() - 1
				: clause.start();
		return spaced(sql.substring(start, cut)) + spaced(sql.substring(clause.end(), end));
	}

	private static String spaced(String text) {
		return (text.isEmpty() || text.charAt(0) <= ' ') ? text : " " + text;
	}

}
