package io.github.dqlite4j.jdbc.sql;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.definitions.SchemaRules;
import io.github.dqlite4j.jdbc.internal.functions.JdbcEscapes;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.EngineErrors;
import io.github.dqlite4j.jdbc.internal.translation.Translator;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What holds for every text, for the seeded tests and the fuzzer. No method may throw
 * anything, except that the code under test may refuse a text with an SQLException.
 */
final class SqlProperties {

	/**
	 * A literal with things that are rewritten outside of one.
	 */
	static final String LITERAL = "'§ {fn now()} for update; end; -- price / 2 :a \"b\" ''c'' serial, boolean)'";

	private static final Object[] VALUES = { 1L, TypedText.of(BigDecimal.TEN, "10.005"), "text", null, 1.5,
			TypedText.of(new Timestamp(0), "1970-01-01 00:00:00.000000000"), new byte[] { 1 },
			TypedText.of(LocalDate.EPOCH, "1970-01-01") };

	private static final Map<String, Table> TABLES = tables();

	private SqlProperties() {
	}

	private static Map<String, Table> tables() {
		try {
			return Map.of("item", new Table("""
					CREATE TABLE item (id bigint PRIMARY KEY, name varchar(200), price numeric(12,2), qty integer,
					created timestamp DEFAULT CURRENT_TIMESTAMP, born date, paid boolean DEFAULT 'true', code uuid,
					seen timestamp with time zone, data bytea, ratio double precision)""",
					List.of("CREATE INDEX a ON item (created, id)", "CREATE UNIQUE INDEX b ON item (lower(name))")),
					"cheap", new Table("CREATE VIEW cheap AS SELECT id, price * qty AS a, born FROM item", List.of()));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Check all properties of a text in which {@code §} stands for {@link #LITERAL}.
	 */
	static void checkAll(String template) {
		String text = template.replace("§", LITERAL);
		checkScanner(text);
		checkSplitter(text);
		checkTable(text);
		checkRewriting(text);
	}

	/**
	 * Tokens are in order, only blanks and comments are between them, and each is the
	 * same when it stands alone. Any text can be quoted.
	 */
	static void checkScanner(String text) {
		int end = 0;
		for (SqlToken token : SqlTokens.all(text)) {
			assertThat(token.end()).isGreaterThan(token.start());
			assertThat(SqlTokens.all(text.substring(end, token.start()))).isEmpty();
			assertThat(SqlTokens.all(token.text()))
				.containsExactly(new SqlToken(token.text(), token.type(), 0, token.text().length()));
			end = token.end();
		}
		assertThat(SqlTokens.all(text.substring(end))).isEmpty();
		for (String quoted : List.of(Quoting.name(text), Quoting.identifier(text), Quoting.literal(text))) {
			assertThat(SqlTokens.all(quoted)).map(SqlToken::name).containsExactly(text);
		}
	}

	/**
	 * In any pieces, a script has the same statements as for the driver, and only
	 * semicolons are lost.
	 */
	static void checkSplitter(String text) {
		List<String> whole = SqlParser.split(text + "\n");
		assertThat(StatementSplitterTests.split(text, 1)).isEqualTo(StatementSplitterTests.split(text, 1000));
		List<StatementSplitter.Part> parts = StatementSplitter.split(text + "\n");
		if (text.indexOf('\r') < 0 && !text.toUpperCase(Locale.ROOT).contains("DELIMITER")
				&& parts.stream().allMatch(StatementSplitter.Part::isStatement)) {
			assertThat(parts).map((part) -> words(part.text()))
				.containsExactlyElementsOf(whole.stream().map(SqlProperties::words).toList());
		}
		assertThat(whole.stream().flatMap((each) -> words(each).stream()).filter((word) -> !word.equals(";")))
			.containsExactlyElementsOf(words(text).stream().filter((word) -> !word.equals(";")).toList());
		assertThat(SqlParser.split(text.substring(0, StatementSplitter.endOfFirst(text)))).hasSizeLessThan(2);
	}

	/**
	 * Return the tokens. Only one that is not closed can end with blanks.
	 */
	private static List<String> words(String text) {
		return SqlTokens.all(text).stream().map((token) -> token.text().trim()).toList();
	}

	/**
	 * The items of a table are all of its body, and contain their parts.
	 */
	static void checkTable(String text) {
		TableDefinition table = TableDefinition.parse(text);
		assertThat(words(table.items().stream().map((item) -> item.padded().text()).collect(Collectors.joining(","))))
			.isEqualTo(words(table.body().text()));
		for (TableDefinition.Item item : table.items()) {
			List<String> parts = new ArrayList<>();
			if (item.column() != null) {
				parts.addAll(words(item.column().identifier().place().text()));
				parts.addAll(words(item.column().declaredType()));
			}
			for (Constraint constraint : item.constraints()) {
				parts.addAll(words(constraint.place().text()));
				if (constraint.expression() != null) {
					assertThat(constraint.place().text()).contains(constraint.expression().place().text());
				}
			}
			assertThat(parts).isEqualTo(words(item.place().text()));
		}
	}

	/**
	 * No step between an application and the engine changes the text in a literal.
	 */
	static void checkRewriting(String text) {
		String replaced = rewrite(text, () -> JdbcEscapes.replace(text, "db"));
		List<String> written = SqlParser.split(replaced);
		List<SqlStatement> statements = SchemaNames.parse(replaced);
		for (int i = 0; i < statements.size(); i++) {
			SqlStatement statement = statements.get(i);
			String sql = rewrite(written.get(i), statement::sql);
			rewrite(sql, () -> {
				EngineErrors.explain(new SQLSyntaxErrorException("incomplete input", "42000", 1), statement);
				SchemaRules.plan(StatementParser.read(sql).tree(), statement);
				return sql;
			});
			for (boolean bundled : Translator.concerns(statement) ? List.of(true, false) : List.<Boolean>of()) {
				Translator translator = new Translator((schema, name) -> TABLES.get(name.toLowerCase(Locale.ROOT)),
						Target.ofStatements(bundled));
				rewrite(sql, () -> translate(translator, statement));
			}
		}
	}

	private static String translate(Translator translator, SqlStatement statement) throws SQLException {
		Object[] values = new Object[statement.parameterCount()];
		for (int i = 0; i < values.length; i++) {
			values[i] = VALUES[(i + statement.sql().length()) % VALUES.length];
		}
		var translation = translator.translate(statement, values, null);
		translation.bind(values, (ofStatement) -> null);
		return translation.statement().sql();
	}

	/**
	 * Run a step. It may repeat or drop a literal, or fold its case for a comparison.
	 * @return the new text, or the old one if the step refuses it
	 */
	private static String rewrite(String text, Step step) {
		try {
			String rewritten = step.run();
			if (markedTokens(text).stream().allMatch(LITERAL::equals)) {
				assertThat(markedTokens(rewritten)).as(rewritten)
					.filteredOn((token) -> !token.startsWith("`"))
					.allMatch(LITERAL::equalsIgnoreCase);
			}
			return rewritten;
		}
		catch (SQLException ex) {
			return text;
		}
	}

	private static List<String> markedTokens(String text) {
		return SqlTokens.all(text).stream().map(SqlToken::text).filter((token) -> token.contains("§")).toList();
	}

	@FunctionalInterface
	private interface Step {

		String run() throws SQLException;

	}

}
