package io.github.dqlite4j.libraries.instances;

import java.util.List;
import java.util.stream.IntStream;

import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two instances of an application have the same jobs. Each job runs once, even if the
 * leader fails.
 */
@Tag("slow")
class TwoInstancesTests {

	@RegisterExtension
	private final Nodes nodes = new Nodes();

	@Test
	void eachJobRunsOnce() throws Exception {
		ClusterProcesses cluster = this.nodes.cluster();
		String url = cluster.url("app");
		try (JavaProcess first = start(url); JavaProcess second = start(url)) {
			first.awaitLine(JobsApplication.STARTS + JobsApplication.RUNS / 3);
			cluster.leader().kill();
			for (JavaProcess instance : List.of(first, second)) {
				String output = instance.awaitEnd();
				assertThat(instance.exitStatus()).as(output).isZero();
			}
		}
		JdbcClient jdbc = JdbcClient.create(new DriverManagerDataSource(url));
		List<Integer> all = IntStream.range(0, JobsApplication.RUNS).boxed().toList();
		assertThat(runs(jdbc, "quartz")).isEqualTo(all);
		for (String job : List.of("shedlock", "integration", "batch")) {
			assertThat(runs(jdbc, job)).as(job)
				.doesNotHaveDuplicates()
				.hasSizeGreaterThanOrEqualTo(JobsApplication.RUNS - 2)
				.isSubsetOf(all);
		}
	}

	private static List<Integer> runs(JdbcClient jdbc, String job) {
		return jdbc.sql("SELECT number FROM run WHERE job = ? ORDER BY number").param(job).query(Integer.class).list();
	}

	private static JavaProcess start(String url) throws Exception {
		return JavaProcess.start(JobsApplication.class, "--spring.main.web-application-type=none",
				"--spring.datasource.url=" + url, "--libraries=batch,integration,quartz",
				"--spring.sql.init.mode=always",
				"--spring.sql.init.schema-locations=classpath:db/run.sql,classpath:db/shedlock.sql",
				"--spring.batch.jdbc.initialize-schema=always", "--spring.batch.job.enabled=false",
				"--spring.integration.jdbc.initialize-schema=always", "--spring.quartz.job-store-type=jdbc",
				"--spring.quartz.jdbc.initialize-schema=always");
	}

}
