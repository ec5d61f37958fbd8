package io.github.dqlite4j.spring.boot.autoconfigure.together;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for applications that start at the same time on an empty cluster of three nodes.
 * All must start, and every migration must be applied once. The profile {@code soak}
 * starts more of them.
 */
@Tag("slow")
class ApplicationsStartingTogetherTests {

	private static final int PROCESSES = Integer.getInteger("dqlite.test.processes", 3);

	private static final int ROUNDS = Integer.getInteger("dqlite.test.repetitions", 1);

	@TempDir
	Path directory;

	@Test
	void allStartAndEachMigrationIsAppliedOnce() throws Exception {
		for (int round = 1; round <= ROUNDS; round++) {
			startTogether(this.directory.resolve("round" + round));
		}
	}

	private static void startTogether(Path directory) throws Exception {
		try (DqliteNode first = node(directory.resolve("1")).start();
				DqliteNode second = node(directory.resolve("2")).join(List.of(first.address())).start();
				DqliteNode third = node(directory.resolve("3")).join(List.of(first.address())).start()) {
			String nodes = String.join(",", first.address(), second.address(), third.address());
			List<JavaProcess> applications = new ArrayList<>();
			try {
				for (int i = 1; i <= PROCESSES; i++) {
					applications.add(JavaProcess.start(VisitorApplication.class,
							"--spring.datasource.dqlite.nodes=" + nodes, "--spring.datasource.dqlite.database=app",
							"--spring.flyway.locations=classpath:db/together",
							"--spring.jpa.hibernate.ddl-auto=validate"));
				}
				List<Integer> executed = new ArrayList<>();
				for (JavaProcess application : applications) {
					executed.add(awaitMigrations(application));
				}
				assertThat(executed.stream().mapToInt(Integer::intValue).sum()).as("by each process: %s", executed)
					.isEqualTo(3);
			}
			finally {
				applications.forEach(JavaProcess::close);
			}
			JdbcClient jdbc = JdbcClient.create(new DriverManagerDataSource("jdbc:dqlite://" + nodes + "/app"));
			assertThat(jdbc.sql("SELECT version FROM flyway_schema_history WHERE success ORDER BY installed_rank")
				.query(String.class)
				.list()).containsExactly("1", "2", "3");
			assertThat(jdbc.sql("SELECT note FROM note").query(String.class).list()).containsExactly("once");
			assertThat(jdbc.sql("SELECT count(DISTINCT process) FROM visitor").query(Integer.class).single())
				.isEqualTo(PROCESSES);
		}
	}

	/**
	 * Wait for an application to start and end.
	 * @return how many migrations it has applied
	 */
	private static int awaitMigrations(JavaProcess application) {
		String output = application.awaitEnd();
		assertThat(application.exitStatus()).as(output).isZero();
		return output.lines()
			.filter((line) -> line.startsWith(VisitorApplication.EXECUTED))
			.mapToInt((line) -> Integer.parseInt(line.substring(VisitorApplication.EXECUTED.length())))
			.sum();
	}

	/**
	 * The high latency prevents an election on a busy machine.
	 */
	private static DqliteNode.Builder node(Path directory) {
		return DqliteNode.builder(directory).networkLatency(Duration.ofMillis(200));
	}

}
