package io.github.dqlite4j.transaction;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for versions beside transactions with row locks.
 */
class RowLockVersionTests {

	private static final String INSERT = "insert into item (n) values (7) returning id";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final List<SteppedClient> clients = new ArrayList<>();

	private SteppedClient versions;

	@BeforeEach
	void commitAndBranch() throws Exception {
		this.versions = client("versions=true");
		this.versions.connection.setAutoCommit(true);
		this.versions.runs("create table item (id bigserial primary key, n int)",
				"insert into item (n) values (0), (0), (0)", "select dolt_commit('-Am', 'first')",
				"select dolt_branch('draft')");
	}

	@AfterEach
	void close() throws SQLException {
		for (SteppedClient client : this.clients) {
			client.close();
		}
	}

	@Test
	void commitWaitsForOpenWritersAndIsNotOvertaken() throws Exception {
		SteppedClient first = client("versions=true").runs(add(1), INSERT);
		SteppedClient second = client("versions=true").runs(add(2), INSERT);
		this.versions.waitsIn("select dolt_commit('-Am', 'second')");
		SteppedClient late = client("versions=true").waitsIn(add(3));
		second.runs("commit");
		first.runs("commit");
		assertThat(this.versions.answer()).matches("\\[\\w+]");
		assertThat(late.answer()).isEqualTo("1");
		late.runs("commit");
		assertThat(this.versions.answerTo("select n from item as of 'HEAD' order by id")).isEqualTo("[1, 1, 0, 7, 7]");
		assertThat(this.versions.answerTo("select n from item as of 'HEAD~1' order by id")).isEqualTo("[0, 0, 0]");
	}

	@Test
	void mergeWaitsForOpenWriters() throws Exception {
		client("branch=draft").runs(add(2), "select dolt_commit('-Am', 'second')", "commit");
		SteppedClient writer = client("versions=true").runs(add(1));
		this.versions.waitsIn("select dolt_merge('draft')");
		writer.runs("rollback");
		assertThat(this.versions.answer()).startsWith("[");
		assertThat(this.versions.answerTo("select n from item order by id")).isEqualTo("[0, 1, 0]");
	}

	@Test
	void branchKeepsOneLockSoThatItsInsertsDoNotDeadlock() throws Exception {
		SteppedClient first = client("branch=draft").runs(add(1));
		SteppedClient second = client("branch=draft").waitsIn(add(2));
		first.runs(INSERT, "commit");
		assertThat(second.answer()).isEqualTo("1");
		second.runs(INSERT, "commit");
	}

	private SteppedClient client(String version) throws SQLException {
		SteppedClient client = new SteppedClient(node, "busyTimeout=5m&rowLocks=true&" + version);
		this.clients.add(client);
		return client;
	}

	private static String add(int id) {
		return "update item set n = n + 1 where id = " + id;
	}

}
