package io.github.dqlite4j.compatibility.api;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.r2dbc.DqliteConnectionFactoryProvider;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.BranchMergedEvent;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.ReactiveVersionsTemplate;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionCommittedEvent;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.TableDiff;
import io.github.dqlite4j.versions.TableStatus;
import io.github.dqlite4j.versions.Tag;
import io.github.dqlite4j.versions.Versions;
import io.r2dbc.spi.ConnectionFactoryOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.jdbc.datasource.DataSourceTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for {@link Versions}. The branch {@code side} begins one commit ahead of main.
 */
@org.junit.jupiter.api.Tag("slow")
class VersionsApiTests {

	private static final Author ADA = new Author("Ada", "ada@example.com");

	private static final MergeOptions MERGE = MergeOptions.DEFAULT.withAuthor(ADA);

	private final String url = SharedNode.createDatabase() + "?versions=true";

	private Connection main;

	private Connection side;

	private Versions versions;

	private Commit base;

	private Commit ahead;

	@BeforeEach
	void createBranches() throws SQLException {
		this.main = DriverManager.getConnection(this.url);
		this.versions = this.main.unwrap(Versions.class);
		this.base = commit(this.main, "CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT UNIQUE)",
				"INSERT INTO t VALUES (1, 'base')");
		this.versions.createBranch("side", "main");
		this.side = this.versions.connect("side", null);
		this.ahead = commit(this.side, "UPDATE t SET v = 'side'");
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.side.close();
		this.main.close();
	}

	@Test
	void mergeWithoutFastForwardHasTwoParents() throws Exception {
		Commit head = this.versions.merge("side", MERGE.withoutFastForward().withMessage("both")).head();
		assertThat(head)
			.isEqualTo(new Commit(head.hash(), List.of(this.base.hash(), this.ahead.hash()), ADA, head.date(), "both"));
		assertThat(values()).containsExactly("side");
	}

	@Test
	void squashTakesTheRowsButNotTheCommits() throws Exception {
		Commit head = this.versions.merge("side", MERGE.asSquash()).head();
		assertThat(head.parents()).containsExactly(this.base.hash());
		assertThat(this.versions.log()).contains(head).doesNotContain(this.ahead);
		assertThat(values()).containsExactly("side");
	}

	@Test
	void fastForwardOnlyRefusesBranchesThatHaveDiverged() throws Exception {
		assertThat(this.versions.merge("side", MERGE.asFastForwardOnly()))
			.isEqualTo(new MergeResult(this.ahead, MergeResult.Kind.FAST_FORWARD));
		commit(this.main, "INSERT INTO t VALUES (2, 'ours')");
		commit(this.side, "INSERT INTO t VALUES (3, 'theirs')");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> this.versions.merge("side", MERGE.asFastForwardOnly()))
			.withMessageContaining("fast-forward");
		assertThat(values()).containsExactly("side", "ours");
	}

	@Test
	void mergeWithoutCommitIsAbortedOrContinued() throws Exception {
		MergeOptions pending = MERGE.withoutFastForward().withoutCommit();
		this.versions.merge("side", pending);
		assertThat(values()).containsExactly("side");
		assertThat(this.versions.resolve("HEAD")).isEqualTo(this.base);
		this.versions.abortMerge();
		assertThat(values()).containsExactly("base");
		this.versions.merge("side", pending);
		assertThat(this.versions.continueMerge(ADA).parents()).containsExactly(this.base.hash(), this.ahead.hash());
		assertThat(this.versions.status()).isEmpty();
	}

	@Test
	void constraintStopsEvenAForcedMerge() throws Exception {
		commit(this.main, "INSERT INTO t VALUES (2, 'side')");
		assertThatExceptionOfType(ConstraintViolationException.class)
			.isThrownBy(() -> this.versions.merge("side", MERGE.asForced()))
			.satisfies((failure) -> {
				ConstraintViolation violation = failure.violations().get(0);
				assertThat(violation.table()).isEqualTo("t");
				assertThat(violation.type()).containsIgnoringCase("unique");
				assertThat(violation.description()).containsIgnoringCase("unique");
			});
		assertThat(values()).containsExactly("base", "side");
	}

	@Test
	void resolverSettlesTheConflictOfACherryPick() throws Exception {
		commit(this.main, "UPDATE t SET v = 'ours'");
		Conflict conflict = this.versions.previewMerge("side").conflicts().get(0);
		assertThat(conflict.table()).isEqualTo("t");
		assertThat(ConflictResolver.OURS.supports(conflict)).isTrue();
		assertThat(ConflictResolver.OURS.resolve(conflict)).containsEntry("v", "ours");
		this.versions.cherryPick(ADA, "side", ConflictResolver.THEIRS);
		assertThat(values()).containsExactly("side");
	}

	@Test
	void previewNamesConflictingDefinitions() throws Exception {
		commit(this.main, "CREATE VIEW answer AS SELECT 1 AS n");
		commit(this.side, "CREATE VIEW answer AS SELECT 2 AS n");
		assertThat(this.versions.previewMerge("side").conflictingDefinitions()).singleElement()
			.asString()
			.contains("answer");
	}

	@Test
	void branchesAreListedAndCompared() throws Exception {
		assertThat(this.versions.branches()).contains(new Branch("side", this.ahead))
			.extracting(Branch::head)
			.containsExactlyInAnyOrder(this.base, this.ahead);
		assertThat(this.versions.diffSummary("main", "side"))
			.extracting(TableDiff::table, TableDiff::type, TableDiff::dataChange, TableDiff::schemaChange)
			.containsExactly(tuple("t", "modified", true, false));
		RowChange change = this.versions.diff("main", "side").get(0);
		assertThat(change.type()).isEqualTo("modified");
		assertThat(change.from()).containsEntry("v", "base");
		assertThat(new RowChange("t", change.from(), null).type()).isEqualTo("removed");
	}

	@Test
	void softResetKeepsTheRowsAsStagedChanges() throws Exception {
		commit(this.main, "UPDATE t SET v = 'later'");
		this.versions.resetSoft(this.base.hash());
		assertThat(this.versions.resolve("HEAD")).isEqualTo(this.base);
		assertThat(this.versions.status()).extracting(TableStatus::staged).containsExactly(true);
		assertThat(values()).containsExactly("later");
	}

	@Test
	void tagIsListedUntilItIsDeleted() throws Exception {
		Tag tag = this.versions.tag(ADA, "v1", "side", "first");
		assertThat(tag).extracting(Tag::name, Tag::hash, Tag::author, Tag::message)
			.containsExactly("v1", this.ahead.hash(), ADA, "first");
		assertThat(this.versions.tags()).containsExactly(new Tag("v1", this.ahead.hash(), ADA, tag.date(), "first"));
		this.versions.deleteTag("v1");
		assertThat(this.versions.tags()).isEmpty();
	}

	@Test
	void forgottenStateStaysInTheLogButCannotBeRead() throws Exception {
		this.side.close();
		this.versions.deleteBranch("side");
		commit(this.main, "UPDATE t SET v = 'second'");
		Commit last = commit(this.main, "UPDATE t SET v = 'third'");
		assertThat(this.versions.diff(this.base.hash(), "HEAD")).hasSize(1);
		this.versions.forget(last.date().plusSeconds(60));
		assertThat(this.versions.log()).contains(this.base);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> this.versions.diff(this.base.hash(), "HEAD"))
			.withMessageContaining("history was deleted");
		assertThat(values()).containsExactly("third");
	}

	@Test
	void templateWorksWithoutAnApplicationContext() throws Exception {
		DqliteDataSource source = new DqliteDataSource(DqliteUrl.parse(this.url));
		List<Object> events = new ArrayList<>();
		VersionsTemplate template = new VersionsTemplate(source, new DataSourceTransactionManager(source), () -> ADA,
				events::add);
		MergeResult result = template.merge("side", MergeOptions.DEFAULT);
		Sql.execute(this.main, "DELETE FROM t");
		Commit commit = template.commit("empty").orElseThrow();
		assertThat(commit.author()).isEqualTo(ADA);
		List<Commit> log = template.execute(Versions::log);
		assertThat(log).startsWith(commit);
		assertThat(events).containsExactly(new BranchMergedEvent("side", result),
				new VersionCommittedEvent("main", commit));
		assertThat(((BranchMergedEvent) events.get(0)).result().head()).isEqualTo(this.ahead);
	}

	@Test
	void reactiveTemplateWorksWithoutAnApplicationContext() throws Exception {
		DqliteConnectionFactoryProvider provider = new DqliteConnectionFactoryProvider();
		ConnectionFactoryOptions options = DqliteConnectionFactoryProvider.factoryOptions(DqliteUrl.parse(this.url));
		assertThat(provider.getDriver()).isEqualTo("dqlite");
		assertThat(provider.supports(options)).isTrue();
		assertThat(provider.supports(ConnectionFactoryOptions.parse("r2dbc:h2:mem:///app"))).isFalse();
		List<Object> events = new ArrayList<>();
		MergeResult result = new ReactiveVersionsTemplate(provider.create(options), Mono.just(ADA), events::add)
			.merge("side", MergeOptions.DEFAULT)
			.block(Duration.ofMinutes(1));
		assertThat(events).containsExactly(new BranchMergedEvent("side", result));
		assertThat(values()).containsExactly("side");
	}

	private List<String> values() throws SQLException {
		return Sql.rows(this.main, "SELECT v FROM t ORDER BY id");
	}

	private static Commit commit(Connection connection, String... statements) throws SQLException {
		Sql.execute(connection, statements);
		return connection.unwrap(Versions.class).commit(ADA, "a change").orElseThrow();
	}

}
