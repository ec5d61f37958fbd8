package io.github.dqlite4j.node.internal.readiness;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ReadinessTests {

	@TempDir
	private Path directory;

	@Test
	void followsANodeThatStopsAndStartsAgain() throws Exception {
		String address = FreePort.address();
		try (Readiness readiness = new Readiness(address)) {
			for (int start = 0; start < 2; start++) {
				try (DqliteNode node = node("a", 0).address(address).start()) {
					Awaiting.until(node + " is ready", () -> readiness.problem() == null);
				}
				assertThat(readiness.problem()).isEqualTo("it is not running");
			}
		}
	}

	@ParameterizedTest(name = "with {0} standbys")
	@ValueSource(ints = { 0, 1 })
	void spareOrStandbyNeedsALeaderToBeReadyButNotToStart(int standbys) throws Exception {
		DqliteNode.Builder second = node("b", standbys).address(FreePort.address());
		try (DqliteNode first = node("a", standbys).start();
				DqliteNode member = second.join(List.of(first.address())).start();
				Readiness readiness = new Readiness(member.address())) {
			Readiness.awaitData(member.address());
			Awaiting.until("it is ready", () -> readiness.problem() == null);
		}
		try (DqliteNode alone = second.start(); Readiness readiness = new Readiness(alone.address())) {
			Readiness.awaitData(alone.address());
			assertThat(readiness.problem()).isEqualTo("it finds no leader");
		}
	}

	@Test
	void memberThatGetsNoCommitsIsNotReady() throws Exception {
		String listen = FreePort.address();
		try (CuttingProxy link = new CuttingProxy(listen);
				DqliteNode first = node("a", 1).start();
				DqliteNode standby = node("b", 1).address(link.address())
					.bind(listen)
					.join(List.of(first.address()))
					.start();
				Readiness readiness = new Readiness(standby.address())) {
			Awaiting.until("it is ready", () -> readiness.problem() == null);
			link.cutFrom(first.id());
			Sql.execute("jdbc:dqlite://" + first.address() + "/app", "CREATE TABLE missed (n INTEGER)");
			// the first check leaves it time for that commit
			readiness.problem();
			assertThat(readiness.problem()).startsWith("it is behind, and has applied");
			link.heal();
			Awaiting.until("it has caught up", () -> readiness.problem() == null);
		}
	}

	private DqliteNode.Builder node(String name, int standbys) {
		return DqliteNode.builder(this.directory.resolve(name)).voters(1).standbys(standbys).diskReserve(0);
	}

}
