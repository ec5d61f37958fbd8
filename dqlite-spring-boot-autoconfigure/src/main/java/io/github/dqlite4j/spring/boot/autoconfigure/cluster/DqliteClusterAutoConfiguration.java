package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.internal.cluster.ClusterMetrics;
import io.github.dqlite4j.spring.internal.cluster.ClusterMonitor;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.spring.internal.cluster.FailoverMetrics;
import io.github.dqlite4j.spring.internal.cluster.NodeMetrics;
import io.github.dqlite4j.spring.internal.cluster.WriteMetrics;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.spring.internal.pool.spare.SparePools;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of the {@link ClusterObserver}, the
 * {@link ClusterEvent cluster events}, {@link LeaderOnly} and the eviction of connections
 * to a former leader.
 */
@AutoConfiguration(after = DqliteDataSourceAutoConfiguration.class)
public final class DqliteClusterAutoConfiguration {

	/**
	 * For all pools with dqlite connections, including those that an application defines.
	 */
	@Bean
	static FormerLeaderEviction dqliteFormerLeaderEviction(ObjectProvider<DqliteConnectionDetails> connectionDetails,
			ObjectProvider<SparePools> spares) {
		return new FormerLeaderEviction(connectionDetails, spares.getIfAvailable());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBean(DqliteConnectionDetails.class)
	static class ObserverConfiguration {

		@Bean
		@Lazy
		ClusterObserver dqliteClusterObserver(DqliteConnectionDetails connectionDetails, DqliteProperties properties) {
			return new ClusterObserver(connectionDetails.getConnectionOptions(),
					properties.getNode().getNetworkLatency());
		}

		/**
		 * The cluster is watched only if something uses it, so that no node starts when a
		 * test replaces the data source.
		 */
		@Bean
		ClusterMonitor dqliteClusterMonitor(ObjectProvider<ClusterObserver> observer,
				ApplicationEventPublisher publisher, ConfigurableListableBeanFactory beans,
				DqliteProperties properties) {
			return new ClusterMonitor(observer, new ClusterEventPublisher(publisher), () -> isUsed(beans),
					properties.getMonitorInterval());
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor dqliteLeaderOnlyAdvisor(ConfigurableListableBeanFactory beans) {
			LeaderOnlyInterceptor interceptor = new LeaderOnlyInterceptor(beans, () -> isUsed(beans));
			DefaultPointcutAdvisor advisor = new DefaultPointcutAdvisor(interceptor, interceptor);
			// before a transaction begins
			advisor.setOrder(0);
			return advisor;
		}

	}

	private static boolean isUsed(ConfigurableListableBeanFactory beans) {
		for (String name : beans.getBeanNamesForType(DqliteConnectionDetails.class, true, false)) {
			if (beans.containsSingleton(name)) {
				return true;
			}
		}
		return false;
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	@ConditionalOnBean(DqliteConnectionDetails.class)
	static class MetricsConfiguration {

		@Bean
		MeterBinder dqliteClusterMetrics(ClusterMonitor monitor) {
			return new ClusterMetrics(monitor);
		}

		@Bean
		MeterBinder dqliteWriteMetrics(ClusterMonitor monitor) {
			return new WriteMetrics(monitor);
		}

		@Bean
		MeterBinder dqliteFailoverMetrics() {
			return new FailoverMetrics();
		}

		/**
		 * The node is resolved when the meters are bound, and only if it is running.
		 */
		@Bean
		@ConditionalOnBean(LocalNode.class)
		MeterBinder dqliteNodeMetrics(ObjectProvider<LocalNode> node, ClusterMonitor monitor,
				ConfigurableListableBeanFactory beans) {
			return (registry) -> {
				if (isUsed(beans)) {
					new NodeMetrics(node.getObject(), monitor).bindTo(registry);
				}
			};
		}

	}

}
