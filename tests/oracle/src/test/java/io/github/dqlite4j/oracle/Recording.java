package io.github.dqlite4j.oracle;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.oracle.Verdict.Outcome;

/**
 * PostgreSQL's answers to the cases of a few scenarios. A line has the outcome of a case
 * when it was recorded, the case, and the answer.
 */
enum Recording {

	/**
	 * Each zone.
	 */
	SQL(0, 1, 2),

	/**
	 * Each zone on each kind of table.
	 */
	HQL(6, 13, 20);

	final List<Integer> scenarios;

	Recording(Integer... scenarios) {
		this.scenarios = List.of(scenarios);
	}

	Path file() {
		return Path.of("src", "test", "resources", name().toLowerCase(Locale.ROOT) + ".tsv");
	}

	Scenario enter(int number) {
		return Scenario.enter(0, number, 140);
	}

	static String line(Outcome outcome, Case question, Answer answer) {
		return outcome + "\t" + question.describe() + "\t" + answer.format();
	}

}
