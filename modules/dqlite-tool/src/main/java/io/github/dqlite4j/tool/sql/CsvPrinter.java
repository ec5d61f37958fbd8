package io.github.dqlite4j.tool.sql;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prints CSV. NULL is an empty field, and empty text is a pair of quotes.
 */
final class CsvPrinter implements ResultPrinter {

	private static final Logger logger = LoggerFactory.getLogger(CsvPrinter.class);

	private static final Pattern END_IN_A_TEXT = Pattern.compile("[\\r\\n]\\\\\\.[\\r\\n]");

	@Override
	public long print(ResultSet rows, SqlSettings settings, PrintWriter out) throws SQLException {
		List<String> labels = ResultPrinter.labels(rows);
		if (settings.headers()) {
			CsvLine header = new CsvLine();
			labels.forEach((label) -> add(header, label));
			out.println(header);
		}
		long count = 0;
		while (rows.next()) {
			CsvLine line = new CsvLine();
			for (int i = 1; i <= labels.size(); i++) {
				Object value = ResultPrinter.shown(rows, i);
				add(line, (value != null) ? CellFormat.text(value) : null);
			}
			out.println(line);
			count++;
		}
		return count;
	}

	/**
	 * psql takes a line with only {@code \.} for the end of the data.
	 */
	private static void add(CsvLine line, @Nullable String text) {
		if (text != null && END_IN_A_TEXT.matcher(text).find()) {
			logger.warn(
					"A text has a line with only \\. and can't be loaded from CSV by psql before version 18. Use 'dqlite export'");
		}
		line.add(text, "".equals(text) || "\\.".equals(text));
	}

}
