package io.github.dqlite4j.versions.sql;

import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlState;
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
			throw new SQLSyntaxErrorException("The statement is incomplete: " + this.sql,
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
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

	int size() {
		return this.tokens.size();
	}

	/**
	 * Return this SQL with a number for each parameter, so that its parts can be moved,
	 * left out or run alone.
	 */
	SqlText numbered() {
		StringBuilder text = new StringBuilder();
		int copied = 0;
		for (int i = 0; i < size(); i++) {
			if (parameter(i) > 0) {
				text.append(this.sql, copied, this.tokens.get(i).start()).append('?').append(parameter(i));
				copied = this.tokens.get(i).end();
			}
		}
		return (copied == 0) ? this : parse(text + this.sql.substring(copied));
	}

	/**
	 * Return some tokens, which may be none.
	 * @param end the index after the last one
	 */
	SqlText part(int first, int end) {
		return parse((first < end) ? this.sql.substring(this.tokens.get(first).start(), this.tokens.get(end - 1).end())
				: "");
	}

	SqlText from(int first) {
		return part(first, size());
	}

	/**
	 * Return the index of the parenthesis that closes another one.
	 */
	int closing(int opening) throws SQLSyntaxErrorException {
		int depth = 0;
		for (int index = opening;; index++) {
			depth += token(index).is('(') ? 1 : token(index).is(')') ? -1 : 0;
			if (depth == 0) {
				return index;
			}
		}
	}

	/**
	 * Return the index of the first of some words outside of parentheses, or the size.
	 */
	int find(Set<String> words) throws SQLSyntaxErrorException {
		int index = 0;
		while (index < size() && !isAny(index, words)) {
			index = closing(index) + 1;
		}
		return index;
	}

	/**
	 * Return the parts between the commas outside of parentheses.
	 */
	List<SqlText> split() throws SQLSyntaxErrorException {
		List<SqlText> parts = new ArrayList<>();
		int first = 0;
		for (int index = 0; index < size(); index = closing(index) + 1) {
			if (has(index, ",")) {
				parts.add(part(first, index));
				first = index + 1;
			}
		}
		if (size() > 0) {
			parts.add(from(first));
		}
		return parts;
	}

	/**
	 * Return whether the token at an index is one of some words in lower case.
	 */
	boolean isAny(int index, Set<String> words) {
		return index < size() && words.contains(this.tokens.get(index).text().toLowerCase(Locale.ROOT));
	}

	boolean hasNameWith(String prefix) {
		return this.tokens.stream().anyMatch((token) -> name(token).startsWith(prefix));
	}

	boolean createsTableByQuery() {
		int index = 0;
		while (index < size() && !has(index, "as") && !has(index, "(")) {
			index++;
		}
		return has(0, "create") && (has(1, "table") || has(2, "table")) && has(index, "as");
	}

	/**
	 * Return the name at an index in lower case, or an empty string if there is none.
	 */
	String name(int index) {
		return (index < size()) ? name(this.tokens.get(index)) : "";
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
	private static String name(SqlToken token) {
		return token.text().startsWith("'") ? "" : token.name().toLowerCase(Locale.ROOT);
	}

}
