package io.github.dqlite4j.libraries.events;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.github.dqlite4j.libraries.LibraryTest;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.modulith.events.EventPublication.Status;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.modulith.events.core.EventPublicationRepository;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Modulith with JPA: an event whose listener has failed is not lost.
 */
@LibraryTest({ "libraries=org.springframework.modulith,hibernate,jackson", "spring.jpa.hibernate.ddl-auto=create",
		"spring.autoconfigure.exclude=org.springframework.modulith.events.jdbc.JdbcEventPublicationAutoConfiguration" })
class ModulithJpaTests {

	private static final List<String> attempts = new CopyOnWriteArrayList<>();

	@Autowired
	private ApplicationEventPublisher events;

	@Autowired
	private IncompleteEventPublications incomplete;

	@Autowired
	private EventPublicationRepository publications;

	@Autowired
	private TransactionTemplate transactions;

	@Test
	void failedEventIsDeliveredAgain() {
		this.transactions.executeWithoutResult((status) -> this.events.publishEvent(new Ordered("pen")));
		awaitStored(Status.FAILED);
		assertThat(attempts).containsExactly("pen");
		this.incomplete.resubmitIncompletePublications((publication) -> true);
		awaitStored(Status.COMPLETED);
		assertThat(attempts).containsExactly("pen", "pen");
	}

	private void awaitStored(Status status) {
		Awaiting.until("the publication is " + status, () -> this.publications.countByStatus(status) == 1);
	}

	record Ordered(String article) {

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
			attempts.add(order.article());
			if (attempts.size() == 1) {
				throw new IllegalStateException("The first delivery fails");
			}
		}

	}

}
