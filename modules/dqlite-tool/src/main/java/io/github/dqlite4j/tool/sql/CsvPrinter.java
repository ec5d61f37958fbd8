package io.github.dqlite4j.tool.sql;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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
			out.println(labels.stream().map(CsvPrinter::quote).collect(Collectors.joining(",")));
		}
		long count = 0;
		while (rows.next()) {
			List<String> cells = new ArrayList<>();
			for (int i = 1; i <= labels.size(); i++) {
				Object value = ResultPrinter.shown(rows, i);
				cells.add((value != null) ? quote(CellFormat.text(value)) : "");
			}
			out.println(String.join(",", cells));
			count++;
		}
		return count;
	}

	/**
	 * psql takes a line with only {@code \.} for the end of the data.
	 */
	private static String quote(String text) {
		if (END_IN_A_TEXT.matcher(text).find()) {
			logger.warn(
					"A text has a line with only \\. and can't be loaded from CSV by psql before version 18. Use 'dqlite export'");
		}
		boolean plain = !text.isEmpty() && !text.equals("\\.")
				&& text.chars().noneMatch((c) -> c == ',' || c == '"' || c == '\n' || c == '\r');
		return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
	}

}
