package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.io.IOException;
import java.sql.Connection;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;

import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.Versions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that the commit of {@link VersionCommit} has the rows of its method and no
 * others.
 */
@VersionsTest
@Tag("slow")
@Tag("boot-4.0")
class VersionCommitTests {

	@Autowired
	VersionsTemplate versions;

	@Autowired
	Editor editor;

	@Autowired
	ArticleRepository articles;

	@Autowired
	JdbcTemplate jdbc;

	@Autowired
	TransactionTemplate transactions;

	@Autowired
	VersionsApplication application;

	private String start = "";

	@BeforeEach
	void signIn() {
		this.versions.commit("What other tests and libraries have left");
		this.start = this.versions.execute((present) -> present.resolve("HEAD")).hash();
		this.application.events.clear();
		signIn("ann");
	}

	private static void signIn(String user) {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken(user, "", "USER"));
	}

	@AfterEach
	void reset() {
		SecurityContextHolder.clearContext();
		this.jdbc.queryForList("CALL dolt_reset('--hard', ?)", this.start);
	}

	/**
	 * Name the key, which other threads could otherwise take from a transaction that has
	 * stepped aside.
	 */
	private void add(String name) {
		this.jdbc.update("INSERT INTO article VALUES (?, ?, 1)", name.hashCode(), name);
	}

	private void addAsCustomer(String name) {
		CompletableFuture.runAsync(() -> this.transactions.executeWithoutResult((status) -> add(name))).join();
	}

	private void inNewTransaction(Runnable work) {
		TransactionTemplate separate = new TransactionTemplate(this.transactions.getTransactionManager());
		separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		separate.executeWithoutResult((status) -> work.run());
	}

	/**
	 * Return the author and the changed articles of each new commit, oldest first.
	 */
	private List<String> commits() {
		return this.versions.execute((present) -> {
			List<String> commits = new ArrayList<>();
			for (Commit commit : present.log().stream().takeWhile((each) -> !each.hash().equals(this.start)).toList()) {
				List<RowChange> changes = present.diff(commit.parents().get(0), commit.hash());
				String message = commit.author().name().equals("Night shift") ? "" : " " + commit.message();
				commits.add(commit.author().name() + message + " "
						+ changes.stream().map((row) -> String.valueOf(row.to().get("name"))).sorted().toList());
			}
			Collections.reverse(commits);
			return commits;
		});
	}

	private List<String> names() {
		return this.jdbc.queryForList("SELECT name FROM article WHERE price = 1 ORDER BY name", String.class);
	}

	@Test
	void revertKeepsTheRowOfACustomer() {
		addAsCustomer("order");
		this.editor.edit("edit", () -> this.articles.save(new Article("ink", 1)));
		assertThat(commits()).containsExactly("Night shift [order]", "ann edit [ink]");
		assertThat(this.application.events).containsExactly("main: edit");
		this.jdbc.execute("CALL dolt_revert('HEAD')");
		assertThat(names()).containsExactly("order");
	}

	@Test
	void othersWriteUntilTheMethodDoes() {
		List<BiConsumer<String, Runnable>> methods = List.of(this.editor::edit, this.editor::editWithoutTransaction,
				this.editor::editSerializable);
		for (int i = 0; i < methods.size(); i++) {
			String number = String.valueOf(i);
			methods.get(i).accept("edit", () -> {
				addAsCustomer("order" + number);
				add("ink" + number);
			});
			assertThat(commits()).endsWith("Night shift [order" + number + "]", "ann edit [ink" + number + "]");
		}
	}

	@Test
	void earlierChangeOfTheSameRowSurvivesARevert() {
		this.jdbc.update("UPDATE article SET price = 1 WHERE name = 'pen'");
		this.editor.edit("edit", () -> this.jdbc.batchUpdate("UPDATE article SET name = ? WHERE name = 'pen'",
				List.<Object[]>of(new Object[] { "quill" })));
		this.jdbc.execute("CALL dolt_revert('HEAD')");
		assertThat(names()).containsExactly("pen");
	}

	@Test
	void tableThatWasNeverCommittedIsNotPartOfTheOperation() {
		this.jdbc.execute("CREATE TABLE customer (name TEXT PRIMARY KEY)");
		this.jdbc.update("INSERT INTO customer VALUES ('order')");
		this.editor.edit("edit", () -> this.jdbc.update("INSERT INTO customer VALUES (?)", "ink"));
		assertThat(commits()).containsExactly("Night shift [order]", "ann edit [ink]");
	}

	@Test
	void methodThatWritesNothingCommitsNothing() {
		addAsCustomer("order");
		this.editor.edit("edit", this::names);
		this.transactions.executeWithoutResult((status) -> add("later"));
		assertThat(commits()).isEmpty();
	}

	@Test
	void annotationBeginsATransaction() {
		assertThatIllegalStateException().isThrownBy(() -> this.editor.editWithoutTransaction("edit", () -> {
			add("ink");
			throw new IllegalStateException();
		}));
		assertThat(names()).isEmpty();
		assertThat(commits()).isEmpty();
	}

	@Test
	void rowsThatSurviveAnExceptionHaveTheirAuthor() {
		assertThatExceptionOfType(IOException.class)
			.isThrownBy(() -> this.editor.editAndFailChecked("checked", () -> add("ink")));
		assertThatIllegalStateException().isThrownBy(() -> this.editor.editTolerantly("tolerated", () -> {
			this.articles.findByName("pen").setPrice(2);
			throw new IllegalStateException();
		}));
		assertThat(commits()).containsExactly("ann checked [ink]", "ann tolerated [pen]");
	}

	@Test
	void rowsOfTheCallersTransactionStayOutside() {
		this.transactions.executeWithoutResult((status) -> {
			this.articles.findByName("pen").setPrice(2);
			this.editor.edit("edit", () -> add("ink"));
			add("later");
		});
		assertThat(commits()).containsExactly("Night shift [pen]", "ann edit [ink]");
		assertThat(this.versions.execute(Versions::status)).hasSize(1);
	}

	@Test
	void operationInsideAnotherHasItsOwnCommit() {
		addAsCustomer("order");
		this.editor.edit("outer", () -> {
			add("a");
			this.editor.edit("inner", () -> add("b"));
			add("c");
		});
		assertThat(commits()).containsExactly("Night shift [order]", "ann outer [a]", "ann inner [b]", "ann outer [c]");
	}

	@Test
	void rollbackToAnEarlySavepointKeepsTheRowsApart() {
		addAsCustomer("order");
		this.editor.edit("edit", () -> {
			Savepoint savepoint = this.jdbc.execute((ConnectionCallback<Savepoint>) Connection::setSavepoint);
			add("undone");
			this.jdbc.execute((ConnectionCallback<Boolean>) (connection) -> {
				connection.rollback(savepoint);
				return true;
			});
			add("ink");
		});
		assertThat(commits()).containsExactly("Night shift [order]", "ann edit [ink]");
	}

	@Test
	void rowsThatInnerTransactionsWriteStayOutside() {
		addAsCustomer("order");
		this.editor.edit("outer", () -> {
			add("a");
			this.editor.editSeparately("inner", () -> add("b"));
			inNewTransaction(() -> add("audit"));
			inNewTransaction(() -> add("meanwhile"));
			add("c");
		});
		assertThat(commits()).containsExactly("Night shift [order]", "ann inner [b]", "Night shift [audit, meanwhile]",
				"ann outer [a, c]");
	}

	@Test
	void commitIsRepeatedIfTheCallerStepsAsideLater() {
		TransactionTemplate whole = new TransactionTemplate(this.transactions.getTransactionManager());
		whole.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
		whole.executeWithoutResult((status) -> {
			add("earlier");
			this.editor.edit("edit", () -> add("ink"));
			inNewTransaction(() -> add("audit"));
			inNewTransaction(() -> add("meanwhile"));
		});
		assertThat(commits()).containsExactly("Night shift [audit, earlier, meanwhile]", "ann edit [ink]");
		assertThat(this.application.events).containsExactly("main: edit");
	}

	@Test
	void transactionWithBothKindsOfCommitsDoesNotStepAside() {
		this.editor.edit("edit", () -> {
			add("ink");
			this.versions.commit("by hand");
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> inNewTransaction(() -> add("audit")))
				.withMessageContaining("both @VersionCommit and");
		});
		assertThat(commits()).containsExactly("ann by hand [ink]");
	}

	@Test
	void revertDoesNotTakeUncommittedRowsForItsAuthor() {
		this.editor.edit("edit", () -> add("ink"));
		addAsCustomer("order");
		Commit revert = this.versions.execute((present) -> present.revert(this.versions.author(), "HEAD"));
		Commit before = this.versions.execute((present) -> present.resolve(revert.hash() + "~1"));
		assertThat(before.message()).startsWith("Changes before");
		assertThat(List.of(before.author().name(), revert.author().name())).containsExactly("dqlite", "ann");
	}

	@Test
	void eachOfManyUsersCommitsOnlyOwnRows() throws Exception {
		List<Callable<Boolean>> users = new ArrayList<>();
		List<String> expected = new ArrayList<>();
		for (int i = 0; i < 8; i++) {
			String user = "user" + i;
			List<String> rows = new ArrayList<>();
			for (int call = 0; call < 10; call++) {
				rows.add(user + "-" + call);
				expected.add(user + " edit [" + user + "-" + call + "]");
			}
			users.add(() -> {
				signIn(user);
				for (String row : rows) {
					add("order of " + row);
					this.editor.editWithoutTransaction("edit", () -> add(row));
				}
				return true;
			});
		}
		ExecutorService threads = Executors.newFixedThreadPool(users.size());
		try {
			for (Future<Boolean> done : threads.invokeAll(users)) {
				done.get();
			}
		}
		finally {
			threads.shutdownNow();
		}
		assertThat(commits()).filteredOn((commit) -> !commit.startsWith("Night shift"))
			.containsExactlyInAnyOrderElementsOf(expected);
	}

}
