package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.oracle.Alterations.Step;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applies random changes to filled tables, and compares the outcome of each with a model.
 * With {@code -Poracle}, PostgreSQL must agree with the model too.
 */
@Tag("slow")
class AlterationTests {

	private static final int STEPS = 150;

	private static final long FIRST_SEED = Long.getLong("oracle.seed", 1);

	@Test
	void theEngineFollowsTheModel() throws SQLException {
		for (int i = 0; i < Integer.getInteger("oracle.alterations", 4); i++) {
			onOurs(SharedNode.createDatabase(), FIRST_SEED + i);
		}
	}

	@Test
	void theDevelopmentNodeFollowsTheModel() throws Exception {
		try (RunningNode node = DevelopmentNode.start(SharedNode.createDirectory())) {
			for (int i = 0; i < Integer.getInteger("oracle.alterations", 8); i++) {
				onOurs("jdbc:dqlite://" + node.address() + "/db" + i, FIRST_SEED + 1000 + i);
			}
		}
	}

	@Test
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	void postgreSqlAndTheEngineAgree() throws Exception {
		try (PostgreSql server = new PostgreSql();
				Database oracle = server.createDatabase();
				Connection connection = oracle.connect()) {
			connection.setAutoCommit(true);
			for (int i = 0; i < Integer.getInteger("oracle.alterations", 100); i++) {
				Sql.execute(connection, "drop schema public cascade", "create schema public");
				follow(connection, FIRST_SEED + i);
				onOurs(SharedNode.createDatabase(), FIRST_SEED + i);
			}
		}
	}

	/**
	 * The seed also chooses whether there is one transaction, which goes on after errors.
	 */
	private static void onOurs(String url, long seed) throws SQLException {
		try (Connection connection = DriverManager
			.getConnection(url + ((seed % 2 == 0) ? "" : "?abortOnError=false"))) {
			connection.setAutoCommit(seed % 2 == 0);
			follow(connection, seed);
			connection.setAutoCommit(true);
			assertThat(Sql.rows(connection, "pragma integrity_check")).containsExactly("ok");
			assertThat(Sql.rows(connection, "pragma foreign_key_check")).isEmpty();
		}
	}

	private static void follow(Connection connection, long seed) throws SQLException {
		String product = connection.getMetaData().getDatabaseProductName();
		List<Step> steps = Alterations.of(seed, STEPS);
		assertThat(steps).anyMatch((step) -> !step.accepted());
		for (int i = 0; i < steps.size(); i++) {
			Step step = steps.get(i);
			String failure = failure(connection, step.sql());
			String story = product + " with the seed " + seed + " at " + step.sql() + "\n" + failure + "\nafter\n"
					+ steps.subList(0, i)
						.stream()
						.filter(Step::accepted)
						.map((done) -> done.sql() + ";\n")
						.collect(Collectors.joining());
			assertThat(failure.isEmpty()).as(story).isEqualTo(step.accepted());
			// only the rows stand in the way of these statements
			assertThat(failure).as(story).matches("(?s)|2[23].*");
			for (Map.Entry<String, List<String>> table : step.content().entrySet()) {
				assertThat(Sql.rows(connection, "select * from " + table.getKey() + " order by id")).as(story)
					.isEqualTo(table.getValue());
			}
		}
	}

	private static String failure(Connection connection, String sql) {
		try {
			Sql.execute(connection, sql);
			return "";
		}
		catch (SQLException ex) {
			return ex.getSQLState() + " " + ex.getMessage();
		}
	}

}
