package io.github.dqlite4j.tool.sql;

import java.math.BigDecimal;
import java.util.HexFormat;

import io.github.dqlite4j.tool.cli.Output;
import org.jspecify.annotations.Nullable;

/**
 * Formats values as text.
 */
final class CellFormat {

	private CellFormat() {
	}

	/**
	 * Format a value.
	 * @param value the value, not {@code null}
	 * @return the text; bytes are formatted as SQL literals
	 */
	static String text(Object value) {
		if (value instanceof BigDecimal decimal) {
			return decimal.toPlainString();
		}
		return (value instanceof byte[] bytes) ? "x'" + HexFormat.of().formatHex(bytes) + "'" : value.toString();
	}

	/**
	 * Format a value for a terminal, in one line and without control characters.
	 * @param value a value, or {@code null}
	 * @param nullText the text for NULL
	 * @return the text
	 */
	static String printable(@Nullable Object value, String nullText) {
		return (value != null) ? Output.printable(text(value)) : nullText;
	}

}
