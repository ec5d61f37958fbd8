package io.github.dqlite4j.libraries.events;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.libraries.LibraryTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Modulith with JPA: an event whose listener has failed is not lost.
 */
@LibraryTest({ "libraries=org.springframework.modulith,hibernate,jackson", "spring.jpa.hibernate.ddl-auto=create" })
class ModulithJpaTests {

	private static final BlockingQueue<String> attempts = new LinkedBlockingQueue<>();

	private static final AtomicBoolean fails = new AtomicBoolean(true);

	@Autowired
	private ApplicationEventPublisher events;

	@Autowired
	private IncompleteEventPublications incomplete;

	@Autowired
	private TransactionTemplate transactions;

	@Test
	void failedEventIsDeliveredAgain() throws InterruptedException {
		this.transactions.executeWithoutResult((status) -> this.events.publishEvent(new Ordered("pen")));
		assertThat(attempts.poll(30, TimeUnit.SECONDS)).isEqualTo("pen");
		fails.set(false);
		this.incomplete.resubmitIncompletePublications((publication) -> true);
		assertThat(attempts.poll(30, TimeUnit.SECONDS)).isEqualTo("pen");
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
			if (fails.get()) {
				throw new IllegalStateException("The first delivery fails");
			}
		}

	}

}
