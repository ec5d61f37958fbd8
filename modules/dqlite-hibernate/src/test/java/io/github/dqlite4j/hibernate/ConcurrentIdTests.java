package io.github.dqlite4j.hibernate;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.testing.JavaProcess;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two processes with 16 threads each insert entities with all kinds of generated IDs.
 */
@ExtendWith(DqliteExtension.class)
@Timeout(value = 4, unit = TimeUnit.MINUTES)
@Tag("slow")
class ConcurrentIdTests {

	private static final int THREADS = 16;

	private static final int TRANSACTIONS = 9;

	@Test
	void processesGetDifferentIds(TestDatabase database) throws Exception {
		TestDatabase patient = new TestDatabase(database.url() + "?busyTimeout=60s");
		SessionFactory factory = patient.build("update", Map.of("hibernate.connection.pool_size", "20"),
				IdUsers.ENTITIES);
		try (patient;
				JavaProcess other = JavaProcess.start(IdUsersMain.class, patient.url(), Integer.toString(THREADS),
						Integer.toString(TRANSACTIONS))) {
			other.awaitLine("ready");
			other.send("");
			List<String> ids = new IdUsers(factory).run(THREADS, TRANSACTIONS);
			ids.addAll(List.of(other.awaitLine(IdUsersMain.DONE).split(" ")));
			int transactions = 2 * THREADS * TRANSACTIONS;
			assertThat(ids).doesNotHaveDuplicates().hasSize((2 + IdUsers.BY_SEQUENCE) * transactions);
			int committed = transactions - transactions / 3;
			assertRows(database, "ById", committed);
			assertRows(database, "ByDefault", committed);
			assertRows(database, "ByTable", committed);
			assertRows(database, "BySequence", committed * IdUsers.BY_SEQUENCE);
		}
	}

	private static void assertRows(TestDatabase database, String entity, int count) {
		assertThat(database.query("select count(*) from " + entity)).containsExactly(Integer.toString(count));
	}

}
