package io.github.dqlite4j.oracle;

import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a database says to a case: rows, or an exception.
 *
 * @param rows the values as text; after a write, the first row is its count or what it
 * returns
 * @param state the SQLState of the exception, or {@code null}
 */
record Answer(List<List<String>> rows, String state, String message) {

	/**
	 * Marks a {@code Double}.
	 */
	static final String APPROXIMATE = "~";

	private static final Pattern NUMBER = Pattern.compile("~?-?\\d+(\\.\\d+)?(E-?\\d+)?");

	static Answer of(List<List<String>> rows, boolean ordered) {
		return new Answer(ordered ? rows : rows.stream().sorted(Comparator.comparing(Answer::sortKey)).toList(), null,
				null);
	}

	/**
	 * An exception without an {@link SQLException} among its causes has its class for a
	 * state.
	 */
	static Answer of(Exception failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof SQLException ex) {
				return new Answer(List.of(), String.valueOf(ex.getSQLState()), firstLine(ex));
			}
		}
		return new Answer(List.of(), failure.getClass().getSimpleName(), firstLine(failure));
	}

	private static String firstLine(Exception ex) {
		return String.valueOf(ex.getMessage()).lines().findFirst().orElse("");
	}

	private static String sortKey(List<String> row) {
		return row.stream()
			.map((cell) -> isNumber(cell) ? number(cell).round(new MathContext(13)).stripTrailingZeros().toString()
					: cell)
			.toList() + " " + row;
	}

	static boolean isNumber(String cell) {
		return NUMBER.matcher(cell).matches();
	}

	static BigDecimal number(String cell) {
		return new BigDecimal(cell.replace(APPROXIMATE, ""));
	}

	static String cell(Object value, Type type) {
		if (value instanceof BigDecimal decimal) {
			return decimal.toPlainString();
		}
		if (value instanceof Double || value instanceof Float) {
			return APPROXIMATE + value;
		}
		if (value instanceof byte[] bytes) {
			return "\\x" + HexFormat.of().formatHex(bytes);
		}
		if (value instanceof Timestamp timestamp) {
			return timestamp.toInstant().toString();
		}
		if (value instanceof OffsetDateTime time) {
			return time.toInstant().toString();
		}
		if (value instanceof String text) {
			return (type == Type.JSON) ? "json " + text : "'" + text + "'";
		}
		return String.valueOf(value);
	}

	boolean isRefusal() {
		return this.state != null;
	}

	/**
	 * Return the answer as one line, which {@link #parse} reads.
	 */
	String format() {
		return isRefusal() ? "refused " + this.state + " " + this.message
				: this.rows.stream()
					.map((row) -> "<" + String.join(" | ", row) + ">")
					.collect(Collectors.joining(" ", "rows ", ""))
					.strip();
	}

	static Answer parse(String line) {
		if (line.startsWith("refused ")) {
			String[] parts = line.split(" ", 3);
			return new Answer(List.of(), parts[1], parts[2]);
		}
		return of(Pattern.compile("<(.*?)>")
			.matcher(line)
			.results()
			.map((row) -> List.of(row.group(1).split(" \\| ")))
			.toList(), true);
	}

}
