package io.github.dqlite4j.spring.boot.autoconfigure.roundtrip;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.FreePort;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how many round trips the common calls of Spring Data JPA keep other writers
 * waiting. One is the least for a write, because COMMIT is never sent ahead.
 */
@Tag("slow")
@Tag("boot-4.0")
class RepositoryRoundTripTests {

	private static final int RUNS = 6;

	private static DqliteNode node;

	private static WriteLockProxy proxy;

	private static ConfigurableApplicationContext context;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		node = DqliteNode.builder(directory).address(FreePort.address()).start();
		proxy = new WriteLockProxy(node.address());
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties("spring.datasource.url=" + proxy.url(), "spring.flyway.enabled=false",
					"spring.jpa.hibernate.ddl-auto=create")
			.run();
	}

	@AfterAll
	static void stop() throws Exception {
		context.close();
		proxy.close();
		node.close();
	}

	static Stream<Arguments> calls() {
		Tickets tickets = context.getBean(Tickets.class);
		Parcels parcels = context.getBean(Parcels.class);
		return Stream.of(call("findById", 0, (saved) -> tickets.findById(saved.id).orElseThrow()),
				call("findAll of a page", 0, (saved) -> tickets.findAll(PageRequest.ofSize(1))),
				call("save with a sequence", 1, (saved) -> parcels.save(new Parcel())),
				call("save with an identity", 1, (saved) -> tickets.save(new Ticket())),
				call("save of a change", 1, (saved) -> tickets.save(saved.closed())),
				call("saveAll of 10 with a sequence", 1, (saved) -> parcels.saveAll(create(10, Parcel::new))),
				call("saveAll of 50 with a sequence", 1, (saved) -> parcels.saveAll(create(50, Parcel::new))),
				call("saveAll of 10 with an identity", 10, (saved) -> tickets.saveAll(create(10, Ticket::new))),
				call("deleteById", 1, (saved) -> tickets.deleteById(saved.id)),
				call("@Modifying", 1, (saved) -> tickets.close(saved.id)),
				call("@Modifying with the time", 1, (saved) -> tickets.touch(saved.id)),
				call("insert with RETURNING", 1, (saved) -> tickets.open()));
	}

	private static Arguments call(String name, int roundTrips, Consumer<Ticket> call) {
		return Arguments.argumentSet(name, roundTrips, call);
	}

	private static <T> List<T> create(int count, Supplier<T> entity) {
		return Stream.generate(entity).limit(count).toList();
	}

	/**
	 * The first runs also read the schema and prepare statements, so the best of the
	 * later ones counts.
	 */
	@ParameterizedTest
	@MethodSource("calls")
	void holdsTheWriteLockForFewRoundTrips(int expected, Consumer<Ticket> call) {
		List<Integer> counts = new ArrayList<>();
		for (int i = 0; i < RUNS; i++) {
			Ticket saved = context.getBean(Tickets.class).save(new Ticket());
			counts.add(proxy.roundTripsUnderLock(() -> call.accept(saved)));
		}
		assertThat(Collections.min(counts.subList(2, RUNS))).as("of %s", counts).isEqualTo(expected);
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	@EnableJpaRepositories(considerNestedRepositories = true)
	static class Application {

	}

	@Entity(name = "Ticket")
	static class Ticket {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		long id;

		@Version
		int version;

		String state = "open";

		@Nullable Instant touched;

		Ticket closed() {
			this.state = "closed";
			return this;
		}

	}

	@Entity(name = "Parcel")
	static class Parcel {

		@Id
		@GeneratedValue
		long id;

		String state = "sent";

	}

	interface Tickets extends JpaRepository<Ticket, Long> {

		@Transactional
		@Modifying
		@Query("update Ticket set state = 'closed' where id = ?1")
		void close(long id);

		@Transactional
		@Modifying
		@Query(value = "update ticket set touched = now() where id = ?1", nativeQuery = true)
		void touch(long id);

		@Transactional
		@Query(value = "insert into ticket (version, state) values (0, 'open') returning id", nativeQuery = true)
		long open();

	}

	interface Parcels extends JpaRepository<Parcel, Long> {

	}

}
