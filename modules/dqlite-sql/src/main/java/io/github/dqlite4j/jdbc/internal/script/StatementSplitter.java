package io.github.dqlite4j.jdbc.internal.script;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokenizer;
import io.github.dqlite4j.jdbc.sql.SqlTokenizer.StatementEnd;
import org.jspecify.annotations.Nullable;

/**
 * Reads a script, for Flyway and the tool, and splits it where {@link SqlParser} would.
 * It also knows what only scripts contain: commands of a shell, the {@code DELIMITER} of
 * MySQL, and lines of data.
 * <p>
 * If the first line ends with CR or CRLF, these are read as LF everywhere, so that a
 * string of several lines does not depend on the editor. In other scripts, a CR in a
 * string is data.
 */
public final class StatementSplitter {

	private static final int CHUNK = 8192;

	private final Reader reader;

	private final boolean mysql;

	private final char[] chunk = new char[CHUNK];

	/**
	 * The part of the script in memory. Everything before {@link #position} is done.
	 */
	private String text = "";

	private int position;

	private int line = 1;

	private boolean exhausted;

	/**
	 * The line break of the first line; empty until it is read.
	 */
	private String lineBreak = "";

	/**
	 * The end of a statement if it is not the semicolon.
	 */
	private @Nullable Pattern delimiter;

	/**
	 * Create a splitter. It does not close the reader.
	 */
	public StatementSplitter(Reader reader) {
		this(reader, false);
	}

	/**
	 * Create a splitter.
	 * @param reader the script, which is not closed
	 * @param mysql whether it is MySQL's, so that its statements are rewritten to mean
	 * the same here
	 */
	public StatementSplitter(Reader reader, boolean mysql) {
		this.reader = mysql ? new MySqlReader(reader) : reader;
		this.mysql = mysql;
	}

	/**
	 * Return all parts of a script that has no lines of data.
	 */
	public static List<Part> split(String script) {
		StatementSplitter splitter = new StatementSplitter(new StringReader(script));
		List<Part> parts = new ArrayList<>();
		try {
			for (Part part = splitter.next(); part != null; part = splitter.next()) {
				parts.add(part);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return parts;
	}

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
	 * Return the next part. It only waits for input that it needs to find the end.
	 * @return the part, or {@code null} at the end of the script
	 */
	public @Nullable Part next() throws IOException {
		while (!this.exhausted || this.position < this.text.length()) {
			int before = this.position;
			Part part = scan();
			if (part != null) {
				return (this.mysql && part.isStatement())
						? new Part(part.kind, part.line, MySqlDefaults.apply(part.text)) : part;
			}
			if (this.position == before) {
				readMore();
			}
		}
		return null;
	}

	/**
	 * Return the rest of the current line, as it is written.
	 * @return the text without its line break, or {@code null} at the end of the script
	 */
	public @Nullable String nextLine() throws IOException {
		while (endOfLine(this.position) < 0) {
			readMore();
		}
		if (this.position == this.text.length()) {
			return null;
		}
		int end = endOfLine(this.position);
		String rest = this.text.substring(this.position, end);
		advance(Math.min(this.text.length(), end + (this.text.startsWith("\r\n", end) ? 2 : 1)));
		return rest;
	}

	/**
	 * Return a splitter that continues at the same place on its own. Both then have the
	 * rest of the script in memory.
	 */
	public StatementSplitter fork() throws IOException {
		while (!this.exhausted) {
			readMore();
		}
		StatementSplitter fork = new StatementSplitter(Reader.nullReader());
		fork.exhausted = true;
		fork.text = this.text;
		fork.position = this.position;
		fork.line = this.line;
		fork.delimiter = this.delimiter;
		return fork;
	}

	/**
	 * Return the number of the current line, from 1.
	 */
	public int line() {
		return this.line;
	}

	/**
	 * Read a part from the text in memory.
	 * @return the part; {@code null} if there was nothing to run, or more text is needed
	 */
	private @Nullable Part scan() {
		SqlTokenizer tokenizer = new SqlTokenizer(this.text, this.position);
		SqlToken first = tokenizer.next();
		if (tokenizer.isUndecided() && !this.exhausted) {
			return null;
		}
		if (first != null && (first.is('.') || first.is('\\') || first.is("DELIMITER"))) {
			return command(first);
		}
		if (first != null && this.delimiter != null) {
			return delimited(first, this.delimiter);
		}
		StatementEnd end = new StatementEnd();
		SqlToken last = first;
		while (last != null && !end.isAt(last)) {
			last = tokenizer.next();
		}
		if (!this.exhausted && (last == null || tokenizer.isUndecided())) {
			return null;
		}
		int stop = (last != null) ? last.start() : this.text.length();
		Part part = null;
		if (tokenizer.unclosed() >= 0) {
			part = part(Kind.UNCLOSED, tokenizer.unclosed(), tokenizer.unclosed(), stop);
		}
		else if (first != null && !first.is(';')) {
			part = part((last != null) ? Kind.STATEMENT : Kind.UNTERMINATED, this.position, first.start(), stop);
		}
		advance((last != null) ? last.end() : stop);
		return part;
	}

	private @Nullable Part command(SqlToken first) {
		int end = endOfLine(first.start());
		if (end < 0) {
			return null;
		}
		Part part = part(Kind.COMMAND, first.start(), first.start(), end);
		String argument = this.text.substring(first.end(), end).strip();
		advance(end);
		if (!first.is("DELIMITER") || argument.isEmpty()) {
			return part;
		}
		this.delimiter = argument.equals(";") ? null
				: Pattern.compile(Pattern.quote(argument) + "[ \t]*(?:[\r\n]|\\z)");
		return null;
	}

	private @Nullable Part delimited(SqlToken first, Pattern pattern) {
		Matcher end = pattern.matcher(this.text);
		boolean found = end.find(first.start());
		if (!this.exhausted && (!found || end.hitEnd())) {
			return null;
		}
		int stop = found ? end.start() : this.text.length();
		Part part = part(found ? Kind.STATEMENT : Kind.UNTERMINATED, this.position, first.start(), stop);
		advance(found ? end.end() : stop);
		return (stop > first.start()) ? part : null;
	}

	private Part part(Kind kind, int start, int firstToken, int end) {
		return new Part(kind, this.line + countLines(firstToken), this.text.substring(start, end).trim());
	}

	/**
	 * Return the end of a line; -1 if it has not been read yet.
	 */
	private int endOfLine(int start) {
		for (int i = start; i < this.text.length(); i++) {
			if (this.text.charAt(i) == '\n' || this.text.charAt(i) == '\r') {
				return i;
			}
		}
		return this.exhausted ? this.text.length() : -1;
	}

	private void advance(int end) {
		this.line += countLines(end);
		this.position = end;
	}

	private int countLines(int end) {
		int count = 0;
		for (int i = this.position; i < end; i++) {
			count += (this.text.charAt(i) == '\n') ? 1 : 0;
		}
		return count;
	}

	/**
	 * Read as much again as is waiting in memory, if it is there, so that a long
	 * statement is only scanned a few times.
	 */
	private void readMore() throws IOException {
		StringBuilder more = new StringBuilder();
		do {
			int count = this.reader.read(this.chunk);
			this.exhausted = count < 0;
			more.append(this.chunk, 0, Math.max(count, 0));
		}
		while (!this.exhausted && (more.isEmpty() || more.charAt(more.length() - 1) == '\r'
				|| more.length() < this.text.length() - this.position && this.reader.ready()));
		this.text = this.text.substring(this.position) + withLineFeeds(more.toString());
		this.position = 0;
	}

	private String withLineFeeds(String more) {
		if (this.lineBreak.isEmpty()) {
			int feed = more.indexOf('\n');
			int carriage = more.indexOf('\r');
			if (carriage >= 0 && (feed < 0 || carriage < feed)) {
				this.lineBreak = (feed == carriage + 1) ? "\r\n" : "\r";
			}
			else if (feed >= 0) {
				this.lineBreak = "\n";
			}
		}
		return switch (this.lineBreak) {
			case "\r\n" -> more.replace("\r\n", "\n");
			case "\r" -> more.replace("\r\n", "\n").replace('\r', '\n');
			default -> more;
		};
	}

	/**
	 * What a part of a script is.
	 */
	public enum Kind {

		/**
		 * A statement with the comments before it, and without its semicolon.
		 */
		STATEMENT,

		/**
		 * The last statement, if it has no semicolon.
		 */
		UNTERMINATED,

		/**
		 * A line that begins with a dot or a backslash.
		 */
		COMMAND,

		/**
		 * The rest of the script, from a comment or quote that is never closed.
		 */
		UNCLOSED

	}

	/**
	 * A part of a script.
	 *
	 * @param kind what it is
	 * @param line the line of its first token
	 * @param text its text
	 */
	public record Part(Kind kind, int line, String text) {

		private static final int SHOWN = 30;

		public boolean isStatement() {
			return this.kind == Kind.STATEMENT || this.kind == Kind.UNTERMINATED;
		}

		/**
		 * Return whether this is one of the commands around a dump, which only restrict
		 * the other commands of {@code psql}.
		 */
		public boolean isWithoutEffect() {
			return this.kind == Kind.COMMAND
					&& (this.text.startsWith("\\restrict ") || this.text.startsWith("\\unrestrict "));
		}

		/**
		 * Return why a part that is no statement can't run as SQL.
		 */
		public String problem() {
			String firstLine = this.text.lines().findFirst().orElse("");
			String shown = firstLine.substring(0, Math.min(firstLine.length(), SHOWN));
			if (this.kind == Kind.COMMAND) {
				return "'" + shown + "' is a command of a shell, not SQL: remove it";
			}
			return this.text.startsWith("/*") ? "The comment " + shown + " is never closed: end it with */"
					: "The quote at " + shown + " is never closed. Within a string, write an apostrophe as ''. "
							+ DialectAdvice.MYSQL_SCRIPTS;
		}

	}

}
