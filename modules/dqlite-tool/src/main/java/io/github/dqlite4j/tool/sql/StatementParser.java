package io.github.dqlite4j.tool.sql;

import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter.Kind;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;
import org.jline.reader.impl.DefaultParser;

/**
 * Allows statements with several lines: Enter starts a new line until there is a
 * semicolon at the end.
 */
final class StatementParser implements Parser {

	private final DefaultParser words = new DefaultParser().quoteChars(new char[0]).escapeChars(new char[0]);

	@Override
	public ParsedLine parse(String line, int cursor, ParseContext context) {
		if (context == ParseContext.ACCEPT_LINE && !ShellCommands.isCommand(line)) {
			if (StatementSplitter.split(line)
				.stream()
				.anyMatch((part) -> part.kind() == Kind.UNTERMINATED || part.kind() == Kind.UNCLOSED)) {
				throw new EOFError(-1, -1, "the semicolon at the end of the statement is missing");
			}
		}
		return this.words.parse(line, cursor, context);
	}

}
