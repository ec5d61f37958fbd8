package io.github.dqlite4j.spring.internal.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.internal.LeaderReport;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.internal.NodeReport.LockUse;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.protocol.DatabaseName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.health.contributor.Health;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the limits of {@link CommitCheck}. The tests of the alarms reach the lower
 * ones on real nodes.
 */
class CommitCheckTests {

	@ParameterizedTest
	@CsvSource({ "app, write, 9999, 9999, UP", "app, write, 10000, 0, BLOCKED", "app, write, 86400000, 0, BLOCKED",
			"app, read, 86400000, 0, UP", "other, write, 86400000, 0, UP", "app, none, 0, 10000, BLOCKED",
			"app, none, 0, 59999, BLOCKED", "app, none, 0, 60000, DOWN", "app, write, 60000, 60000, DOWN" })
	void status(String database, String lock, long lockMillis, long stalledMillis, String expected) {
		Health health = judge(database, "running", lock, lockMillis, stalledMillis);
		assertThat(health.getStatus().getCode()).isEqualTo(expected);
		assertThat(health.getDetails().containsKey("problem")).isEqualTo(!expected.equals("UP"));
	}

	@ParameterizedTest
	@CsvSource({ "idle in transaction, To end it", "running, Only if you want to lose that work",
			"committing, Only if you want to lose that work" })
	void workingHolderIsNotToBeEndedLightly(String state, String advice) {
		assertThat(judge("app", state, "write", 60_000, 0).getDetails().get("problem")).asString()
			.endsWith(advice + ": dqlite disconnect db1:9001 7");
	}

	@ParameterizedTest
	@CsvSource({ "idle in transaction, 60000, 0, UP", "idle in transaction, 5, 2, BLOCKED", "running, 5, 2, UP",
			"running, 10000, 2, BLOCKED" })
	void holderOfRowsCountsIfItKeepsOthersWaiting(String state, long stateMillis, int waiters, String expected) {
		Health health = judge(0, rowHolder(6, Duration.ofHours(1), "idle in transaction", 0, 0),
				rowHolder(7, Duration.ofMinutes(1), state, stateMillis, waiters));
		assertThat(health.getStatus().getCode()).isEqualTo(expected);
		if (!expected.equals("UP")) {
			assertThat(health.getDetails().get("problem")).asString()
				.startsWith("One transaction has held row locks for 60 s, and others wait for it. ")
				.endsWith("dqlite disconnect db1:9001 7");
		}
	}

	private static OpenConnection rowHolder(long id, Duration age, String state, long stateMillis, int waiters) {
		return new OpenConnection("db1:9001", id, "shop", "", "app", age, state, Duration.ofMillis(stateMillis), "rows",
				age, "DELETE FROM note", waiters);
	}

	private static Health judge(String database, String state, String lock, long lockMillis, long stalledMillis) {
		Duration age = Duration.ofMillis(lockMillis);
		OpenConnection connection = new OpenConnection("db1:9001", 7, "shop", "", database, age, state, age, lock, age,
				"DELETE FROM note", -1);
		return judge(stalledMillis, connection);
	}

	private static Health judge(long stalledMillis, OpenConnection... connections) {
		NodeReport status = new NodeReport(NodeReport.Raft.LEADER, Duration.ofMillis(stalledMillis), LockUse.NONE,
				Map.of());
		Health.Builder builder = Health.up();
		CommitCheck.judge(new LeaderReport(1, status, List.of(connections)), new DatabaseName("app"), builder);
		return builder.build();
	}

}
