package io.github.dqlite4j.chaos.fuzz;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.chaos.fuzz.Sample.Purpose;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.syntax.TextCasts;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each random query, write and definition that the engine compiles has a tree, also after
 * changes that the generator would not think of.
 */
@Tag("slow")
class SyntaxTreeTests {

	private static final int STATEMENTS = Integer.getInteger("dqlite.test.trees", 1500);

	private static final List<String> INSERTED = List
		.of(("( ) , . * ~ - || -> = == 1 'a' [a] not null as on in is all distinct and or "
				+ "over filter window rows range offset left natural join cross using collate nocase escape like match between isnull indexed "
				+ "ilike at similar interval date value lateral symmetric any conflict first nulls end recursive materialized "
				+ "constraint default check unique references generated always stored deferrable desc if only column temp")
			.split(" "));

	@Test
	void whatTheEngineCompilesHasATree() throws SQLException {
		Dice dice = new Dice(1);
		Generator generator = new Generator(dice);
		List<String> withoutTree = new ArrayList<>();
		int judged = 0;
		try (Connection connection = DriverManager.getConnection(SharedNode.createDatabase())) {
			List<Relation> relations = List.of();
			for (int i = 0; i < STATEMENTS; i++) {
				Sample sample = generator.next(relations);
				if (Set.of(Purpose.DEFINITION, Purpose.QUERY, Purpose.WRITE).contains(sample.purpose())) {
					for (String sql : List.of(sample.sql(), changed(sample.sql(), dice), changed(sample.sql(), dice))) {
						String stop = stop(sql);
						judged += stop.isEmpty() ? 0 : 1;
						if (!stop.isEmpty() && runs(connection, SqlParser.verbatim("EXPLAIN " + sql))) {
							withoutTree.add(stop + ": " + sql);
						}
					}
				}
				if (sample.purpose() == Purpose.DEFINITION && relations.size() < 10) {
					runs(connection, sample.sql());
					relations = Relation.allOf(connection);
				}
			}
			assertThat(runs(connection, SqlParser.verbatim("EXPLAIN SELECT ? FROM " + relations.get(0).sql())))
				.as("the engine can say yes")
				.isTrue();
		}
		assertThat(withoutTree).isEmpty();
		assertThat(judged).isGreaterThan(STATEMENTS / 2);
	}

	private static String changed(String sql, Dice dice) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		if (tokens.size() < 2) {
			return sql;
		}
		int index = dice.between(1, tokens.size() - 1);
		SqlToken token = tokens.get(index);
		int end = tokens.get(Math.min(index + dice.between(0, 6), tokens.size() - 1)).end();
		return sql.substring(0, token.start()) + switch (dice.between(1, 4)) {
			case 1 -> " " + sql.substring(end);
			case 2 -> "(" + sql.substring(token.start(), end) + ")" + sql.substring(end);
			case 3 -> " " + dice.oneOf(INSERTED) + " " + sql.substring(token.end());
			default -> " " + dice.oneOf(INSERTED) + " " + sql.substring(token.start());
		};
	}

	/**
	 * Return why a text has no tree, or an empty text.
	 */
	private static String stop(String sql) {
		try {
			// this is what the engine gets of a verbatim text
			String sent = TextCasts.replace(SqlParser.parse(sql).get(0).sql());
			Parsed<Statement> parsed = StatementParser.read(sent);
			boolean lacksAction = parsed.tree() instanceof Definition.AlterTable alter
					&& alter.actions().stream().anyMatch(TableAction.Unknown.class::isInstance);
			Doubt doubt = parsed.doubt();
			return (doubt != null) ? doubt.message()
					: (lacksAction || parsed.tree() instanceof Definition.Other) ? "no node" : "";
		}
		catch (SQLException ex) {
			return ex.getMessage();
		}
	}

	private static boolean runs(Connection connection, String sql) {
		try (var statement = connection.createStatement()) {
			statement.setEscapeProcessing(false);
			statement.setQueryTimeout(10);
			statement.execute(sql);
			return true;
		}
		catch (SQLException ex) {
			return false;
		}
	}

}
