package io.github.dqlite4j.spring.boot.autoconfigure.health;

import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.internal.cluster.ClusterMonitor;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.spring.internal.health.DqliteHealthIndicator;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.spring.internal.node.NodeStatus;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.web.AdditionalPathsMapper;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of the health check of the dqlite
 * cluster.
 */
@AutoConfiguration(after = DqliteClusterAutoConfiguration.class)
@ConditionalOnClass({ HealthContributor.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnBean(ClusterObserver.class)
@ConditionalOnEnabledHealthIndicator("dqlite")
public final class DqliteHealthContributorAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = { "dqliteHealthIndicator", "dqliteHealthContributor" })
	HealthContributor dqliteHealthContributor(ObjectProvider<ClusterObserver> observer, ObjectProvider<NodeStatus> node,
			ObjectProvider<LocalNode> local, ObjectProvider<ClusterMonitor> monitor) {
		return new DqliteHealthIndicator(observer, node, local, monitor);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(AdditionalPathsMapper.class)
	static class OverallStatusConfiguration {

		@Bean
		OverallStatusPostProcessor dqliteOverallStatusPostProcessor(BeanFactory beans) {
			return new OverallStatusPostProcessor(beans);
		}

	}

}
