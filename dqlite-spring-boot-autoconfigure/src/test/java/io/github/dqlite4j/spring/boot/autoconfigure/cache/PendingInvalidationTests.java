package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Evictions that return before their invalidation is committed. */
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class PendingInvalidationTests {

	private final String url = Instance.newDatabase();

	private static Instance start(String url, String... properties) {
		return new Instance(url, List.of(Prices.class), properties);
	}

	private String node() {
		return URI.create(this.url.substring("jdbc:".length())).getAuthority();
	}

	private <L extends Relay.Link> Relay<L> relay(Supplier<L> links) throws IOException {
		return Relay.to(node(), links);
	}

	private Instance startBehind(Relay<?> relay, String property) {
		return start(this.url.replace(node(), relay.address()) + "?allowedNodes=", property);
	}

	private static void awaitHit(Instance instance) {
		Awaiting.until("the price is cached", () -> {
			instance.price(1);
			return instance.cache().get(1) != null;
		});
	}

	@Test
	void readAfterAnInterruptedEvictionIsFresh() throws SQLException {
		try (Instance a = start(this.url);
				Instance b = start(this.url);
				Connection unrelated = DriverManager.getConnection(this.url)) {
			for (int price = 1; price <= 3; price++) {
				awaitHit(b);
				a.prices().write(1);
				Sql.execute(unrelated, "begin immediate");
				assertThat(Instance.elsewhere(() -> {
					Thread.currentThread().interrupt();
					a.prices().forget(1);
					return Thread.interrupted();
				})).isTrue();
				assertThat(b.price(1)).isEqualTo(price);
				Sql.execute(unrelated, "rollback");
			}
		}
	}

	/** The write that an eviction is meant for may commit after it. */
	@Test
	void evictingInstanceBypassesItsOwnCacheToo() {
		try (Instance a = start(this.url)) {
			Instance.withBrokenLog(this.url, () -> {
				a.prices().forget(1);
				a.price(1);
				a.prices().write(1);
				assertThat(a.price(1)).isOne();
			});
			awaitHit(a);
			assertThat(a.price(1)).isOne();
		}
	}

	/** Spring reports a rollback if the failure is no {@code TransactionException}. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void readAfterACommitWithAnUnknownOutcomeIsFresh(boolean translated) {
		DriverManagerDataSource other = new DriverManagerDataSource(this.url);
		RuntimeException failure = translated ? new DataAccessResourceFailureException("no answer")
				: new TransactionSystemException("no answer");
		@SuppressWarnings("serial")
		TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(other) {
			@Override
			protected void doCommit(DefaultTransactionStatus status) {
				super.doCommit(status);
				throw failure;
			}
		});
		try (Instance a = start(this.url); Instance b = start(this.url)) {
			Instance.withBrokenLog(this.url, () -> {
				awaitHit(b);
				a.prices().write(1);
				assertThatException()
					.isThrownBy(() -> transaction.executeWithoutResult((status) -> a.prices().forget(1)))
					.isSameAs(failure);
				assertThat(b.price(1)).isOne();
			});
		}
	}

	@Test
	void markWhoseConnectionIsCutIsSetAgain() throws IOException, SQLException {
		Queue<InputStream> marks = new ConcurrentLinkedQueue<>();
		try (Relay<MarkFinder> relay = relay(() -> new MarkFinder(marks));
				Instance a = startBehind(relay, "spring.datasource.dqlite.busy-timeout=10m");
				Instance b = start(this.url);
				Connection unrelated = DriverManager.getConnection(this.url)) {
			awaitHit(b);
			a.prices().write(1);
			Sql.execute(unrelated, "begin immediate");
			CompletableFuture.runAsync(() -> a.prices().forget(1)).join();
			marks.remove().close();
			Awaiting.until("the mark is set again", () -> !marks.isEmpty());
			Awaiting.until("the other instance bypasses its cache", () -> b.cache().get(1) == null);
			Sql.execute(unrelated, "rollback");
			awaitHit(b);
			assertThat(b.price(1)).isOne();
		}
	}

	@Test
	void markThatIsLostForGoodLeavesNoOldValue() throws IOException, SQLException {
		AtomicBoolean refusing = new AtomicBoolean();
		Queue<InputStream> marks = new ConcurrentLinkedQueue<>();
		try (Relay<Relay.Link> relay = relay(() -> refusing.get() ? new Gate(true) : new MarkFinder(marks));
				Instance a = startBehind(relay, "spring.datasource.dqlite.busy-timeout=10m");
				Instance b = start(this.url);
				Connection unrelated = DriverManager.getConnection(this.url)) {
			awaitHit(b);
			a.prices().write(1);
			Sql.execute(unrelated, "begin immediate");
			CompletableFuture.runAsync(() -> a.prices().forget(1)).join();
			refusing.set(true);
			marks.remove().close();
			Awaiting.until("the mark is gone", () -> b.bean(EventLog.class).catchUp().join());
			assertThat(b.price(1)).isOne();
			refusing.set(false);
		}
	}

	@Test
	void markThatEndsInOrderKeepsOtherValues() throws SQLException {
		try (Instance a = start(this.url, "spring.application.name=shop, process 1");
				Instance b = start(this.url);
				Connection unrelated = DriverManager.getConnection(this.url)) {
			awaitHit(b);
			Sql.execute(unrelated, "begin immediate");
			CompletableFuture.runAsync(() -> a.prices().forget(2)).join();
			assertThat(b.cache().get(1)).isNull();
			Sql.execute(unrelated, "rollback");
			Awaiting.until("the mark is gone", () -> b.bean(EventLog.class).catchUp().join());
			assertThat(b.cache().get(1)).isNotNull();
		}
	}

	@Test
	void evictionThatNobodyHearsOfFailsAndIsRepeated() throws IOException {
		AtomicBoolean refusing = new AtomicBoolean();
		try (Relay<Gate> relay = relay(() -> new Gate(refusing.get()));
				Instance a = startBehind(relay, "spring.datasource.dqlite.leader-timeout=5s");
				Instance b = start(this.url)) {
			// opens the connection for invalidations
			a.prices().forget(1);
			awaitHit(b);
			a.prices().write(1);
			Instance.withBrokenLog(this.url, () -> {
				refusing.set(true);
				relay.cut((link) -> true);
				assertThatIllegalStateException().isThrownBy(() -> a.prices().forget(1))
					.withMessageContaining("The other instances were not told of a change to a cache");
				refusing.set(false);
			});
			Awaiting.until("the other instance is told", () -> b.price(1) == 1);
		}
	}

	@Test
	void readerOnlyGetsHitsIfTheyMayBeStale(@TempDir Path directory, CapturedOutput output) throws Exception {
		ClusterSecret secret = ClusterSecret.generate();
		NodeProcess.Program program = NodeProcess.Program.NODE
			.wrappedBy(List.of("env", "DQLITE_SECRET=" + secret.text()));
		try (NodeProcess node = NodeProcess.launch(program, directory.resolve("node"), List.of()).awaitReady()) {
			String closed = "jdbc:dqlite://" + node.address() + "/app";
			Instance.createPrices(new JdbcTemplate(new DriverManagerDataSource(closed, "", secret.text())));
			ClientTls tls = new ClientTls(secret.forClient(null));
			ReaderId ann = ReaderId.random("ann");
			new ClusterAdministration(NodeAddress.parseList(node.address()), Awaiting.DEADLINE, tls)
				.readersAfter(ReaderTable.add(ann));
			String token = "spring.datasource.dqlite.secret=" + tls.tokenOf(ann);
			try (Instance a = start(closed, "spring.datasource.dqlite.secret=" + secret.text());
					Instance reader = start(closed, token);
					Instance trusting = start(closed, token, Instance.TRUSTING);
					Connection unrelated = DriverManager.getConnection(closed, "", secret.text())) {
				awaitHit(trusting);
				reader.price(1);
				a.prices().write(1);
				Sql.execute(unrelated, "begin immediate");
				CompletableFuture.runAsync(() -> a.prices().forget(1)).join();
				assertThat(reader.price(1)).isOne();
				assertThat(output).contains("Cache hits that must be fresh go to the database");
				int logged = output.length();
				trusting.prices().forget(1);
				assertThat(output.getAll().substring(logged)).doesNotContain("were not told");
				assertThat(trusting.price(1)).isOne();
			}
		}
	}

	/** Collects the connections that introduce themselves as a mark. */
	private record MarkFinder(Queue<InputStream> marks) implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			byte[] buffer = new byte[8192];
			for (int length = client.read(buffer); length >= 0; length = client.read(buffer)) {
				if (new String(buffer, 0, length, StandardCharsets.ISO_8859_1).contains("pending cache invalidation")) {
					this.marks.add(client);
				}
				node.write(buffer, 0, length);
			}
		}

	}

	private record Gate(boolean refuses) implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			if (this.refuses) {
				throw new IOException("refused");
			}
			client.transferTo(node);
		}

	}

}
