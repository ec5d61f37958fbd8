package io.github.dqlite4j.spring.boot.autoconfigure.diagnostics;

import java.sql.SQLException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class MigrationFailureAnalyzerTests {

	@ParameterizedTest
	@CsvSource({ "40001, The cluster has interrupted", "08006, The cluster has interrupted",
			"57P01, The cluster has interrupted", "42601, Correct the script", ", Correct the script" })
	void scriptIsOnlyBlamedForItsOwnErrors(String state, String advice) {
		assertThat(MigrationFailureAnalyzer.action(new SQLException("refused", state), true)).startsWith(advice);
	}

}
