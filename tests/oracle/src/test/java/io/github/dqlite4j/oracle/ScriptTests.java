package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.function.LongFunction;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.github.dqlite4j.oracle.Verdict.Outcome;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs ill-typed statements, and histories of definitions and writes, here and on
 * PostgreSQL. Each transaction must give PostgreSQL's answer or an error. What only we
 * refuse is undone on PostgreSQL, so the history goes on from the same state.
 */
@RestoresTimeZone
class ScriptTests {

	private static final int RECORDED_SCRIPTS = 2;

	@BeforeEach
	void leaveUtc() {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
	}

	@ParameterizedTest
	@EnumSource
	void givesTheRecordedAnswers(Kind kind) throws Exception {
		for (String script : Files.readString(kind.recording()).split("\n\n")) {
			try (Database database = new Database(SharedNode.createDatabase());
					ScriptSession session = new ScriptSession(database, kind.scripts.apply(0).relations())) {
				for (String line : script.split("\n")) {
					String[] recorded = line.split("\t");
					Answer answer = session.answer(Step.parse(recorded[0]));
					assertThat(answer.isRefusal() ? "refused " + answer.state() : answer.format())
						.as("%s%n%s", recorded[0], answer.format())
						.isEqualTo(recorded[1]);
				}
			}
		}
	}

	@ParameterizedTest
	@EnumSource
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	void givesPostgreSqlsAnswerOrAnError(Kind kind) throws Exception {
		Report report = new Report();
		List<String> recordings = new ArrayList<>();
		try (PostgreSql server = new PostgreSql(); Database postgreSql = server.createDatabase()) {
			for (long seed = Long.getLong("oracle.seed", 1); report.cases() < Integer
				.getInteger("oracle.cases"); seed++) {
				recordings.add(compare(kind, seed, postgreSql, report));
				Files.writeString(Path.of("target", kind.fileName() + ".txt"), report.toString());
			}
		}
		assertThat(report.count(Outcome.DIFFERENT)).as("silent differences, see target/%s.txt", kind.fileName())
			.isZero();
		if (Boolean.getBoolean("oracle.record")) {
			Files.writeString(kind.recording(), String.join("\n", recordings.subList(0, RECORDED_SCRIPTS)));
		}
	}

	/**
	 * Run one script.
	 * @return a line for each step to which both have given the same answer or SQLState
	 */
	private static String compare(Kind kind, long seed, Database postgreSql, Report report)
			throws IOException, SQLException {
		try (Connection connection = postgreSql.connect()) {
			Sql.execute(connection, "drop schema public cascade", "create schema public");
			connection.commit();
		}
		Script script = kind.scripts.apply(seed);
		StringBuilder recording = new StringBuilder();
		StringBuilder history = new StringBuilder();
		try (Database dqlite = new Database(SharedNode.createDatabase());
				ScriptSession ours = new ScriptSession(dqlite, script.relations());
				ScriptSession oracle = new ScriptSession(postgreSql, script.relations())) {
			for (int i = 0; i < kind.steps; i++) {
				Step step = script.next(oracle.columns());
				Answer actual = ours.answer(step);
				Answer expected = actual.isRefusal() ? oracle.rehearse(step) : oracle.answer(step);
				Verdict verdict = Verdict.of(step, expected, actual);
				if (verdict.outcome() == Outcome.DIFFERENT && expected.isRefusal() && oracle.mayMean(step, actual)) {
					verdict = new Verdict(Outcome.MEANT, Difference.SINGLE_MEANING.name());
				}
				report.add(verdict);
				if (verdict.outcome() == Outcome.SAME
						|| actual.isRefusal() && actual.state().equals(expected.state())) {
					recording.append(step.describe()).append('\t');
					recording.append(expected.isRefusal() ? "refused " + expected.state() : expected.format());
					recording.append('\n');
				}
				else {
					report.addExample(verdict, (verdict.outcome() == Outcome.DIFFERENT) ? step.describe() : step.kind(),
							"  -- seed %d%n%s  %s;%n  PostgreSQL: %s%n  here:       %s".formatted(seed,
									(verdict.outcome() == Outcome.DIFFERENT && kind == Kind.HISTORIES) ? history : "",
									step.describe(), expected.format(), actual.format()));
				}
				if (step.commits() && verdict.outcome() == Outcome.DIFFERENT) {
					break;
				}
				if (step.commits() && !actual.isRefusal()) {
					history.append("  ").append(step.describe()).append(";\n");
				}
			}
		}
		return recording.toString();
	}

	enum Kind {

		ILL_TYPED(IllTypedStatements::new, 300), HISTORIES(Histories::new, 150);

		final LongFunction<Script> scripts;

		final int steps;

		Kind(LongFunction<Script> scripts, int steps) {
			this.scripts = scripts;
			this.steps = steps;
		}

		String fileName() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

		Path recording() {
			return Path.of("src", "test", "resources", fileName() + ".tsv");
		}

	}

}
