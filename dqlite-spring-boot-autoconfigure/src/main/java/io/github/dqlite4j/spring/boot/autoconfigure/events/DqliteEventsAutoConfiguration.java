package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.r2dbc.internal.JdbcAccess;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.spring.internal.eventlog.OpenTransactions;
import io.github.dqlite4j.spring.internal.eventlog.ReactiveEventLog;
import io.github.dqlite4j.spring.internal.events.EventCodec;
import io.github.dqlite4j.spring.internal.events.EventCounts;
import io.github.dqlite4j.spring.internal.events.EventDispatcher;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.r2dbc.spi.ConnectionFactory;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.util.ClassUtils;

/**
 * Auto-configuration of events for all instances. The beans do nothing until an event is
 * declared or something else subscribes to the log.
 */
@AutoConfiguration(after = { DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class },
		afterName = "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration")
@ConditionalOnBean(DqliteConnectionDetails.class)
public final class DqliteEventsAutoConfiguration {

	private static final String LOG = "dqliteEventLog";

	@Bean(LOG)
	EventLog dqliteEventLog(ObjectProvider<DataSource> dataSource) {
		return new EventLog(dataSource::getIfUnique);
	}

	/**
	 * Opens the log as soon as something asks for the database. So no bean reads data
	 * before the log has a position, and no node starts if a test replaces the data
	 * source.
	 */
	@Bean
	static BeanFactoryPostProcessor dqliteEventLogOpener() {
		return (beans) -> beans.addBeanPostProcessor(new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String name) {
				if (bean instanceof DqliteConnectionDetails details && isPrimary(beans, name)) {
					beans.getBean(EventDispatcher.class);
					beans.registerDependentBean(name, LOG);
					beans.getBean(LOG, EventLog.class).open(details::getConnectionOptions);
				}
				return bean;
			}

		});
	}

	@Bean
	static BeanPostProcessor dqliteEventTransactionListeners(ObjectProvider<EventLog> log) {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessBeforeInitialization(Object bean, String name) {
				if (bean instanceof PlatformTransactionManager
						&& bean instanceof ConfigurableTransactionManager manager) {
					// the application may have set an immutable list
					List<TransactionExecutionListener> listeners = new ArrayList<>(
							manager.getTransactionExecutionListeners());
					listeners.add(new OpenTransactions(log.getObject()));
					manager.setTransactionExecutionListeners(listeners);
				}
				return bean;
			}

		};
	}

	private static boolean isPrimary(ConfigurableListableBeanFactory beans, String name) {
		return Stream.of(beans.getBeanNamesForType(DqliteConnectionDetails.class, true, false))
			.filter(beans::containsBeanDefinition)
			.min(Comparator.comparing((String each) -> !beans.getBeanDefinition(each).isPrimary())
				.thenComparing((each) -> beans.getBeanDefinition(each) instanceof AbstractBeanDefinition definition
						&& !definition.isDefaultCandidate()))
			.filter(name::equals)
			.isPresent();
	}

	@Bean
	EventTypes dqliteEventTypes(ApplicationContext context) {
		return new EventTypes(context);
	}

	@Bean
	EventCodec dqliteEventCodec(EventTypes types, ApplicationContext context) {
		if (!types.isEmpty()
				&& !ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", context.getClassLoader())) {
			throw new DqliteConfigurationException(
					"The application declares a @ClusterWide record, but Jackson 3 is not on the class path.",
					"Add the dependency org.springframework.boot:spring-boot-starter-jackson.");
		}
		return new EventCodec(types);
	}

	@Bean
	EventCounts dqliteEventCounts() {
		return new EventCounts();
	}

	@Bean
	EventDispatcher dqliteEventDispatcher(ApplicationContext context, EventLog log, EventTypes types, EventCodec codec,
			EventCounts counts) {
		EventDispatcher dispatcher = new EventDispatcher(context, codec, counts, ClusterEventsMissed::new);
		if (!types.isEmpty()) {
			dispatcher.subscribeTo(log);
		}
		return dispatcher;
	}

	@Bean
	LocalPublicationGuard dqliteLocalPublicationGuard(EventTypes types) {
		return new LocalPublicationGuard(types);
	}

	@Bean
	@ConditionalOnBean(DataSource.class)
	@ConditionalOnMissingBean
	ClusterEvents dqliteClusterEvents(EventLog log, EventCodec codec) {
		return (event) -> log.append(codec.typeOf(event), codec.encode(event));
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ JdbcAccess.class, DatabaseClient.class })
	@ConditionalOnSingleCandidate(ConnectionFactory.class)
	static class ReactiveConfiguration {

		@Bean
		ReactiveEventLog dqliteReactiveEventLog(EventLog log, ConnectionFactory connections) {
			return new ReactiveEventLog(log, connections);
		}

		@Bean
		@ConditionalOnMissingBean
		ReactiveClusterEvents dqliteReactiveClusterEvents(ReactiveEventLog log, EventCodec codec) {
			return (event) -> Mono.defer(() -> log.append(codec.typeOf(event), codec.encode(event)));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean
		MeterBinder dqliteEventMetrics(EventTypes types, EventCounts counts) {
			return (registry) -> {
				if (!types.isEmpty()) {
					counter("published", counts.published, "Committed events of this instance").register(registry);
					counter("delivered", counts.delivered, "Events that were handed to the listeners")
						.register(registry);
					counter("failed", counts.failed, "Failed calls of listeners, and unreadable events")
						.register(registry);
					counter("missed", counts.missed, "Times that events may have been missed").register(registry);
				}
			};
		}

		private static FunctionCounter.Builder<LongAdder> counter(String name, LongAdder count, String description) {
			return FunctionCounter.builder("dqlite.events." + name, count, LongAdder::sum).description(description);
		}

	}

}
