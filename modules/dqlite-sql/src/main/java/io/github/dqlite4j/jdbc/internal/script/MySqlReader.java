package io.github.dqlite4j.jdbc.internal.script;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PushbackReader;
import java.io.Reader;

/**
 * Reads a script by the rules of MySQL, and gives its strings, comments and logical
 * operators the spelling that the driver reads. Each line keeps its number.
 */
final class MySqlReader extends Reader {

	private final PushbackReader script;

	private final StringBuilder pending = new StringBuilder();

	private int delivered;

	MySqlReader(Reader script) {
		this.script = new PushbackReader(new BufferedReader(script));
	}

	@Override
	public int read(char[] buffer, int offset, int length) throws IOException {
		if (this.delivered == this.pending.length()) {
			this.pending.setLength(0);
			this.delivered = 0;
			boolean more = next();
			while (more && this.pending.length() < length && this.script.ready()) {
				more = next();
			}
		}
		int count = Math.min(length, this.pending.length() - this.delivered);
		this.pending.getChars(this.delivered, this.delivered + count, buffer, offset);
		this.delivered += count;
		return this.pending.isEmpty() ? -1 : count;
	}

	private boolean next() throws IOException {
		int c = this.script.read();
		if (c == '\'' || c == '"') {
			string(c);
		}
		else if (c == '`') {
			copy("`", "`");
		}
		else if (c == '#' || c == '-' && skip('-')) {
			copy("--", "\r\n");
		}
		else if (c == '/' && skip('*')) {
			comment();
		}
		else if ((c == '|' || c == '&') && skip(c)) {
			this.pending.append((c == '|') ? " OR " : " AND ");
		}
		else if (c >= 0) {
			this.pending.append((char) c);
		}
		return c >= 0;
	}

	private boolean skip(int expected) throws IOException {
		int c = this.script.read();
		if (c != expected && c >= 0) {
			this.script.unread(c);
		}
		return c == expected;
	}

	/**
	 * Copy the text up to one of some characters, and return whether there was one.
	 */
	private boolean copy(String start, String ends) throws IOException {
		this.pending.append(start);
		for (int c = this.script.read(); c >= 0; c = this.script.read()) {
			this.pending.append((char) c);
			if (ends.indexOf(c) >= 0) {
				return true;
			}
		}
		return false;
	}

	private void comment() throws IOException {
		this.pending.append("/*");
		if (skip('!')) {
			// code follows
			this.pending.append('!');
			return;
		}
		while (copy("", "*")) {
			if (skip('/')) {
				this.pending.append('/');
				return;
			}
		}
	}

	private void string(int quote) throws IOException {
		StringBuilder text = new StringBuilder();
		int c = this.script.read();
		while (c >= 0 && (c != quote || skip(quote))) {
			text.append((c == '\\') ? escape(this.script.read()) : String.valueOf((char) c));
			c = this.script.read();
		}
		this.pending.append((text.indexOf("\\") >= 0) ? " E'" : "'")
			.append(text.toString().replace("'", "''"))
			.append((c >= 0) ? "'" : "");
	}

	/**
	 * Return what stands in {@code E'…'} for the character behind a backslash.
	 */
	private static String escape(int c) {
		return switch (c) {
			case -1 -> "";
			case 'b', 'n', 'r', 't', '\\' -> "\\" + (char) c;
			case '0' -> "\\x00";
			case 'Z' -> "\\x1a";
			case '%', '_' -> "\\\\" + (char) c;
			default -> String.valueOf((char) c);
		};
	}

	@Override
	public boolean ready() throws IOException {
		return this.delivered < this.pending.length() || this.script.ready();
	}

	@Override
	public void close() throws IOException {
		this.script.close();
	}

}
