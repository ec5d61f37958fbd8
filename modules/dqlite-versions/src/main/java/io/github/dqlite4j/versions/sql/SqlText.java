package io.github.dqlite4j.versions.sql;

import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * SQL with all its tokens.
 *
 * @param sql the SQL
 * @param tokens the words, names, literals and symbols
 */
record SqlText(String sql, List<Token> tokens) {

	static SqlText parse(String sql) {
		List<Token> found = new ArrayList<>();
		SqlTokens tokens = new SqlTokens(sql);
		while (!tokens.isAtEnd()) {
			int start = tokens.start();
			int parameter = tokens.takeParameter();
			if (parameter == 0) {
				tokens.next();
			}
			int end = tokens.previousEnd();
			found.add(new Token(sql.substring(start, end), tokens.name(found.size()), parameter, start, end));
		}
		return new SqlText(sql, found);
	}

	/**
	 * Return the token at an index.
	 * @throws SQLSyntaxErrorException if the SQL ends before it
	 */
	Token token(int index) throws SQLSyntaxErrorException {
		if (index >= this.tokens.size()) {
			throw new SQLSyntaxErrorException("The statement is incomplete: " + this.sql, "42000");
		}
		return this.tokens.get(index);
	}

	/**
	 * Return the index of the next token with the given text, ignoring case.
	 */
	int indexOf(String symbol, int from) throws SQLSyntaxErrorException {
		int index = from;
		while (!token(index).text().equalsIgnoreCase(symbol)) {
			index++;
		}
		return index;
	}

	/**
	 * Return the highest number of a parameter, which is the number of values that the
	 * statement needs.
	 */
	int parameters() {
		return this.tokens.stream().mapToInt(Token::parameter).max().orElse(0);
	}

	/**
	 * Return whether the tokens from an index on are the expected ones, ignoring case.
	 */
	boolean has(int index, String... expected) {
		for (int i = 0; i < expected.length; i++) {
			if (index + i >= this.tokens.size() || !this.tokens.get(index + i).text().equalsIgnoreCase(expected[i])) {
				return false;
			}
		}
		return true;
	}

	/**
	 * A token.
	 *
	 * @param text the text, including quotes
	 * @param value the value of a literal, or the name without quotes
	 * @param parameter the number of the parameter, or 0 if it is none
	 * @param start the index of the first character
	 * @param end the index after the last character
	 */
	record Token(String text, String value, int parameter, int start, int end) {

		boolean isText() {
			return this.text.startsWith("'") || this.text.startsWith("\"");
		}

		String lowerCase() {
			return this.text.toLowerCase(Locale.ROOT);
		}

		/**
		 * Return the name without quotes and in lower case, or an empty string for a
		 * literal.
		 */
		String name() {
			return this.text.startsWith("'") ? "" : this.value.toLowerCase(Locale.ROOT);
		}

	}

}
