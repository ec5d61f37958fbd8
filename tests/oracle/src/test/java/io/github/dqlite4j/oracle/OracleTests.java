package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.github.dqlite4j.oracle.Verdict.Outcome;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SharedNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Asks PostgreSQL and the engine the same random questions. Runs with {@code -Poracle}.
 */
@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
@RestoresTimeZone
class OracleTests {

	/**
	 * How many cases with one silent difference are made smaller, to find its kinds.
	 */
	private static final int EXAMPLES = Integer.getInteger("oracle.examples", 30);

	private final Report report = new Report();

	@Test
	void noCaseDiffersInSilence() throws Exception {
		try (PostgreSql server = new PostgreSql();
				Database ours = new Database(SharedNode.createDatabase());
				Database oracle = server.createDatabase()) {
			if (Boolean.getBoolean("oracle.record")) {
				for (Recording recording : Recording.values()) {
					record(recording, oracle, ours);
				}
			}
			int cases = Integer.getInteger("oracle.cases");
			int step = Integer.getInteger("oracle.step", 1);
			for (int number = Integer.getInteger("oracle.scenario", 0); this.report.cases() < cases; number += step) {
				compare(Scenario.enter(Long.getLong("oracle.seed", 1), number, Scenario.isHql(number) ? 160 : 300),
						oracle, ours);
				Files.writeString(Path.of("target", "oracle.txt"), this.report.toString());
			}
		}
		System.getLogger("oracle").log(Level.INFO, this.report.summary());
		assertThat(this.report.count(Outcome.DIFFERENT)).as("silent differences, see target/oracle.txt").isZero();
	}

	private static void record(Recording recording, Database postgreSql, Database dqlite)
			throws IOException, SQLException {
		List<String> lines = new ArrayList<>();
		for (int number : recording.scenarios) {
			Scenario scenario = recording.enter(number);
			try (Session oracle = scenario.open(postgreSql); Session ours = scenario.open(dqlite)) {
				assertThat(oracle.prepare(scenario).message()).as(scenario.name()).isNull();
				assertThat(ours.prepare(scenario).message()).as(scenario.name()).isNull();
				for (Case question : scenario.cases()) {
					Answer answer = oracle.answer(question, List.of());
					Verdict verdict = Verdict.of(scenario, question, answer, ours.answer(question, List.of()));
					lines.add(Recording.line(verdict.outcome(), question, answer));
				}
			}
		}
		Files.write(recording.file(), lines);
	}

	private void compare(Scenario scenario, Database postgreSql, Database dqlite) throws SQLException {
		try (Session oracle = scenario.open(postgreSql); Session ours = scenario.open(dqlite)) {
			assertThat(oracle.prepare(scenario).message()).as(scenario.name()).isNull();
			Answer prepared = ours.prepare(scenario);
			if (prepared.isRefusal()) {
				Verdict verdict = new Verdict(Outcome.DIFFERENT, "the tables are refused, " + prepared.state());
				this.report.add(verdict);
				this.report.addExample(verdict, "", "  -- " + scenario.name() + "\n  " + prepared.message());
				return;
			}
			CompletableFuture<List<Answer>> expected = CompletableFuture.supplyAsync(() -> oracle.answers(scenario));
			List<Answer> actual = ours.answers(scenario);
			for (int i = 0; i < actual.size(); i++) {
				Case question = scenario.cases().get(i);
				report(scenario, question, Verdict.of(scenario, question, expected.join().get(i), actual.get(i)),
						oracle, ours);
			}
		}
	}

	private void report(Scenario scenario, Case question, Verdict verdict, Session oracle, Session ours) {
		int count = this.report.add(verdict);
		Outcome outcome = verdict.outcome();
		if (outcome == Outcome.DIFFERENT && count <= EXAMPLES
				|| (outcome == Outcome.REFUSED || outcome == Outcome.INVALID) && count == 1) {
			Reproduction reproduction = new Reproduction(scenario, oracle, ours, question, verdict);
			if (!this.report.hasExample(verdict, reproduction.shape())) {
				this.report.addExample(verdict, reproduction.shape(), reproduction.describe());
			}
		}
	}

}
