package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * How the start of an identity is stored, for a RESTART and for copies of the table: as a
 * comment before the type, if it is above 1.
 */
public final class StoredIdentity {

	private static final String START = "/* identity starts with ";

	private static final Pattern STORED_START = Pattern.compile(Pattern.quote(START) + "(\\d{1,19}) \\*/");

	private StoredIdentity() {
	}

	/**
	 * Return the type of a primary key that counts from an id.
	 */
	public static String type(long firstId) {
		return ((firstId > 1) ? START + firstId + " */ " : "") + "INTEGER";
	}

	/**
	 * Return the first id of a stored table.
	 */
	public static long firstId(TableDefinition table) {
		for (TableDefinition.Column column : table.hasCounter() ? table.columns() : List.<TableDefinition.Column>of()) {
			Matcher stored = STORED_START.matcher(column.beforeType());
			if (stored.find()) {
				return Math.max(1, Long.parseUnsignedLong(stored.group(1)));
			}
		}
		return 1;
	}

	/**
	 * Return whether a translated statement creates a table whose ids start above 1. Its
	 * counter must be set after it.
	 */
	public static boolean startsLater(SqlStatement statement) {
		return statement.kind() == StatementKind.DEFINITION && statement.sql().contains(START)
				&& statement.words().get(0).equals("CREATE") && firstId(TableDefinition.parse(statement.sql())) > 1;
	}

}
