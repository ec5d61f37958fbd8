package io.github.dqlite4j.oracle;

import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.oracle.Verdict.Outcome;

/**
 * PostgreSQL's answers to the cases of a few scenarios. A line has the outcome of a case
 * when it was recorded, the case, and the answer.
 */
final class Recording {

	static final Path FILE = Path.of("src", "test", "resources", "answers.tsv");

	/**
	 * SQL in each zone, with and without strict, and HQL on each kind of table.
	 */
	static final List<Integer> SCENARIOS = List.of(0, 1, 2, 13, 20);

	private Recording() {
	}

	static Scenario enter(int number) {
		return Scenario.enter(0, number, Scenario.isHql(number) ? 60 : 130);
	}

	static String line(Outcome outcome, Case question, Answer answer) {
		return outcome + "\t" + question.describe() + "\t" + answer.format();
	}

}
