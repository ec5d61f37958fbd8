package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SharedNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

/**
 * No {@link Optimization} changes an answer. Random {@link Queries} must give the same
 * labels, types and rows with all of them, without each one, with none, and on
 * PostgreSQL. Each statement is executed several times with other values, because its
 * translation and its plan may be kept for only some of them.
 * <p>
 * Each optimization must also change some of the cases. If a new one changes none, add
 * its shape to {@link Queries} or {@link QueryConditions}, and those that miss its
 * condition by one detail.
 */
@RestoresTimeZone
class OptimizationPropertyTests {

	private static final int CASES_OF_SCHEMA = 100;

	private static final int LEAST_CHANGES = 3;

	private final long seed = Long.getLong("oracle.seed", 1);

	private final String url = SharedNode.createDatabase();

	private final List<QueryFailure> failures = new ArrayList<>();

	/**
	 * How many cases each optimization has changed. For an edit, the count stops when it
	 * is enough.
	 */
	private final Map<Optimization, Integer> changes = new LinkedHashMap<>();

	private int casesWithRows;

	@Test
	void someQueriesKeepTheirAnswers() throws Exception {
		run(null, 1, 1, 30);
	}

	@Test
	@Tag("slow")
	void eachOptimizationChangesQueriesButNoAnswer() throws Exception {
		runMany(null, Integer.getInteger("oracle.cases", 2400));
	}

	@Test
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	void answersAreThoseOfPostgreSql() throws Exception {
		try (PostgreSql server = new PostgreSql(); Database oracle = server.createDatabase()) {
			runMany(oracle, Integer.getInteger("oracle.cases"));
		}
	}

	/**
	 * A case has many executions, so half as many are asked as of the other tests.
	 */
	private void runMany(@Nullable Database postgreSql, int cases) throws SQLException, IOException {
		int schemas = Math.ceilDiv(cases, 2 * CASES_OF_SCHEMA);
		run(postgreSql, Integer.getInteger("oracle.scenario", 0), schemas, CASES_OF_SCHEMA);

		assertThat(this.casesWithRows).isGreaterThan(schemas * CASES_OF_SCHEMA / 2);
		if (schemas >= QuerySchema.VARIETIES) {
			assertThat(this.changes).allSatisfy(
					(optimization, count) -> assertThat(count).as("the cases that %s has changed", optimization.name())
						.isGreaterThanOrEqualTo(LEAST_CHANGES));
		}
	}

	private void run(@Nullable Database postgreSql, int first, int schemas, int cases)
			throws SQLException, IOException {
		try (Database dqlite = new Database(this.url); QueryPrograms programs = new QueryPrograms(this.url)) {
			Optimization.all(dqlite).forEach((optimization) -> this.changes.put(optimization, 0));
			for (int number = first; number < first + schemas; number++) {
				Dice dice = new Dice(new Random(this.seed).nextLong() + number * 0x9E3779B97F4A7C15L);
				QuerySchema schema = QuerySchema.generate(number, dice);
				try (QueryComparison comparison = new QueryComparison(schema, dqlite, postgreSql);
						QuerySession explaining = programs.connect()) {
					for (int i = 0; i < cases; i++) {
						QueryCase question = Queries.next(dice, schema);
						// a few cases of each schema are enough to find the changes of
						// edits
						if (check(schema, question, comparison) && schemas >= QuerySchema.VARIETIES && i % 2 == 0) {
							countEdits(question, explaining);
						}
					}
				}
			}
			System.getLogger("oracle")
				.log(Level.INFO, this.casesWithRows + " cases had rows. Changed: " + this.changes);
			if (!this.failures.isEmpty()) {
				report(dqlite, postgreSql);
			}
		}
	}

	private boolean check(QuerySchema schema, QueryCase question, QueryComparison comparison) throws SQLException {
		QueryComparison.Result result = comparison.ask(question);
		result.passes().forEach((pass) -> this.changes.merge(pass, 1, Integer::sum));
		this.casesWithRows += result.answers().stream().anyMatch((answer) -> answer.rows().size() > 1) ? 1 : 0;
		if (result.mismatch() != null) {
			QueryFailure failure = new QueryFailure(schema, question, result.mismatch());
			failure.shrinkQuery(comparison);
			this.failures.add(failure);
		}
		return result.mismatch() == null;
	}

	private void countEdits(QueryCase question, QuerySession session) throws SQLException {
		List<Optimization> all = List.copyOf(this.changes.keySet());
		for (Optimization edit : all) {
			if (edit instanceof Optimization.Edit && this.changes.get(edit) < LEAST_CHANGES
					&& !QueryPrograms.program(session, question, all)
						.equals(QueryPrograms.program(session, question, edit.removedFrom(all)))) {
				this.changes.merge(edit, 1, Integer::sum);
			}
		}
	}

	/**
	 * Fail with the shortest case, and the few rows that it needs.
	 */
	private void report(Database dqlite, @Nullable Database postgreSql) throws SQLException, IOException {
		Path file = Path.of("target", "optimizations.txt");
		Files.write(file, this.failures.stream().map((failure) -> failure.describe(this.seed)).toList());
		QueryFailure shortest = Collections.min(this.failures, Comparator.comparing(QueryFailure::length));
		shortest.shrinkSchema(dqlite, postgreSql);
		fail("%d cases differ, see %s. The shortest is:%n%s%n%s", this.failures.size(), file,
				shortest.describe(this.seed), shortest.script());
	}

}
