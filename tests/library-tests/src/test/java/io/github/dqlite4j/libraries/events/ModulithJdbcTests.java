package io.github.dqlite4j.libraries.events;

import io.github.dqlite4j.libraries.LibraryTest;
import io.github.dqlite4j.libraries.events.ModulithJpaTests.Ordered;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.modulith.events.CompletedEventPublications;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Modulith with JDBC, in the table that it creates itself.
 */
@LibraryTest({ "libraries=org.springframework.modulith,jackson",
		"spring.autoconfigure.exclude=org.springframework.modulith.events.jpa.JpaEventPublicationAutoConfiguration,"
				+ "org.springframework.modulith.events.jpa.archiving.ArchivingAutoConfiguration",
		"spring.modulith.events.jdbc.schema-initialization.enabled=true" })
@Tag("slow")
class ModulithJdbcTests {

	private static volatile boolean fails;

	@Autowired
	private JdbcTemplate jdbc;

	@Test
	void failedEventIsDeliveredAgain(@Autowired ApplicationEventPublisher events,
			@Autowired TransactionTemplate transactions, @Autowired IncompleteEventPublications incomplete,
			@Autowired CompletedEventPublications completed) {
		fails = true;
		transactions.executeWithoutResult((status) -> events.publishEvent(new Ordered("pen")));
		awaitStored("FAILED");
		fails = false;
		incomplete.resubmitIncompletePublications((publication) -> true);
		awaitStored("COMPLETED");
		assertThat(completed.findAll()).singleElement()
			.satisfies((publication) -> assertThat(publication.getEvent()).isEqualTo(new Ordered("pen")));
	}

	private void awaitStored(String status) {
		Awaiting.until("the publication is " + status,
				() -> this.jdbc.queryForList("select status from event_publication", String.class).contains(status));
	}

	@Configuration(proxyBeanMethods = false)
	static class Shipping {

		@Bean
		Listener listener() {
			return new Listener();
		}

	}

	static class Listener {

		@ApplicationModuleListener
		void on(Ordered order) {
			if (fails) {
				throw new IllegalStateException("The first delivery of " + order + " fails");
			}
		}

	}

}
