package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.PausedWork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link VersionCommit} takes the whole lock at its first write, so that two
 * such methods can't deadlock at their commits.
 */
@VersionsTest
@TestPropertySource(properties = "spring.datasource.dqlite.busy-timeout=4m")
@DirtiesContext
@Tag("slow")
class VersionCommitRowLockTests {

	@Autowired
	Editor editor;

	@Autowired
	VersionsTemplate versions;

	@Autowired
	ArticleRepository articles;

	@Autowired
	JdbcTemplate jdbc;

	@Autowired
	PlatformTransactionManager manager;

	@ParameterizedTest
	@ValueSource(strings = { "jdbc", "jpa" })
	void eachOfTwoMethodsCommitsItsOwnRow(String how) throws Exception {
		this.versions.commit("What libraries have left");
		try (PausedWork first = PausedWork.start((pause) -> this.editor.edit("first", () -> {
			add(how, "first");
			pause.run();
		}))) {
			assertThat(locks()).containsExactly("write");
			CompletableFuture<Void> second = CompletableFuture.runAsync(
					() -> this.editor.edit("second", () -> add(how, "second")), (task) -> new Thread(task).start());
			Awaiting.until("the second one waits", () -> connections().stream().anyMatch(OpenConnection::waitsForLock));
			first.finish();
			assertThat(second).succeedsWithin(Awaiting.DEADLINE);
		}
		assertThat(added("HEAD~2", "HEAD~1")).containsExactly(how + " first");
		assertThat(added("HEAD~1", "HEAD")).containsExactly(how + " second");
	}

	@Test
	void innerTransactionWritesAfterALateCommit() {
		this.versions.commit("What libraries have left");
		TransactionTemplate transactions = new TransactionTemplate(this.manager);
		transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		transactions.executeWithoutResult((outer) -> {
			add("jdbc", "earlier");
			this.editor.edit("late", () -> add("jdbc", "edited"));
			transactions.executeWithoutResult((inner) -> add("jdbc", "audit"));
		});
		assertThat(added("HEAD~1", "HEAD")).containsExactly("jdbc edited");
		assertThat(this.jdbc.queryForList("SELECT name FROM article", String.class)).contains("jdbc earlier",
				"jdbc audit");
	}

	private void add(String how, String name) {
		if (how.equals("jpa")) {
			this.articles.save(new Article("jpa " + name, 1));
		}
		else {
			this.jdbc.update("INSERT INTO article (name, price) VALUES (?, 1)", "jdbc " + name);
		}
	}

	private List<Object> added(String from, String to) {
		return this.versions
			.execute((present) -> present.diff(from, to).stream().<Object>map((row) -> row.to().get("name")).toList());
	}

	private List<String> locks() throws Exception {
		return connections().stream().filter(OpenConnection::holdsWriteLock).map(OpenConnection::lock).toList();
	}

	private List<OpenConnection> connections() throws Exception {
		ConnectionOptions options = this.jdbc
			.execute((ConnectionCallback<ConnectionOptions>) (own) -> own.unwrap(DqliteConnection.class).options());
		return new ClusterAdministration(options.nodes(), Awaiting.DEADLINE).connections()
			.stream()
			.filter((open) -> open.database().equals(options.database().value()))
			.toList();
	}

}
