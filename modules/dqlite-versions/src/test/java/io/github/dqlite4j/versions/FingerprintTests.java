package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * With a fingerprint, an operation destroys or commits nothing that its caller has not
 * seen.
 */
@Tag("slow")
class FingerprintTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	private static final Author ANN = new Author("Ann", "");

	private Shop shop;

	private Versions branch;

	@BeforeEach
	void changeTheBranch() throws SQLException {
		this.shop = Shop.create(node);
		this.branch = this.shop.f().unwrap(Versions.class);
		run(this.shop.f(), "UPDATE t SET a = 10 WHERE id = 1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "UPDATE t SET a = 11 WHERE id = 1", "UPDATE t SET b = NULL WHERE id = 2",
			"INSERT INTO t VALUES (3, 3, 'three')", "DELETE FROM t WHERE id = 2", "ALTER TABLE t ADD c INT",
			"CREATE INDEX by_a ON t (a)", "CREATE TABLE u (id INT)", "CALL dolt_commit('-am', 'second')" })
	void laterChangeStopsBothUntilItWasSeen(String change) throws SQLException {
		String seen = this.branch.fingerprint();
		run(this.shop.f(), change);
		String changed = this.branch.fingerprint();
		assertRefused(() -> this.branch.reset("main", seen));
		assertRefused(() -> this.shop.versions().deleteBranch("f", seen));
		assertThat(this.branch.fingerprint()).isEqualTo(changed);

		this.branch.reset("main", changed);
		assertThat(query(this.shop.f(), "SELECT * FROM t ORDER BY id")).containsExactly("1 1 one", "2 2 two");
		run(this.shop.f(), "ALTER TABLE t ADD d INT");
		this.shop.versions().deleteBranch("f", this.branch.fingerprint());
		assertThat(this.shop.versions().branches()).extracting(Branch::name).containsExactly("main");
	}

	@Test
	void otherBranchesAndTablesWithoutVersionsDoNotCount() throws SQLException {
		run(this.shop.f(), "INSERT INTO dolt_ignore VALUES ('log', 1)", "CREATE TABLE log (line TEXT)");
		String seen = this.branch.fingerprint();
		run(this.shop.f(), "INSERT INTO log VALUES ('more')");
		this.shop.commit("DELETE FROM t");
		assertThat(this.branch.fingerprint()).isEqualTo(seen);
	}

	@ParameterizedTest
	@ValueSource(strings = { "HEAD", "head", "f" })
	void discardingKeepsACommitThatGetsTheLockFirst(String ref) throws Exception {
		behindACommit(() -> {
			this.branch.reset(ref);
			return true;
		}).get();
		assertThat(this.branch.resolve("HEAD").message()).isEqualTo("faster");
		assertThat(query(this.shop.f(), "SELECT a FROM t WHERE id = 1")).containsExactly("10");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void fingerprintIsComparedUnderTheLock(boolean deletes) throws Exception {
		String seen = this.branch.fingerprint();
		FutureTask<Boolean> destroying = behindACommit(() -> {
			if (deletes) {
				this.shop.versions().deleteBranch("f", seen);
			}
			else {
				this.branch.reset("main", seen);
			}
			return true;
		});
		assertThat(destroying).failsWithin(Awaiting.DEADLINE)
			.withThrowableThat()
			.withMessageContaining("than when you looked at it");
		assertThat(this.branch.resolve("HEAD").message()).isEqualTo("faster");
	}

	/**
	 * On the main branch, the other writer has only locked its row.
	 */
	@ParameterizedTest
	@CsvSource({ "commit, true", "commit, false", "merge, true", "revert, true" })
	void rowThatGetsTheLockFirstIsNotCommittedUntilItWasSeen(String operation, boolean autoCommit) throws Exception {
		this.branch.commit(ANN, "theirs");
		this.shop.commit("UPDATE t SET b = 'second' WHERE id = 2");
		Versions main = this.shop.versions();
		String seen = main.fingerprint();
		this.shop.main().setAutoCommit(autoCommit);
		FutureTask<Boolean> refused = behind(node.connect(), "INSERT INTO t VALUES (3, 3, 'unseen')",
				() -> commitsWith(main, operation, seen));
		assertThat(refused).failsWithin(Awaiting.DEADLINE)
			.withThrowableThat()
			.withMessageContaining("than when you looked at it");
		assertThat(main.diff("HEAD", "WORKING")).hasSize(1);

		assertThat(commitsWith(main, operation, main.fingerprint())).isTrue();
		assertThat(main.diff("HEAD", "WORKING")).isEmpty();
	}

	private static boolean commitsWith(Versions versions, String operation, String fingerprint) throws SQLException {
		return switch (operation) {
			case "commit" -> versions.commit(ANN, "mine", fingerprint).isPresent();
			case "merge" -> versions.merge("f", MergeOptions.DEFAULT, fingerprint).kind() == MergeResult.Kind.MERGED;
			default -> versions.revert(ANN, "HEAD", null, fingerprint).message().startsWith("Revert");
		};
	}

	/**
	 * Start an operation, and end another client's commit while it waits for the lock.
	 */
	private FutureTask<Boolean> behindACommit(Callable<Boolean> operation) throws SQLException {
		return behind(node.connect("?branch=f"), "CALL dolt_commit('-am', 'faster')", operation);
	}

	private static FutureTask<Boolean> behind(Connection other, String sql, Callable<Boolean> operation)
			throws SQLException {
		other.setAutoCommit(false);
		run(other, sql);
		FutureTask<Boolean> task = new FutureTask<>(operation);
		Thread thread = Thread.ofPlatform().start(task);
		Awaiting.until("it waits for the lock", () -> task.isDone()
				|| Stream.of(thread.getStackTrace()).anyMatch((frame) -> frame.getMethodName().equals("atomically")));
		other.commit();
		return task;
	}

	private static void assertRefused(ThrowingCallable operation) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(operation)
			.withMessageStartingWith("Nothing was changed: the branch 'f' has other commits or uncommitted changes")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("55000"));
	}

}
