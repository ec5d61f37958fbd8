package io.github.dqlite4j.tool.sql;

import java.io.IOException;
import java.io.UncheckedIOException;

import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.jspecify.annotations.Nullable;

/**
 * A line of CSV. Quotes have a meaning beyond RFC 4180, as for an empty text, so each
 * field may ask for them. A {@code CSVPrinter} has one rule for all fields.
 */
final class CsvLine {

	private static final CSVFormat QUOTED = CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL_NON_NULL).get();

	private final StringBuilder line = new StringBuilder();

	private boolean isFirst = true;

	/**
	 * Add a field.
	 * @param text its text, or {@code null} for an empty field without quotes
	 * @param quoted whether it gets quotes even if CSV needs none
	 */
	void add(@Nullable String text, boolean quoted) {
		try {
			(quoted ? QUOTED : CSVFormat.RFC4180).print(text, this.line, this.isFirst);
			this.isFirst = false;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public String toString() {
		return this.line.toString();
	}

}
