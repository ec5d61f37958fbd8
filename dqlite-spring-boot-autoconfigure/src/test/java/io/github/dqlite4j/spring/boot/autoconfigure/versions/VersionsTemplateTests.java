package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsEndpoint.BranchDescriptor;
import io.github.dqlite4j.spring.internal.versions.VersionedDataSource;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.TableStatus;
import io.github.dqlite4j.versions.Versions;
import jakarta.persistence.EntityManager;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.support.SimpleJpaRepository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcCall;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link VersionsTemplate} and {@link VersionCommit}.
 */
@VersionsTest
@Tag("slow")
@Tag("boot-4.0")
class VersionsTemplateTests {

	@Autowired
	VersionsTemplate versions;

	@Autowired
	PriceList prices;

	@Autowired
	ArticleRepository articles;

	@Autowired
	JdbcTemplate jdbc;

	@Autowired
	TransactionTemplate transactions;

	@Autowired
	VersionsApplication application;

	@BeforeEach
	void restore() {
		if (this.versions.execute(Versions::branch).equals(Versions.MAIN)) {
			String migrated = log().stream()
				.filter((commit) -> commit.author().name().equals("Flyway"))
				.findFirst()
				.orElseThrow()
				.hash();
			this.versions.execute((operations) -> {
				operations.reset(migrated);
				return true;
			});
			// the tables that libraries have created at the start
			this.jdbc.execute("CALL dolt_clean()");
		}
		this.application.events.clear();
	}

	private List<Commit> log() {
		return this.versions.execute(Versions::log);
	}

	private int price(String name) {
		return this.articles.findByName(name).getPrice();
	}

	@Test
	void migrationsAreCommitted() {
		assertThat(log().get(0).message()).isEqualTo("Migrations up to V1 price list");
	}

	@Test
	void commitsNothingWithoutNewMigrations(@Autowired Flyway flyway) {
		this.jdbc.update("UPDATE article SET price = 170 WHERE name = 'pen'");
		flyway.migrate();
		assertThat(log().get(0).message()).isEqualTo("Migrations up to V1 price list");
		assertThat(this.versions.execute(Versions::status)).hasSize(1);
	}

	@Test
	void rowsAndVersionAreCommittedTogether() {
		this.prices.change("pen", 120);
		assertThat(price("pen")).isEqualTo(120);
		assertThat(log().get(0).message()).isEqualTo("pen costs 120");
		assertThat(log().get(0).author()).isEqualTo(new Author("Night shift", "night@example.com"));
		assertThat(this.versions.execute(Versions::status)).isEmpty();
		assertThat(this.application.events).containsExactly("main: pen costs 120");
	}

	@Test
	void annotationOfAnInterfaceApplies() {
		this.prices.halve("pen");
		assertThat(price("pen")).isEqualTo(50);
		assertThat(log().get(0).message()).isEqualTo("pen at half price");
	}

	@Test
	void operationsAreRejectedInAnEarlierState() {
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> this.versions.at("HEAD", () -> this.versions.execute((operations) -> {
				operations.reset("HEAD~1");
				return true;
			})))
			.withMessageContaining("is read-only");
	}

	@Test
	void failedMethodCommitsNothing() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.prices.change("pen", -1));
		assertThat(price("pen")).isEqualTo(100);
		assertThat(log()).hasSize(2);
		assertThat(this.application.events).isEmpty();
	}

	@Test
	void failedCommitRollsBackTheRows() {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ada", "", "USER") {

			@Override
			public String getName() {
				throw new IllegalStateException("unknown user");
			}

		});
		try {
			assertThatIllegalStateException().isThrownBy(() -> this.prices.change("pen", 140))
				.withMessage("unknown user");
		}
		finally {
			SecurityContextHolder.clearContext();
		}
		assertThat(price("pen")).isEqualTo(100);
	}

	@Test
	void authenticatedUserIsTheAuthor() {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ada", "", "USER"));
		try {
			this.prices.change("pen", 130);
		}
		finally {
			SecurityContextHolder.clearContext();
		}
		assertThat(log().get(0).author().name()).isEqualTo("ada");
	}

	@Test
	void repositoriesUseABranch() {
		this.jdbc.execute("CALL dolt_branch('spring')");
		this.versions.on("spring", () -> {
			this.prices.change("pen", 150);
			this.articles.save(new Article("ink", 300));
			assertThat(price("pen")).isEqualTo(150);
			return this.versions.commit("Ink");
		});
		assertThat(price("pen")).isEqualTo(100);
		this.prices.change("paper", 250);
		this.versions.merge("spring", MergeOptions.DEFAULT);
		assertThat(List.of(price("pen"), price("paper"), price("ink"))).containsExactly(150, 250, 300);
		assertThat(this.application.events).containsExactly("spring: pen costs 150", "spring: Ink",
				"main: paper costs 250", "merged spring");
		this.jdbc.execute("CALL dolt_branch('-D', 'spring')");
	}

	@Test
	void repositoriesReadEarlierVersions() {
		this.prices.change("pen", 160);
		assertThat(this.versions.<Integer>at("HEAD~1", () -> price("pen"))).isEqualTo(100);
		assertThat(this.prices.get("pen")).isEqualTo(160);
		this.jdbc.execute("CALL dolt_branch('autumn')");
		this.versions.on("autumn", () -> {
			this.prices.change("pen", 170);
			this.prices.change("pen", 180);
			assertThat(this.versions.<Integer>at("HEAD~1", () -> price("pen"))).isEqualTo(170);
			return true;
		});
		assertThat(this.versions.<Integer>at("autumn", () -> price("pen"))).isEqualTo(180);
		this.jdbc.execute("CALL dolt_branch('-D', 'autumn')");
	}

	@Test
	void connectionsToBranchesHaveTheSettingsOfThePool(@Autowired DataSource dataSource) throws SQLException {
		DataSource manual = new DelegatingDataSource(dataSource.unwrap(HikariDataSource.class)) {

			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = super.getConnection();
				connection.setAutoCommit(false);
				return connection;
			}

		};
		this.versions.on("main", () -> {
			try (Connection connection = new VersionedDataSource(manual).getConnection()) {
				return assertThat(connection.getAutoCommit()).isFalse();
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		});
	}

	@Test
	void transactionStaysOnItsBranch() {
		TransactionTemplate optional = new TransactionTemplate(this.transactions.getTransactionManager());
		optional.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
		for (TransactionTemplate scope : List.of(this.transactions, optional)) {
			assertThatIllegalStateException()
				.isThrownBy(() -> scope.executeWithoutResult((status) -> this.versions.at("HEAD", () -> price("pen"))))
				.withMessageContaining("before the transaction begins");
		}
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> this.jdbc.execute("CALL dolt_checkout('-b', 'other')"))
			.withMessageContaining("is fixed to the branch 'main'");
	}

	@Test
	void mergeReportsConflicts() {
		this.jdbc.execute("CALL dolt_branch('rival')");
		this.versions.on("rival", () -> {
			this.prices.change("pen", 1);
			return true;
		});
		this.prices.change("pen", 2);
		assertThatExceptionOfType(DataIntegrityViolationException.class)
			.isThrownBy(() -> this.versions.merge("rival", MergeOptions.DEFAULT))
			.withCauseInstanceOf(MergeConflictException.class);
		this.jdbc.execute("CALL dolt_branch('-D', 'rival')");
	}

	@Test
	void templatesCallProcedures() {
		this.jdbc.update("UPDATE article SET price = 5 WHERE name = 'pen'");
		Map<String, Object> row = this.jdbc.queryForMap("CALL dolt_commit('-am', ?)", "By hand");
		assertThat(row).containsEntry("hash", log().get(0).hash());
		SimpleJdbcCall call = new SimpleJdbcCall(this.jdbc).withoutProcedureColumnMetaDataAccess()
			.withProcedureName("dolt_reset");
		assertThat(call.execute()).containsKey("#result-set-1");
	}

	@Test
	void secondLevelCacheDoesNotMixBranches() {
		this.jdbc.execute("CALL dolt_branch('winter')");
		assertThat(priceOfFirst()).isEqualTo(100);
		this.versions.on("winter", () -> {
			this.prices.change("pen", 180);
			assertThat(priceOfFirst()).isEqualTo(180);
			return true;
		});
		assertThat(priceOfFirst()).isEqualTo(100);
		this.versions.merge("winter", MergeOptions.DEFAULT);
		assertThat(priceOfFirst()).isEqualTo(180);
		this.jdbc.execute("CALL dolt_branch('-D', 'winter')");
	}

	private int priceOfFirst() {
		return this.articles.findById(1L).orElseThrow().getPrice();
	}

	@RepeatedTest(2)
	@ScratchBranch
	void scratchBranchExistsForOneTest() {
		String own = this.versions.execute(Versions::branch);
		assertThat(this.versions.execute(Versions::branches)).extracting(Branch::name).containsExactly("main", own);
		this.prices.change("pen", 190);
		assertThat(price("pen")).isEqualTo(190);
		assertThat(this.versions.<Integer>on("main", () -> price("pen"))).isNotEqualTo(190);
	}

	@Test
	@ScratchBranch
	@Transactional
	void testTransactionUsesTheScratchBranch() {
		assertThat(this.versions.execute(Versions::branch)).startsWith("test-");
	}

	@Test
	void readsCommitsAndBranchesAsEntities(@Autowired LogEntryRepository log, @Autowired EntityManager entities) {
		this.prices.change("pen", 200);
		Page<LogEntry> page = log.findByCommitter("Night shift", Pageable.ofSize(1));
		assertThat(page.getContent()).extracting((entry) -> entry.message).containsExactly("pen costs 200");
		assertThat(entities.find(BranchEntry.class, "main").latestCommitMessage).isEqualTo("pen costs 200");
	}

	@Test
	void repositorySavesAndDeletesBranches(@Autowired EntityManager entities) {
		SimpleJpaRepository<SavedBranch, String> branches = new SimpleJpaRepository<>(SavedBranch.class, entities);
		SavedBranch branch = new SavedBranch();
		branch.name = "saved";
		this.transactions.executeWithoutResult((status) -> branches.save(branch));
		assertThat(branches.findById("saved").orElseThrow().latestCommitDate).isEqualTo(log().get(0).date());
		this.transactions.executeWithoutResult((status) -> branches.deleteById("saved"));
		assertThat(this.versions.execute(Versions::branches)).hasSize(1);
	}

	@Test
	void endpointShowsBranchesAndUncommittedChanges(@Autowired VersionsEndpoint endpoint) {
		this.jdbc.update("UPDATE article SET price = 210 WHERE name = 'pen'");
		this.jdbc.update("INSERT INTO visit DEFAULT VALUES");
		assertThat(endpoint.versions().branches()).containsExactly(
				new BranchDescriptor("main", log().get(0), List.of(new TableStatus("article", false, "modified"))));
	}

	@Test
	void migrationsCanBeTestedOnABranch(@Autowired Flyway flyway) {
		Flyway next = Flyway.configure()
			.configuration(flyway.getConfiguration())
			.locations("classpath:db/versions", "classpath:db/rehearsal")
			.load();
		String columns = "SELECT count(*) FROM pragma_table_info('article')";
		for (String branch : List.of("rehearsal", "production")) {
			this.jdbc.execute("CALL dolt_branch('" + branch + "')");
			this.versions.on(branch, next::migrate);
			assertThat(this.versions.<Integer>on(branch, () -> this.jdbc.queryForObject(columns, Integer.class)))
				.isEqualTo(4);
		}
		assertThat(this.jdbc.queryForObject(columns, Integer.class)).isEqualTo(3);
		this.versions.on("production", () -> this.versions.merge("rehearsal", MergeOptions.DEFAULT));
		assertThat(this.versions.<Integer>on("production", () -> next.migrate().migrationsExecuted)).isZero();
		this.jdbc.execute("CALL dolt_branch('-D', 'rehearsal')");
		this.jdbc.execute("CALL dolt_branch('-D', 'production')");
	}

}
