package io.github.dqlite4j.spring.boot.autoconfigure.replay;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.archive.History;
import io.github.dqlite4j.spring.boot.autoconfigure.replay.InvoiceApplication.Invoice;
import io.github.dqlite4j.spring.boot.autoconfigure.replay.InvoiceApplication.Line;
import io.github.dqlite4j.spring.boot.autoconfigure.replay.InvoiceApplication.Payment;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailoverCluster;
import io.github.dqlite4j.testing.Sql;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Kills the leader under an application without retries, in the recommended
 * configuration: a secret, an archive and Boot's pool. A kill takes seconds, so each
 * transaction covers several features.
 */
@Tag("slow")
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UnnoticedFailoverTests {

	private static final ClusterSecret SECRET = ClusterSecret.generate();

	private static final String INSERT_OTHER = "insert into invoice (name) values ('other')";

	/**
	 * More than a batch, and than the IDs that Hibernate takes from the sequence at once.
	 */
	private static final int LINES = 60;

	private static FailoverCluster cluster;

	private static ConfigurableApplicationContext plain;

	private static ConfigurableApplicationContext versioned;

	private final String name = UUID.randomUUID().toString();

	private ConfigurableApplicationContext application = plain;

	@BeforeAll
	static void start(@TempDir Path directory) throws IOException, SQLException {
		cluster = new FailoverCluster(directory, SECRET.text());
		plain = run(cluster.relays(), "app", false);
		versioned = run(cluster.relays(), "versioned", true);
		versioned.getBean(JdbcTemplate.class).execute("call dolt_branch('draft')");
		// the first insert takes a range of IDs on the main branch, which prevents a
		// replay
		try (Connection draft = cluster.connect("versioned/draft")) {
			Sql.execute(draft, INSERT_OTHER);
		}
	}

	/**
	 * Only the time limits differ from the defaults, for a busy machine.
	 */
	private static ConfigurableApplicationContext run(String hosts, String database, boolean versions) {
		return new SpringApplicationBuilder(InvoiceApplication.class).web(WebApplicationType.NONE)
			.properties(
					"spring.datasource.url=jdbc:dqlite://" + hosts + "/" + database
							+ "?allowedNodes=&leaderTimeout=4m&busyTimeout=4m",
					"spring.datasource.dqlite.secret=" + SECRET.text(),
					"spring.datasource.dqlite.versions.enabled=" + versions,
					"spring.flyway.locations=classpath:db/replay", "spring.jpa.properties.hibernate.jdbc.batch_size=25")
			.run();
	}

	@AfterAll
	static void stop() throws IOException {
		Stream.of(plain, versioned).filter(Objects::nonNull).forEach(ConfigurableApplicationContext::close);
		cluster.close();
	}

	@BeforeEach
	void heal() {
		cluster.heal();
	}

	@ParameterizedTest
	@CsvSource({ "app, MIDDLE", "app, BEFORE_COMMIT", "app, AFTER_COMMIT", "versioned/main, MIDDLE",
			"versioned/draft, BEFORE_COMMIT", "versioned/draft, AFTER_COMMIT" })
	void jpaStoresWhatItWasTold(String database, Moment moment) throws SQLException {
		this.application = database.equals("app") ? plain : versioned;
		FunctionCounter counter = (moment == Moment.AFTER_COMMIT) ? counter("commits", "outcome", "applied")
				: counter("replays");
		double before = counter.count();
		try (Connection other = cluster.connect(database)) {
			List<String> children = new ArrayList<>();
			Supplier<Invoice> work = () -> transactions().execute((status) -> writeInvoice(children, moment, other));
			Invoice invoice = database.endsWith("/draft") ? versioned.getBean(VersionsTemplate.class).on("draft", work)
					: work.get();
			assertThat(cluster.hasLostANode()).isTrue();
			assertThat(ids(other)).containsExactly(invoice.id.toString());
			assertThat(Sql.number(other, "select version from invoice where total = 2 and id = " + invoice.id))
				.isEqualTo(2);
			assertThat(Sql.rows(other,
					"select id::text from line where invoice_id = " + invoice.id
							+ " union all select id::text from payment where invoice_id = " + invoice.id))
				.containsExactlyInAnyOrderElementsOf(children);
			if (this.application == versioned) {
				assertThat(Sql.rows(other, "select to_id from dolt_diff('HEAD', 'WORKING', 'invoice') where to_name = '"
						+ this.name + "'"))
					.containsExactly(invoice.id.toString());
			}
		}
		assertThat(counter.count()).isGreaterThan(before);
	}

	private Invoice writeInvoice(List<String> children, Moment moment, Connection other) {
		Invoice invoice = new Invoice();
		invoice.name = this.name;
		entities().persist(invoice);
		children.addAll(extend(invoice));
		if (moment == Moment.MIDDLE) {
			cluster.killLeaderAndRun(other, INSERT_OTHER);
		}
		children.addAll(extend(invoice));
		if (moment == Moment.BEFORE_COMMIT) {
			cluster.killLeaderAndRun(other, INSERT_OTHER);
		}
		else if (moment == Moment.AFTER_COMMIT) {
			cluster.killLeaderOnce(() -> !ids(other).isEmpty());
		}
		return invoice;
	}

	/**
	 * Add lines and a payment, and raise the total.
	 * @return the IDs of the new rows
	 */
	private List<String> extend(Invoice invoice) {
		EntityManager entities = entities();
		List<String> ids = new ArrayList<>();
		for (int i = 0; i < LINES; i++) {
			Line line = new Line();
			line.invoice = invoice;
			entities.persist(line);
			ids.add(line.id.toString());
		}
		Payment payment = new Payment();
		payment.invoice = invoice;
		entities.persist(payment);
		ids.add(payment.id.toString());
		invoice.total = invoice.total.add(BigDecimal.ONE);
		entities.flush();
		return ids;
	}

	@Test
	void readOnlyTransactionGoesOn() throws SQLException {
		long first = insert();
		long second = insert();
		TransactionTemplate reading = transactions();
		reading.setReadOnly(true);
		double before = counter("replays").count();
		try (Connection other = cluster.connect("app")) {
			reading.executeWithoutResult((status) -> {
				assertThat(entities().find(Invoice.class, first).name).isEqualTo(this.name);
				assertThat(newestInvoice().id).isEqualTo(second);
				cluster.killLeaderAndRun(other, INSERT_OTHER);
				assertThat(newestInvoice().name).isEqualTo("other");
			});
		}
		assertThat(counter("replays").count()).isGreaterThan(before);
	}

	private Invoice newestInvoice() {
		return entities().createQuery("from Invoice order by id desc", Invoice.class)
			.setMaxResults(1)
			.getSingleResult();
	}

	@Test
	void versionStillPreventsALostUpdate() throws SQLException {
		long id = insert();
		FunctionCounter refusals = counter("replays.refused", "reason", "different_result");
		double before = refusals.count();
		try (Connection other = cluster.connect("app")) {
			assertThatExceptionOfType(ConcurrencyFailureException.class)
				.isThrownBy(() -> transactions().executeWithoutResult((status) -> {
					extend(entities().find(Invoice.class, id));
					cluster.killLeaderAndRun(other, "update invoice set total = 7, version = 1 where id = " + id);
				}));
			assertThat(Sql.rows(other, "select total from invoice where id = " + id)).containsExactly("7.00");
			assertThat(Sql.rows(other, "select id from line where invoice_id = " + id)).isEmpty();
		}
		assertThat(refusals.count()).isEqualTo(before + 1);
	}

	@Test
	void transactionOfJdbcClientKeepsItsKeys() throws SQLException {
		try (Connection other = cluster.connect("app")) {
			List<Long> keys = transactions().execute((status) -> {
				long first = insert();
				long second = jdbc().sql("insert into invoice (name) values (?) returning id")
					.param(this.name)
					.query(Long.class)
					.single();
				cluster.killLeaderAndRun(other, INSERT_OTHER);
				return List.of(first, second, insert());
			});
			assertThat(ids(other)).map(Long::valueOf).isEqualTo(keys);
		}
	}

	@Test
	void autoCommitWriteOfJdbcClientGetsItsKeyWithoutAnAnswer() throws SQLException {
		try (Connection other = cluster.connect("app")) {
			cluster.killLeaderOnce(() -> !ids(other).isEmpty());
			long key = insert();
			assertThat(cluster.hasLostANode()).isTrue();
			assertThat(ids(other)).map(Long::valueOf).containsExactly(key);
		}
	}

	/**
	 * More threads than the pool has connections, each of which also needs one of the
	 * spare pool. All idle connections of both lead to the lost node. There are no
	 * relays, because the driver must reach the voters to give a frozen leader up.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void transactionsThatBeginDuringTheElectionWaitForIt(boolean frozen) throws Exception {
		try (ConfigurableApplicationContext direct = run(cluster.nodes(), "app", false)) {
			this.application = direct;
			writeAtOnceAfter(frozen ? cluster::freezeLeader : cluster::killLeader);
		}
	}

	private void writeAtOnceAfter(Runnable failure) throws Exception {
		TransactionTemplate inner = transactions();
		inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		Callable<List<Long>> work = () -> transactions()
			.execute((status) -> List.of(insert(), inner.execute((nested) -> insert())));
		List<Long> keys = new ArrayList<>(work.call());
		ExecutorService threads = Executors.newCachedThreadPool();
		try (Connection other = cluster.connect("app")) {
			failure.run();
			for (Future<List<Long>> result : threads.invokeAll(Collections.nCopies(16, work))) {
				keys.addAll(result.get());
			}
			assertThat(ids(other)).map(Long::valueOf).containsExactlyInAnyOrderElementsOf(keys);
		}
		finally {
			threads.shutdownNow();
		}
	}

	/**
	 * Runs last, so that the archive has the failovers of all other tests.
	 */
	@Test
	@Order(Integer.MAX_VALUE)
	void archiveHasEverything(@TempDir Path directory) throws Exception {
		insert();
		Instant written = Instant.now();
		jdbc().sql("create table last_commit (id int)").update();
		Archive archive = new Archive(ArchiveStore.open(cluster.archive(), Map.of()));
		Awaiting.until("the commit is archived",
				() -> archive.histories()
					.stream()
					.flatMap((history) -> history.spans().stream())
					.anyMatch((span) -> span.to().isAfter(written)));
		assertThat(archive.histories()).extracting(History::gaps).containsExactly(0);
		try (DqliteNode node = DqliteNode.builder(directory)
			.diskReserve(0)
			.tls(SECRET.forNode(null))
			.setting(NodeKey.ARCHIVE, cluster.archive())
			.setting(NodeKey.ARCHIVE_READ_ONLY, "true")
			.setting(NodeKey.RESTORE, "latest")
			.start()) {
			for (String database : List.of("app", "versioned/main", "versioned/draft")) {
				try (Connection live = cluster.connect(database);
						Connection restored = DriverManager.getConnection(
								"jdbc:dqlite://" + node.address() + "/" + database + "", null, SECRET.text())) {
					for (String table : List.of("invoice", "line", "payment")) {
						String query = "select * from " + table + " order by id";
						assertThat(Sql.rows(restored, query)).as("%s of %s", table, database)
							.isEqualTo(Sql.rows(live, query));
					}
					Sql.execute(restored, INSERT_OTHER);
					assertThat(Sql.rows(restored, "pragma integrity_check")).containsExactly("ok");
				}
			}
		}
	}

	private long insert() {
		GeneratedKeyHolder keys = new GeneratedKeyHolder();
		jdbc().sql("insert into invoice (name) values (?)").param(this.name).update(keys, "id");
		return keys.getKey().longValue();
	}

	private List<String> ids(Connection connection) throws SQLException {
		return Sql.rows(connection, "select id from invoice where name = '" + this.name + "' order by id");
	}

	private FunctionCounter counter(String meter, String... tags) {
		return this.application.getBean(MeterRegistry.class)
			.get("dqlite.failover." + meter)
			.tags(tags)
			.functionCounter();
	}

	private TransactionTemplate transactions() {
		return new TransactionTemplate(this.application.getBean(PlatformTransactionManager.class));
	}

	private EntityManager entities() {
		return SharedEntityManagerCreator
			.createSharedEntityManager(this.application.getBean(EntityManagerFactory.class));
	}

	private JdbcClient jdbc() {
		return this.application.getBean(JdbcClient.class);
	}

	/**
	 * When the leader dies.
	 */
	enum Moment {

		/** Between two statements. */
		MIDDLE,

		/** After the last statement. */
		BEFORE_COMMIT,

		/** When the commit is applied, but not answered. */
		AFTER_COMMIT

	}

}
