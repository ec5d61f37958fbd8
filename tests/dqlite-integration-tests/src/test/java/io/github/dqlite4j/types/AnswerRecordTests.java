package io.github.dqlite4j.types;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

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
 * The {@link SqlRecord} of the cases of {@link AnswerTests}.
 */
@RestoresTimeZone
@Tag("slow")
class AnswerRecordTests {

	static List<CaseFile> files() throws IOException {
		return CaseFile.in("answers");
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("files")
	void theDriverDoesWhatIsRecorded(CaseFile file, @TempDir Path directory) throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(directory);
				SqlRecord record = new SqlRecord(node.address())) {
			AnswerTests.enterZone("");
			String plain = record.createDatabase();
			String indexed = record.createDatabase();
			Sql.execute(plain, AnswerTests.ITEM);
			try (Connection connection = DriverManager.getConnection(indexed)) {
				record.begin("# the table of all cases, and the indexes of their second run", connection);
				run(record, connection, List.of(AnswerTests.ITEM));
				run(record, connection, AnswerTests.indexes());
			}
			for (CaseFile.Case each : file.cases()) {
				AnswerTests.enterZone(each.title());
				try (Connection connection = connect(plain)) {
					record.begin(each.title(), connection);
					run(record, connection, each.steps());
					connection.rollback();
				}
				if (AnswerTests.usesItem(each)) {
					try (Connection connection = connect(indexed)) {
						record.repeat("## with indexes", connection);
						run(record, connection, each.steps());
						connection.rollback();
					}
				}
			}
			record.check(file.name());
		}
	}

	private static Connection connect(String url) throws SQLException {
		Connection connection = DriverManager.getConnection(url + "&" + AnswerTests.GO_ON);
		connection.setAutoCommit(false);
		return connection;
	}

	private static void run(SqlRecord record, Connection connection, List<String> steps) throws SQLException {
		for (String step : steps) {
			// a parameter that comes from the clock gets a fixed time
			String statement = step.split(" =>")[0].replace("?[now]", "?[instant 2025-01-01T12:00:00Z]")
				.replaceAll("\\?\\[local now[-+]\\d+]", "?[local 2025-01-01T12:00]");
			record.run(statement, () -> execute(connection, statement));
		}
	}

	/**
	 * Reads no value, because {@code getObject} asks for the types of the columns, which
	 * doubles the time.
	 */
	private static void execute(Connection connection, String step) throws SQLException {
		try (PreparedStatement statement = AnswerTests.prepare(connection, step)) {
			boolean more = statement.execute();
			while (more) {
				more = statement.getResultSet().next();
			}
		}
	}

}
