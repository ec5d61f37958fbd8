package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.internal.translation.Translator;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * The order of day and month that {@code SET datestyle} has chosen for a connection. The
 * driver always reads {@code '03/09/2024'} with the month first, so after another choice
 * it refuses such a date.
 */
final class DateStyle {

	private static final Pattern YEAR_LAST = Pattern
		.compile("(?<=['$])( *+)(\\d\\d?)([-./])(\\d\\d?)(\\3\\d{4})(?=['$]|[ T]++\\d| ++')");

	private static final Pattern OTHER_ORDER = Pattern.compile("(?i)\\b(DMY|YMD|EURO|GERMAN)");

	private static final Pattern MONTH_FIRST = Pattern.compile("(?i)\\b(MDY|US|NONEURO|DEFAULT)");

	private boolean monthFirst = true;

	/**
	 * Follow SET and RESET.
	 * @return whether the order has changed
	 */
	boolean follow(SqlStatement statement, Statement tree) {
		boolean before = this.monthFirst;
		if (tree instanceof Definition.Settings settings) {
			for (Definition.Setting setting : settings.settings()) {
				if (setting.name().equals("DATESTYLE")) {
					this.monthFirst = MONTH_FIRST.matcher(setting.written()).find()
							|| this.monthFirst && !OTHER_ORDER.matcher(setting.written()).find();
				}
			}
		}
		this.monthFirst |= statement.words().equals(List.of("RESET", "DATESTYLE"))
				|| statement.words().equals(List.of("RESET", "ALL"));
		return this.monthFirst != before;
	}

	/**
	 * Refuse a definition with what looks like such a date. Only the statements that use
	 * a view or a default may know its type.
	 */
	void checkDefinition(SqlStatement statement) throws SQLException {
		if (mayDepend(statement) && Translator.isStored(statement)) {
			throw refusal(statement);
		}
	}

	/**
	 * Translate a statement, unless its meaning depends on the order. To tell a date from
	 * a text that looks like one, it is also translated with day and month swapped. A
	 * text is just copied, so swapping them back then gives the same SQL.
	 */
	Translation translate(Translator translator, SqlStatement statement, @Nullable Object[] arguments,
			@Nullable Translation earlier) throws SQLException {
		if (!mayDepend(statement)) {
			return translator.translate(statement, arguments, earlier);
		}
		try {
			Translation translation = translator.translate(statement, arguments, earlier);
			Translation other = translator.translate(statement.withSql(swapped(statement.sql())), arguments, earlier);
			if (swapped(other.statement().sql()).equals(translation.statement().sql())) {
				return translation;
			}
		}
		catch (SQLException ex) {
			// in one of the orders, there may be no such month
			if (!Set.of(SqlState.INVALID_DATETIME_FORMAT, SqlState.DATETIME_FIELD_OVERFLOW)
				.contains(String.valueOf(ex.getSQLState()))) {
				throw ex;
			}
		}
		throw refusal(statement);
	}

	private boolean mayDepend(SqlStatement statement) {
		return !this.monthFirst && !swapped(statement.sql()).equals(statement.sql());
	}

	private static String swapped(String sql) {
		return YEAR_LAST.matcher(sql).replaceAll("$1$4$3$2$5");
	}

	private static SQLException refusal(SqlStatement statement) {
		String date = YEAR_LAST.matcher(statement.sql()).results().findFirst().orElseThrow().group();
		return SqlExceptions.data("A date such as '" + date
				+ "' can only be read with its month first, but SET datestyle has chosen another order. Write dates like 2026-11-21",
				SqlState.INVALID_DATETIME_FORMAT);
	}

}
