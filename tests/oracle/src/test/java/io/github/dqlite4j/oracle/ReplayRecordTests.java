package io.github.dqlite4j.oracle;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SqlRecord;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The {@link SqlRecord} of the cases of {@link ReplayTests}.
 */
@RestoresTimeZone
@Tag("slow")
class ReplayRecordTests {

	private final Locale locale = Locale.getDefault();

	/**
	 * In a Turkish locale, Hibernate does not know the type {@code Integer}.
	 */
	@BeforeEach
	void leaveLocale() {
		Locale.setDefault(Locale.ROOT);
	}

	@AfterEach
	void restoreLocale() {
		Locale.setDefault(this.locale);
	}

	@ParameterizedTest
	@EnumSource
	void theDriverDoesWhatIsRecorded(Recording recording, @TempDir Path directory) throws Exception {
		try (DevelopmentNode node = DevelopmentNode.start(directory);
				SqlRecord record = new SqlRecord(node.address())) {
			for (int number : recording.scenarios) {
				Scenario scenario = recording.enter(number);
				try (Database database = new Database(record.createDatabase());
						Session session = scenario.open(database)) {
					record.begin("# " + scenario.name(), session.connection);
					session.readsValues = false;
					session.listener = record::announce;
					assertThat(session.prepare(scenario).message()).as(scenario.name()).isNull();
					for (Case question : scenario.cases()) {
						Answer answer = session.answer(question, List.of());
						if (answer.isRefusal()) {
							record.refused(answer.state(), answer.message());
						}
					}
					record.end();
				}
			}
			record.check(recording.name().toLowerCase(Locale.ROOT) + ".txt");
		}
	}

}
