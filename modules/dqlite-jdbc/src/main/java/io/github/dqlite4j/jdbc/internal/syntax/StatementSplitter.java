package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokenizer;
import io.github.dqlite4j.jdbc.sql.SqlTokenizer.StatementEnd;

/**
 * Splits text into statements line by line, where {@link SqlParser} would. Each line is
 * scanned once, and a statement keeps its comments.
 */
public final class StatementSplitter {

	private final StringBuilder pending = new StringBuilder();

	private StatementEnd end = new StatementEnd();

	/**
	 * The beginning of the literal, name or comment that the last line has left open.
	 */
	private String open = "";

	private boolean hasTokens;

	/**
	 * Return the position after the first statement of a text and its semicolon.
	 */
	public static int endOfFirst(String sql) {
		StatementEnd end = new StatementEnd();
		SqlTokenizer tokenizer = new SqlTokenizer(sql);
		for (SqlToken token = tokenizer.next(); token != null; token = tokenizer.next()) {
			if (end.isAt(token)) {
				return token.end();
			}
		}
		return sql.length();
	}

	/**
	 * Add a line.
	 * @param line the line without its line break
	 * @return the statements that are now complete, without their semicolons
	 */
	public List<String> add(String line) {
		String text = this.open + line + '\n';
		int copied = this.open.length();
		List<String> complete = new ArrayList<>();
		SqlTokenizer tokenizer = new SqlTokenizer(text);
		for (SqlToken token = tokenizer.next(); token != null; token = tokenizer.next()) {
			if (this.end.isAt(token)) {
				if (this.hasTokens) {
					complete.add(this.pending.append(text, copied, token.start()).toString().trim());
				}
				this.pending.setLength(0);
				this.hasTokens = false;
				copied = token.end();
			}
			else {
				this.hasTokens = true;
			}
		}
		this.pending.append(text, copied, text.length());
		this.open = tokenizer.unclosed();
		return complete;
	}

	/**
	 * Return whether there is an incomplete statement or comment.
	 */
	public boolean isInStatement() {
		return this.hasTokens || !this.open.isEmpty();
	}

	/**
	 * Return the incomplete statement and remove it.
	 * @return its text; empty if there is none
	 */
	public String takeRest() {
		String rest = isInStatement() ? this.pending.toString().trim() : "";
		this.pending.setLength(0);
		this.end = new StatementEnd();
		this.open = "";
		this.hasTokens = false;
		return rest;
	}

}
