package io.github.dqlite4j.flyway;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.regex.Pattern;

import io.github.dqlite4j.flyway.internal.ScriptSettings;
import io.github.dqlite4j.jdbc.internal.script.Copy;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter.Part;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.resource.Resource;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParserContext;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.PeekingReader;
import org.flywaydb.core.internal.parser.PositionTracker;
import org.flywaydb.core.internal.parser.Recorder;
import org.flywaydb.core.internal.sqlscript.Delimiter;
import org.flywaydb.core.internal.sqlscript.ParsedSqlStatement;
import org.flywaydb.core.internal.sqlscript.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Splits scripts with the scanner of the driver. Flyway's own only replaces the
 * placeholders: it has other rules for comments and quotes, and skips what it takes for a
 * comment.
 */
public class DqliteParser extends Parser {

	private static final int PEEK_DEPTH = 3;

	private static final Pattern BATCHABLE = Pattern.compile("INSERT|UPDATE|DELETE");

	/**
	 * The remaining statements of the scripts that are being read.
	 */
	private final Map<PeekingReader, Iterator<SqlStatement>> scripts = Collections.synchronizedMap(new WeakHashMap<>());

	/**
	 * Create a parser.
	 * @param configuration the Flyway configuration
	 * @param parsingContext the placeholders
	 */
	public DqliteParser(Configuration configuration, ParsingContext parsingContext) {
		super(configuration, parsingContext, PEEK_DEPTH);
	}

	@Override
	protected @Nullable SqlStatement getNextStatement(Resource resource, PeekingReader reader, Recorder recorder,
			PositionTracker tracker, ParserContext context) {
		Iterator<SqlStatement> statements = this.scripts.get(reader);
		if (statements == null) {
			try (reader) {
				statements = split(read(reader)).iterator();
			}
			catch (IOException | FlywayException ex) {
				throw new FlywayException("Unable to parse " + resource.getAbsolutePath() + ": " + ex.getMessage(), ex);
			}
			this.scripts.put(reader, statements);
		}
		return statements.hasNext() ? statements.next() : null;
	}

	/**
	 * Read single characters, because only these pass through all of Flyway's readers.
	 */
	private static String read(PeekingReader reader) throws IOException {
		StringBuilder text = new StringBuilder();
		for (int c = reader.read(); c >= 0; c = reader.read()) {
			if (c == 0 || c == '\uFFFE') {
				throw new FlywayException(
						((c == 0) ? "it has the character NUL (U+0000), which must be removed, or " : "")
								+ "it is not in the configured encoding, and may be UTF-16. Save it as UTF-8,"
								+ " or set flyway.encoding (in Spring Boot spring.flyway.encoding)");
			}
			text.append((char) c);
		}
		return text.toString();
	}

	private List<SqlStatement> split(String script) throws IOException {
		List<SqlStatement> statements = new ArrayList<>();
		StatementSplitter splitter = new StatementSplitter(new StringReader(script),
				this.configuration.getConfigurationExtension(ScriptSettings.class).isMysqlScripts());
		for (Part part = splitter.next(); part != null; part = splitter.next()) {
			if (part.isStatement()) {
				Copy copy = Copy.parse(part.text());
				statements.add((copy != null) ? new CopyStatement(part, copy, splitter) : statement(part));
			}
			else if (!part.isWithoutEffect()) {
				throw new FlywayException("line " + part.line() + ": " + part.problem());
			}
		}
		return statements;
	}

	private static SqlStatement statement(Part part) {
		List<String> words = words(part.text());
		TransactionControl control = TransactionControl.of(words);
		if (control != null) {
			return new TransactionControlStatement(0, part.line(), 1, part.text(), Delimiter.SEMICOLON, control);
		}
		// the pragma has no effect in a transaction, and VACUUM fails
		String first = words.get(0);
		boolean outside = first.equals("VACUUM") || first.equals("PRAGMA") && words.contains("FOREIGN_KEYS");
		return new ParsedSqlStatement(0, part.line(), 1, part.text(), Delimiter.SEMICOLON, !outside,
				BATCHABLE.matcher(first).matches());
	}

	/**
	 * Return the first tokens, in upper case.
	 */
	private static List<String> words(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		List<String> words = new ArrayList<>();
		while (words.size() <= PEEK_DEPTH) {
			words.add(tokens.text().toUpperCase(Locale.ROOT));
			tokens.next();
		}
		return words;
	}

}
