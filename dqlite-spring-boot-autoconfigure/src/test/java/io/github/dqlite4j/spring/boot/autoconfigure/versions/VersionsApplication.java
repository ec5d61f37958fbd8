package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/**
 * An application whose data has versions.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class VersionsApplication {

	final List<String> events = new CopyOnWriteArrayList<>();

	@Bean
	PriceList priceList(ArticleRepository articles) {
		return new PriceList(articles);
	}

	@Bean
	Editor editor() {
		return new Editor();
	}

	@EventListener
	void committed(VersionCommittedEvent event) {
		this.events.add(event.branch() + ": " + event.commit().message());
	}

	@EventListener
	void merged(BranchMergedEvent event) {
		this.events.add("merged " + event.branch());
	}

}
