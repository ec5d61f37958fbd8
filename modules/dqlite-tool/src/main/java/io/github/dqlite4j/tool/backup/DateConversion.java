package io.github.dqlite4j.tool.backup;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.values.Conversions;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;

/**
 * Converts the dates and times of a SQLite file to the text that the driver stores:
 * milliseconds, in the time zone of this machine, and texts in another spelling.
 */
final class DateConversion extends Function {

	private static final String NAME = "restored_time";

	private static final Pattern WITH_OFFSET = Pattern.compile(".*:\\d\\d(\\.\\d+)? ?(Z|[-+]\\d\\d(:?\\d\\d)?)");

	private static final Pattern WHOLE_DAY = Pattern.compile("[-\\d]+([ T][0:.]+)?");

	private DateConversion() {
	}

	/**
	 * Let a connection run the expressions of {@link #of}.
	 */
	static void register(Connection connection) throws SQLException {
		Function.create(connection, NAME, new DateConversion());
	}

	/**
	 * Return the expression that reads a column, or {@code null} if it has no times.
	 */
	static @Nullable String of(String column, String declaredType) {
		String type = declaredType.toUpperCase(Locale.ROOT);
		if (type.startsWith("DATETIME") || type.startsWith("TIMESTAMP")) {
			boolean zoned = type.contains("TZ") || type.contains("WITH TIME ZONE");
			return expression(column, "%Y-%m-%d %H:%M:%f000000", zoned ? "instant" : "timestamp");
		}
		if (type.startsWith("DATE")) {
			return expression(column, "%Y-%m-%d", "date");
		}
		return type.startsWith("TIME") ? expression(column, "%H:%M:%f000000", "time") : null;
	}

	private static String expression(String column, String format, String kind) {
		return "CASE typeof(" + column + ") WHEN 'integer' THEN strftime('" + format + "', " + column
				+ " / 1000.0, 'unixepoch', 'localtime') WHEN 'text' THEN coalesce(" + NAME + "(" + column + ", '" + kind
				+ "'), " + column + ") ELSE " + column + " END";
	}

	/**
	 * Return NULL for a text that is no time, or would lose its time of day or its
	 * offset.
	 */
	@Override
	protected void xFunc() throws SQLException {
		String text = value_text(0);
		String kind = value_text(1);
		boolean offset = WITH_OFFSET.matcher(text).matches();
		String target = switch (kind) {
			case "date" -> WHOLE_DAY.matcher(text).matches() ? kind : null;
			case "time" -> offset ? null : kind;
			case "instant" -> offset ? kind : null;
			default -> offset ? "instant" : kind;
		};
		if (target != null && Conversions.convert(text, target, -1, null) instanceof String converted
				&& !converted.equals(text)) {
			result(converted);
		}
		else {
			result();
		}
	}

}
