package io.github.dqlite4j.reactive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.r2dbc.spi.R2dbcException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;

import static io.github.dqlite4j.reactive.ApplicationTests.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that transactions are applied once if the leader's process is killed among them.
 */
@Tag("slow")
class KilledLeaderTests {

	private static final int TRANSACTIONS = 200;

	private final List<NodeProcess> nodes = new ArrayList<>();

	private final AtomicInteger repetitions = new AtomicInteger();

	private final Set<Integer> inDoubt = ConcurrentHashMap.newKeySet();

	@TempDir
	private Path directory;

	@AfterEach
	void stopNodes() {
		this.nodes.forEach(NodeProcess::kill);
		this.nodes.forEach(NodeProcess::close);
	}

	@Test
	void nothingIsLostOrDoubled() throws Exception {
		String hosts = startCluster();
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(ShopApplication.class)
			.web(WebApplicationType.NONE)
			.run("--spring.r2dbc.url=r2dbc:dqlite://" + hosts + "/shop?leaderTimeout=4m")) {
			DatabaseClient client = context.getBean(DatabaseClient.class);
			TransactionalOperator transactions = context.getBean(TransactionalOperator.class);
			await(client.sql("create table entry (number integer)").then());
			AtomicBoolean killed = new AtomicBoolean();
			await(Flux.range(0, TRANSACTIONS).flatMap((number) -> {
				Mono<Void> insert = client.sql("insert into entry values (:number)").bind("number", number).then();
				Mono<Void> kill = Mono.<Void>fromCallable(() -> {
					if (number >= TRANSACTIONS / 2 && !killed.getAndSet(true)) {
						killLeader();
					}
					return null;
				}).subscribeOn(Schedulers.boundedElastic());
				return repeated(number, transactions.transactional(insert.then(kill).then(insert)));
			}, TRANSACTIONS));
			Map<Integer, Long> entries = await(client.sql("select number, count(*) from entry group by number")
				.map((row) -> Map.entry(row.get(0, Integer.class), row.get(1, Long.class)))
				.all()
				.collectMap(Map.Entry::getKey, Map.Entry::getValue));
			assertThat(this.repetitions).hasPositiveValue();
			assertThat(entries.values()).containsOnly(2L);
			assertThat(IntStream.range(0, TRANSACTIONS))
				.allMatch((number) -> entries.containsKey(number) || this.inDoubt.contains(number));
		}
	}

	private Mono<Void> repeated(int number, Mono<Void> transaction) {
		return transaction
			.retryWhen(Retry.indefinitely()
				.filter(TransientDataAccessException.class::isInstance)
				.doBeforeRetry((signal) -> this.repetitions.incrementAndGet()))
			.onErrorComplete((ex) -> ex instanceof DataAccessException && ex.getCause() instanceof R2dbcException cause
					&& "08007".equals(cause.getSqlState()) && this.inDoubt.add(number));
	}

	private String startCluster() throws IOException {
		String first = FreePort.address();
		this.nodes.add(NodeProcess.launch(this.directory.resolve("a"), "--address", first).awaitReady());
		for (String name : List.of("b", "c")) {
			this.nodes.add(
					NodeProcess.launch(this.directory.resolve(name), "--address", FreePort.address(), "--join", first));
		}
		this.nodes.forEach(NodeProcess::awaitReady);
		Awaiting.until("all nodes vote",
				() -> administration().members().stream().filter((node) -> node.role() == NodeRole.VOTER).count() == 3);
		return this.nodes.stream().map(NodeProcess::address).collect(Collectors.joining(","));
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(this.nodes.stream().map((node) -> NodeAddress.parse(node.address())).toList(),
				Awaiting.DEADLINE);
	}

	private void killLeader() throws IOException {
		String leader = administration().leader().toString();
		this.nodes.stream().filter((node) -> node.address().equals(leader)).findAny().orElseThrow().kill();
	}

}
