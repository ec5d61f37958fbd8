package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.internal.backup.ArchiveHealthIndicator;
import io.github.dqlite4j.spring.internal.backup.ArchiveMetrics;
import io.github.dqlite4j.spring.internal.node.ArchivingNode;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Auto-configuration of the health and the meters of the embedded node's archive.
 */
@AutoConfiguration(after = DqliteDataSourceAutoConfiguration.class)
@ConditionalOnBean(ArchivingNode.class)
@ConditionalOnProperty(DqliteProperties.PREFIX + ".node.archive")
public final class DqliteArchiveAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean
		MeterBinder dqliteArchiveMetrics(ArchivingNode node) {
			return new ArchiveMetrics(node);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ HealthContributor.class, ConditionalOnEnabledHealthIndicator.class })
	@ConditionalOnEnabledHealthIndicator("dqlite-archive")
	static class HealthConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = { "dqliteArchiveHealthIndicator", "dqliteArchiveHealthContributor" })
		HealthContributor dqliteArchiveHealthContributor(ArchivingNode node, DqliteProperties properties) {
			return new ArchiveHealthIndicator(node, properties.getNode().getArchiveInterval(),
					properties.getNode().isArchiveReadOnly());
		}

	}

}
