package io.github.dqlite4j.functions;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.github.dqlite4j.testing.RawClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.RawClient.text;
import static io.github.dqlite4j.testing.RawClient.words;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a marked statement only runs under the schema of its mark.
 */
class SchemaMarkTests {

	private static final String CHANGED = "failure 17 the schema has changed";

	private static final String DONE = "type 6";

	private static final String ROWS = "type 7";

	private static int databases;

	@RegisterExtension
	static final BothNodes nodes = new BothNodes();

	private RawClient client;

	private RawClient other;

	private int mark;

	private void connect(boolean engine) throws IOException {
		databases++;
		this.client = nodes.connect(engine, "db" + databases);
		this.other = nodes.connect(engine, "db" + databases);
		this.other.exec("CREATE TABLE t (a)");
		this.mark = markOf(this.other);
		this.client.mark(this.mark);
	}

	private static int markOf(RawClient client) throws IOException {
		return 0x8000 | ((Long) client.mark(0).values("PRAGMA schema_version").get(0)).intValue() & 0x7fff;
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void nodeAnnouncesFunctionsAndMarks(boolean engine) throws IOException {
		assertThat(nodes.connect(engine, "any").word(104, text("test"), words(0)) & 2).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void noKindOfRequestRunsAfterAChange(boolean engine) throws IOException {
		connect(engine);
		this.client.request(4, words(0), text("INSERT INTO t (a) VALUES (1)"));
		this.client.request(4, words(0), text("SELECT a FROM t LIMIT 1"));
		// often enough for the engine to run them on the thread of Raft
		for (int i = 0; i < 10; i++) {
			assertThat(allKinds()).containsExactly(DONE, ROWS, DONE, ROWS);
		}
		this.other.exec("ALTER TABLE t ADD b");
		assertThat(allKinds()).containsOnly(CHANGED);
		assertThat(this.other.values("SELECT count(*) FROM t")).containsExactly(20L);
		this.client.mark(markOf(this.other));
		assertThat(allKinds()).containsExactly(DONE, ROWS, DONE, ROWS);
	}

	private List<String> allKinds() throws IOException {
		return List.of(this.client.request(5, words(0)), this.client.request(6, words(1L << 32)),
				this.client.exec("INSERT INTO t (a) VALUES (1)"), this.client.query("SELECT a FROM t; -- with a tail"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void textThatDoesNotCompileBlamesTheSchemaOnlyIfItHasChanged(boolean engine) throws IOException {
		connect(engine);
		assertThat(this.client.query("SELECT b FROM t")).isEqualTo("failure 1 no such column: b");
		assertThat(this.client.query("SELECT abs(-9223372036854775808)")).isEqualTo("failure 1 integer overflow");
		this.other.exec("CREATE TABLE u (a)");
		assertThat(this.client.query("SELECT b FROM t")).isEqualTo(CHANGED);
		assertThat(this.client.exec("DELETE FROM missing")).isEqualTo(CHANGED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void snapshotKeepsItsSchema(boolean engine) throws IOException {
		connect(engine);
		this.client.exec("BEGIN");
		this.client.query("SELECT * FROM t");
		this.other.exec("ALTER TABLE t ADD b");
		assertThat(this.client.mark(markOf(this.other)).query("SELECT * FROM t")).isEqualTo(CHANGED);
		assertThat(this.client.mark(this.mark).query("SELECT * FROM t")).isEqualTo(ROWS);
		assertThat(this.client.exec("COMMIT")).isEqualTo(DONE);
		assertThat(this.client.query("SELECT * FROM t")).isEqualTo(CHANGED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void ownChangesCountUntilTheyAreUndoneAndTheTransactionStays(boolean engine) throws IOException {
		connect(engine);
		assertThat(this.client
			.exec("BEGIN IMMEDIATE; INSERT INTO t VALUES (1); SAVEPOINT s; CREATE TABLE u (a); DROP TABLE u"))
			.isEqualTo(DONE);
		assertThat(this.client.exec("INSERT INTO t VALUES (2)")).isEqualTo(CHANGED);
		assertThat(this.other.mark(this.mark).values("SELECT a FROM t")).isEmpty();
		int own = markOf(this.client);
		assertThat(this.client.mark(own).exec("ROLLBACK TO s")).isEqualTo(DONE);
		assertThat(this.client.exec("INSERT INTO t VALUES (3)")).isEqualTo(CHANGED);
		assertThat(this.client.mark(this.mark).values("INSERT INTO t VALUES (4) RETURNING a")).containsExactly(4L);
		assertThat(this.client.exec("COMMIT")).isEqualTo(DONE);
		assertThat(this.other.values("SELECT a FROM t")).containsExactly(1L, 4L);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void writerIsCheckedWhenItHasTheLock(boolean engine) throws IOException {
		connect(engine);
		this.other.exec("BEGIN IMMEDIATE; ALTER TABLE t ADD b");
		this.client.sendExec("INSERT INTO t (a) VALUES (1)");
		assertThat(this.other.exec("COMMIT")).isEqualTo(DONE);
		assertThat(this.client.receive()).isEqualTo(CHANGED);
		assertThat(this.other.exec("INSERT INTO t (a) VALUES (2)")).isEqualTo(DONE);
		assertThat(this.other.values("SELECT a FROM t")).containsExactly(2L);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void onlyTheLowBitsOfTheVersionCount(boolean engine) throws IOException {
		connect(engine);
		this.other.exec("PRAGMA schema_version = 98309");
		assertThat(this.client.mark(0x8005).query("SELECT * FROM t")).isEqualTo(ROWS);
	}

	@Test
	void queryReleasesItsSnapshotHoweverItEnds() throws IOException {
		connect(true);
		this.other.exec("INSERT INTO t VALUES (zeroblob(300000)), (zeroblob(300000))");
		List<Object> counts = new ArrayList<>();
		for (String query : List.of("SELECT 1", "SELECT * FROM t", "SELECT dqlite_fail('XX000', 'no') FROM t")) {
			this.client.query(query);
			this.other.exec("INSERT INTO t VALUES (1)");
			counts.addAll(this.client.values("SELECT count(*) FROM t"));
		}
		assertThat(counts).containsExactly(3L, 4L, 5L);
	}

	/**
	 * Commits are pending most of the time, because the writers share them.
	 */
	@Test
	@Tag("slow")
	void statementsSeeTheSchemaOfTheirMarkWhileOthersChangeIt() throws Exception {
		connect(true);
		List<Callable<Integer>> tasks = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			RawClient each = nodes.connect(true, "db" + databases);
			String change = "CREATE TABLE t%1$d (a); DROP TABLE t%1$d".formatted(i);
			tasks.add(() -> readWriteAndChange(each, change));
		}
		ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
		try {
			int ran = 0;
			for (Future<Integer> result : threads.invokeAll(tasks)) {
				ran += result.get();
			}
			assertThat(ran).isPositive();
		}
		finally {
			threads.shutdown();
		}
	}

	private static int readWriteAndChange(RawClient client, String change) throws IOException {
		String read = "SELECT schema_version | 0x8000 FROM pragma_schema_version";
		int ran = 0;
		for (int i = 0; i < 60; i++) {
			int mark = markOf(client);
			Object seen = client.mark(mark)
				.values((i % 2 == 0) ? read : "INSERT INTO t " + read + " RETURNING a")
				.get(0);
			assertThat(seen).isIn(CHANGED, (long) mark);
			ran += seen.equals(CHANGED) ? 0 : 1;
			if (i % 3 == 0) {
				assertThat(client.mark(0).exec(change)).isEqualTo(DONE);
			}
		}
		return ran;
	}

	@Test
	void copyHasTheMarkOfItsSource() throws IOException {
		connect(true);
		assertThat(this.other.request(100, text("db" + databases), text("copy"))).isEqualTo("type 8");
		RawClient copy = nodes.connect(true, "copy");
		assertThat(copy.mark(0x8000).query("SELECT 1")).isEqualTo(CHANGED);
		assertThat(copy.mark(this.mark).query("SELECT * FROM t")).isEqualTo(ROWS);
	}

}
