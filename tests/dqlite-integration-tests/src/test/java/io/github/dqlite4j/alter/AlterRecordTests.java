package io.github.dqlite4j.alter;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.TimeZone;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.testing.CaseFile;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.SqlRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The {@link SqlRecord} of the cases of {@link AlterTableTests}.
 */
@RestoresTimeZone
@Tag("slow")
class AlterRecordTests {

	static List<CaseFile> files() throws IOException {
		return CaseFile.in("alter");
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("files")
	void theDriverDoesWhatIsRecorded(CaseFile file, @TempDir Path directory) throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(directory);
				SqlRecord record = new SqlRecord(node.address())) {
			TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
			try (Connection connection = DriverManager.getConnection(record.createDatabase())) {
				record.begin("# the tables of the cases with @family", connection);
				run(record, connection, List.of(AlterTableTests.FAMILY));
			}
			for (CaseFile.Case each : file.cases()) {
				try (Connection connection = DriverManager
					.getConnection(record.createDatabase() + "&" + AlterTableTests.GO_ON)) {
					connection.setAutoCommit(each.title().contains("@auto"));
					if (each.title().contains("@family")) {
						Sql.execute(connection, AlterTableTests.FAMILY);
					}
					record.begin(each.title(), connection);
					run(record, connection, each.steps());
				}
			}
			record.check(file.name());
		}
	}

	private static void run(SqlRecord record, Connection connection, List<String> steps) throws SQLException {
		for (String step : steps) {
			String statement = step.split(" =>")[0];
			if (step.matches("(?s).* =>(?! !).*")) {
				record.run(statement, () -> Sql.rows(connection, statement));
			}
			else {
				record.run(statement, () -> Sql.execute(connection, statement));
			}
		}
	}

}
