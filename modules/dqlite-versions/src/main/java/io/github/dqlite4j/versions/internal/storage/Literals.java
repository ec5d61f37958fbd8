package io.github.dqlite4j.versions.internal.storage;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * Converts values to SQL literals, for statements that contain rows of another database.
 */
public final class Literals {

	private static final Pattern ASCII_CAPITALS = Pattern.compile("[A-Z]+");

	private Literals() {
	}

	/**
	 * Return a value as a literal.
	 * @param value the value
	 * @return the literal
	 */
	public static String of(@Nullable Object value) {
		if (value instanceof Double number && number.isInfinite()) {
			return (number > 0) ? "9e999" : "-9e999";
		}
		if (value instanceof Instant instant) {
			// as in the stored views, so that comparisons have the same result
			return Quoting.literal(TemporalText.of(instant));
		}
		if (value == null || value instanceof Number || value instanceof Boolean) {
			return String.valueOf(value);
		}
		return (value instanceof byte[] bytes) ? "X'" + HexFormat.of().formatHex(bytes) + "'"
				: Quoting.literal(value.toString());
	}

	/**
	 * Return a text in lower case as the engine does it, which only converts ASCII
	 * letters.
	 * @param text the text
	 * @return the text in lower case
	 */
	public static String lowerCase(String text) {
		return ASCII_CAPITALS.matcher(text).replaceAll((match) -> match.group().toLowerCase(Locale.ROOT));
	}

	/**
	 * Return a query that returns rows.
	 * @param columns the names of the columns
	 * @param rows the values of each row
	 * @return the query
	 */
	public static String query(Collection<String> columns, Collection<? extends Collection<?>> rows) {
		List<String> names = new ArrayList<>();
		columns.forEach((column) -> names.add("column" + (names.size() + 1) + " AS " + Database.quote(column)));
		String values = rows.isEmpty() ? "(" + String.join(", ", Collections.nCopies(columns.size(), "NULL")) + ")"
				: rows.stream()
					.map((row) -> row.stream().map(Literals::of).collect(Collectors.joining(", ", "(", ")")))
					.collect(Collectors.joining(", "));
		// otherwise, the engine would search the whole list for each of its rows
		return "WITH vc_rows AS MATERIALIZED (VALUES " + values + ") SELECT " + String.join(", ", names)
				+ " FROM vc_rows" + (rows.isEmpty() ? " WHERE 0" : "");
	}

}
