package io.github.dqlite4j.definitions;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.CaseFile;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the scripts in {@code definitions/*.txt}, each in a new database. A script begins
 * with {@code # title}. A step is a statement, {@code query => row; row}, or
 * {@code statement !! part of the message}; it continues on lines that begin with a tab.
 */
class DefinitionScriptTests {

	private static final String SCHEMA = "select type, name, sql from sqlite_schema order by name";

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	static Stream<Named<List<String>>> scripts() throws IOException {
		List<Named<List<String>>> scripts = new ArrayList<>();
		for (CaseFile file : CaseFile.in("definitions")) {
			file.cases().forEach((each) -> scripts.add(Named.of(file + " " + each.title(), each.steps())));
		}
		return scripts.stream();
	}

	@ParameterizedTest
	@MethodSource("scripts")
	void stepsHaveTheirResults(List<String> steps) throws SQLException {
		try (Connection connection = node.connect()) {
			for (String step : steps) {
				run(connection, step);
			}
		}
	}

	private static void run(Connection connection, String step) throws SQLException {
		String[] query = step.split("\\s=>\\s?", -1);
		String[] failure = step.split("\\s!! ");
		if (query.length > 1) {
			assertThat(String.join("; ", Sql.rows(connection, query[0]))).as(query[0]).isEqualTo(query[1]);
		}
		else if (failure.length > 1) {
			List<String> schema = Sql.rows(connection, SCHEMA);
			assertThatExceptionOfType(SQLException.class).as(failure[0])
				.isThrownBy(() -> Sql.execute(connection, failure[0]))
				.withMessageContainingAll(failure[1].split(" … "));
			try {
				assertThat(Sql.rows(connection, SCHEMA)).as(failure[0]).isEqualTo(schema);
			}
			catch (SQLException ex) {
				// the script has to roll back its transaction
				assertThat(ex.getSQLState()).as(failure[0]).isEqualTo("25P02");
			}
		}
		else {
			assertThatCode(() -> Sql.execute(connection, step)).as(step).doesNotThrowAnyException();
		}
	}

}
