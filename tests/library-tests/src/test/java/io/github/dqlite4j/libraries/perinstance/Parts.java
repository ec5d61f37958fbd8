package io.github.dqlite4j.libraries.perinstance;

import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterWide;
import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.servlet.http.HttpServletRequest;
import org.mockito.AdditionalAnswers;

import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.session.ReactiveMapSessionRepository;
import org.springframework.session.ReactiveSessionRepository;
import org.springframework.session.config.annotation.web.server.EnableSpringWebSession;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.WebSession;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

import static org.mockito.Mockito.mock;

/**
 * Caches, sessions and brokers of applications.
 */
final class Parts {

	private Parts() {
	}

	@EnableCaching
	static class Caching {

	}

	static class OwnCaches {

		@Bean
		CacheManager composite() {
			return new CompositeCacheManager(new NoOpCacheManager(), new CaffeineCacheManager());
		}

		@Bean
		CacheManager transactional() {
			return new TransactionAwareCacheManagerProxy(new ConcurrentMapCacheManager());
		}

		@Bean
		CacheManager listed() {
			SimpleCacheManager manager = new SimpleCacheManager();
			manager.setCaches(List.of(new ConcurrentMapCache("prices")));
			return manager;
		}

		@Bean
		@Lazy
		CacheManager late() {
			return new CaffeineCacheManager();
		}

		@Bean
		CacheManager remote() {
			return mock(CacheManager.class);
		}

		@Bean
		CacheManager none() {
			return new NoOpCacheManager();
		}

	}

	@Entity(name = "Price")
	@Cacheable
	static class Price {

		@Id
		long id;

	}

	@RestController
	static class ServletPages {

		@GetMapping("/{stateful}")
		String page(@PathVariable boolean stateful, HttpServletRequest request) {
			return String.valueOf(request.getSession(stateful) != null);
		}

	}

	@RestController
	static class ReactivePages {

		@GetMapping("/{stateful}")
		String page(@PathVariable boolean stateful, WebSession session) {
			if (stateful) {
				session.start();
			}
			return String.valueOf(session.isStarted());
		}

	}

	@EnableSpringWebSession
	static class SharedReactiveSessions {

		@Bean
		static ReactiveSessionRepository<?> sessions() {
			return mock(ReactiveSessionRepository.class,
					AdditionalAnswers.delegatesTo(new ReactiveMapSessionRepository(new ConcurrentHashMap<>())));
		}

	}

	@EnableWebSocketMessageBroker
	static class Broker implements WebSocketMessageBrokerConfigurer {

		@Override
		public void registerStompEndpoints(StompEndpointRegistry endpoints) {
			endpoints.addEndpoint("/stomp");
		}

	}

	@ClusterWide
	record Said(String text) {
	}

	record Chat(SimpMessagingTemplate broker) {

		@EventListener
		void send(Said said) {
			this.broker.convertAndSend("/topic/chat", said.text());
		}

	}

	static class BrokerRelay extends Broker {

		@Override
		public void configureMessageBroker(MessageBrokerRegistry brokers) {
			brokers.enableStompBrokerRelay("/topic").setTcpClient(mock()).setAutoStartup(false);
		}

	}

}
