package io.github.dqlite4j.versions.sql;

import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.sql.ParameterNumbers;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * SQL with all its tokens.
 *
 * @param sql the SQL
 * @param tokens the words, names, literals and symbols
 * @param numbers for each token, the number of its parameter, or 0 if it is none
 */
record SqlText(String sql, List<SqlToken> tokens, List<Integer> numbers) {

	static SqlText parse(String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		ParameterNumbers parameters = new ParameterNumbers();
		List<Integer> numbers = new ArrayList<>();
		for (SqlToken token : tokens) {
			numbers.add((token.type() == SqlToken.Type.PARAMETER) ? parameters.next(token.text()) : 0);
		}
		return new SqlText(sql, tokens, numbers);
	}

	/**
	 * Return the token at an index.
	 * @throws SQLSyntaxErrorException if the SQL ends before it
	 */
	SqlToken token(int index) throws SQLSyntaxErrorException {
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
		return this.numbers.stream().mapToInt(Integer::intValue).max().orElse(0);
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
	 * Return the number of the parameter at an index, or 0 if the token is none.
	 */
	int parameter(int index) {
		return this.numbers.get(index);
	}

	/**
	 * Return whether a token can be a string.
	 */
	static boolean isText(SqlToken token) {
		return token.text().startsWith("'") || token.text().startsWith("\"");
	}

	/**
	 * Return a name without quotes and in lower case, or an empty string for a literal.
	 */
	static String name(SqlToken token) {
		return token.text().startsWith("'") ? "" : token.name().toLowerCase(Locale.ROOT);
	}

}
