package io.github.dqlite4j.development;

import java.sql.SQLException;
import java.util.Locale;

import org.jspecify.annotations.Nullable;
import org.sqlite.Function;

/**
 * The function {@code soundex}, which the engine supports but the SQLite of the JDBC
 * driver does not.
 */
final class Soundex extends Function {

	private static final String DIGITS_OF_LETTERS = "01230120022455012623010202";

	private static final int LENGTH = 4;

	@Override
	protected void xFunc() throws SQLException {
		result(of(value_text(0)));
	}

	static String of(@Nullable String text) {
		String letters = (text != null) ? text.toUpperCase(Locale.ROOT).replaceFirst("^[^A-Z]+", "") : "";
		if (letters.isEmpty()) {
			return "?000";
		}
		StringBuilder code = new StringBuilder(letters.substring(0, 1));
		char previous = digit(letters.charAt(0));
		for (int i = 1; i < letters.length() && code.length() < LENGTH; i++) {
			char digit = digit(letters.charAt(i));
			if (digit != '0' && digit != previous) {
				code.append(digit);
			}
			previous = digit;
		}
		return code.append("0".repeat(LENGTH - code.length())).toString();
	}

	private static char digit(char letter) {
		return (letter >= 'A' && letter <= 'Z') ? DIGITS_OF_LETTERS.charAt(letter - 'A') : '0';
	}

}
