package io.github.dqlite4j.definitions;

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
 * The {@link SqlRecord} of the cases of {@link DefinitionScriptTests}.
 */
@RestoresTimeZone
@Tag("slow")
class DefinitionRecordTests {

	static List<CaseFile> files() throws IOException {
		return CaseFile.in("definitions");
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("files")
	void theDriverDoesWhatIsRecorded(CaseFile file, @TempDir Path directory) throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(directory);
				SqlRecord record = new SqlRecord(node.address())) {
			TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
			for (CaseFile.Case each : file.cases()) {
				try (Connection connection = DriverManager.getConnection(record.createDatabase())) {
					record.begin(each.title(), connection);
					for (String step : each.steps()) {
						run(record, connection, step);
					}
				}
			}
			record.check(file.name());
		}
	}

	private static void run(SqlRecord record, Connection connection, String step) throws SQLException {
		String statement = step.split("\\s(=>|!! )")[0];
		if (step.startsWith("=>", statement.length() + 1)) {
			record.run(statement, () -> Sql.rows(connection, statement));
		}
		else {
			record.run(statement, () -> Sql.execute(connection, statement));
		}
	}

}
