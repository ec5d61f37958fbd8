package io.github.dqlite4j.spring.boot.autoconfigure.instances.internal;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.LeaderOnly;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.InstanceSettings;
import io.github.dqlite4j.spring.internal.cache.CacheBeanPostProcessor;
import io.github.dqlite4j.spring.internal.cluster.ClusterMonitor;
import io.github.dqlite4j.spring.internal.instances.CacheDetector;
import io.github.dqlite4j.spring.internal.instances.Detector;
import io.github.dqlite4j.spring.internal.instances.HibernateCacheDetector;
import io.github.dqlite4j.spring.internal.instances.PerInstanceCheck;
import io.github.dqlite4j.spring.internal.instances.ScheduledTaskDetector;
import io.github.dqlite4j.spring.internal.instances.ServletSessionDetector;
import io.github.dqlite4j.spring.internal.instances.StompBrokerDetector;
import io.github.dqlite4j.spring.internal.instances.WebFluxSessionDetector;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration of the {@link PerInstanceCheck} and the {@link JobRefusal}.
 */
@AutoConfiguration(after = DqliteClusterAutoConfiguration.class)
@ConditionalOnBean(ClusterMonitor.class)
public final class DqliteInstancesAutoConfiguration {

	@Bean
	static JobRefusal dqliteJobRefusal() {
		return new JobRefusal();
	}

	@Bean
	PerInstanceCheck dqlitePerInstanceCheck(ConfigurableListableBeanFactory beans, Environment environment,
			ObjectProvider<CacheBeanPostProcessor> caches, ObjectProvider<Detector> optional) {
		InstanceSettings instances = InstanceSettings.of(environment, beans);
		List<Detector> detectors = new ArrayList<>(
				List.of(new ScheduledTaskDetector(instances.hasNode(), LeaderOnly.class), new StompBrokerDetector()));
		if (caches.stream().noneMatch((processor) -> processor.settings().enabled())) {
			detectors.add(new CacheDetector());
		}
		optional.forEach(detectors::add);
		return new PerInstanceCheck(beans, detectors, instances.perInstance(), instances.hasNode());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(
			name = { "org.hibernate.SessionFactory", "org.springframework.orm.jpa.EntityManagerFactoryInfo" })
	static class HibernateConfiguration {

		@Bean
		HibernateCacheDetector dqliteHibernateCacheDetector() {
			return new HibernateCacheDetector();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "jakarta.servlet.http.HttpSessionListener")
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	static class ServletConfiguration {

		@Bean
		ServletSessionDetector dqliteServletSessionDetector() {
			return new ServletSessionDetector();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	static class WebFluxConfiguration {

		@Bean
		WebFluxSessionDetector dqliteWebFluxSessionDetector() {
			return new WebFluxSessionDetector();
		}

	}

}
