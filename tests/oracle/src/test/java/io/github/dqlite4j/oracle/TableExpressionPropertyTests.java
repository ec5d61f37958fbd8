package io.github.dqlite4j.oracle;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Puts random expressions into a CHECK and a generated column. They must have the values
 * that a statement assigns, which {@link OracleTests} compares with PostgreSQL's.
 */
@RestoresTimeZone
@Tag("slow")
class TableExpressionPropertyTests {

	private static final int CASES = 40;

	private static final String NOT_IMMUTABLE = "42P17";

	private final List<String> failures = new ArrayList<>();

	private int compared;

	@Test
	void aStoredExpressionHasTheValueOfAStatement() throws SQLException {
		long seed = Long.getLong("oracle.seed", 1);
		int scenarios = Math.max(3, Integer.getInteger("oracle.cases", 0) / 10 / CASES);
		try (Database dqlite = new Database(SharedNode.createDatabase())) {
			for (int number = 0; number < scenarios; number++) {
				Scenario setting = Scenario.enter(seed, number % 6, 0);
				Dice dice = new Dice(new Random(seed).nextLong() + number * 0x9E3779B97F4A7C15L);
				Values values = new Values(dice, false);
				List<Table> tables = List.of(Table.generate("t", 8, dice, values),
						Table.generate("u", 1, dice, values));
				Scenario scenario = new Scenario(setting.name(), false, tables, setting.view(), List.of());
				Expressions expressions = new Expressions(dice, values, tables.getFirst().scope(""), tables.getLast());
				try (Session session = scenario.open(dqlite)) {
					assertThat(session.prepare(scenario).message()).as(scenario.name()).isNull();
					session.connection.commit();
					Stream
						.generate(() -> dice.oneIn(2) ? expressions.condition(1)
								: expressions.typed(expressions.type(), 2))
						.filter(TableExpressionPropertyTests::isOfOneRow)
						.limit(CASES)
						.forEach((each) -> check(session, "cast(" + each.sql() + " as text)", scenario));
				}
			}
		}
		assertThat(String.join("\n", this.failures)).isEmpty();
		assertThat(this.compared).isGreaterThan(scenarios * CASES / 2);
	}

	private static boolean isOfOneRow(Node expression) {
		return expression.parameters().isEmpty() && !expression.sql().matches("(?s).*(select |a\\.id).*");
	}

	private void check(Session session, String expression, Scenario scenario) {
		try {
			if (assigns(session, expression)) {
				Sql.execute(session.connection, "alter table t add check (" + expression + " is not distinct from v)",
						"update t set v = v");
				this.compared++;
				Sql.execute(session.connection, "alter table t add g text generated always as (" + expression
						+ ") stored check (g is not distinct from v)");
			}
		}
		catch (SQLException ex) {
			if (!NOT_IMMUTABLE.equals(ex.getSQLState())) {
				this.failures.add(expression + " -- " + scenario.name() + ": " + ex.getMessage());
			}
		}
		finally {
			session.undo();
		}
	}

	/**
	 * Store the values in a new column, unless a row makes the statement fail.
	 */
	private static boolean assigns(Session session, String expression) {
		try {
			Sql.execute(session.connection, "alter table t add v text", "update t set v = " + expression);
			return true;
		}
		catch (SQLException ex) {
			return false;
		}
	}

}
