package io.github.dqlite4j.tool.sql;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Prints CSV for a spreadsheet. A text that it could take for a formula, a number or a
 * date gets an apostrophe before it, and a byte order mark tells it the encoding.
 */
final class SpreadsheetPrinter implements ResultPrinter {

	/**
	 * Begins with a letter, and is no truth value and no date such as {@code SEPT2}.
	 */
	private static final Pattern STAYS_TEXT = Pattern.compile(
			"(?is)(?!(true|false)\\s*$|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\\p{L}*+\\W*+\\d)\\p{L}.*|");

	private static final Set<Integer> NUMBERS_AND_TIMES = Set.of(Types.DECIMAL, Types.NUMERIC, Types.DATE, Types.TIME,
			Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE);

	/**
	 * A spreadsheet keeps 15 digits of a number.
	 */
	private static final Pattern NUMBER_OR_TIME = Pattern.compile(
			"-?(\\d{1,15}|(?=.{3,16}$)\\d+\\.\\d+)|\\d{4}-\\d\\d-\\d\\d( [\\d:.]+(Z|[-+][\\d:]+)?)?|\\d\\d:[\\d:.]+");

	@Override
	public long print(ResultSet rows, SqlSettings settings, PrintWriter out) throws SQLException {
		var labels = ResultPrinter.labels(rows);
		if (settings.isFirstSheet()) {
			out.print('\uFEFF');
		}
		if (settings.headers()) {
			CsvLine header = new CsvLine();
			labels.forEach((label) -> addText(header, label));
			out.println(header);
		}
		long count = 0;
		while (rows.next()) {
			CsvLine line = new CsvLine();
			for (int i = 1; i <= labels.size(); i++) {
				add(line, ResultPrinter.value(rows, i), rows.getMetaData().getColumnType(i));
			}
			out.println(line);
			count++;
		}
		return count;
	}

	private static void add(CsvLine line, @Nullable Object value, int type) {
		String text = (value != null) ? CellFormat.text(value) : null;
		boolean typed = value instanceof Number || NUMBERS_AND_TIMES.contains(type);
		boolean finite = value instanceof Double number && Double.isFinite(number);
		if (text == null || finite || typed && NUMBER_OR_TIME.matcher(text).matches()) {
			line.add(text, false);
		}
		else {
			addText(line, text);
		}
	}

	private static void addText(CsvLine line, String text) {
		line.add(STAYS_TEXT.matcher(text).matches() ? text : "'" + text, true);
	}

}
