package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteVersionsProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.R2dbcVersionsConfiguration.OwnConnections;
import io.github.dqlite4j.spring.internal.versions.BranchFilter;
import io.github.dqlite4j.spring.internal.versions.BranchSelector;
import io.github.dqlite4j.spring.internal.versions.LiquibaseCommit;
import io.github.dqlite4j.spring.internal.versions.MigrationCommit;
import io.github.dqlite4j.spring.internal.versions.ReactiveBranchRefusal;
import io.github.dqlite4j.spring.internal.versions.VersionedDataSourceBeanPostProcessor;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Versions;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of {@link VersionsTemplate} and
 * {@link VersionCommit}. Runs after the auto-configuration of transactions, so that a
 * version is committed within the transaction of its method.
 */
@AutoConfiguration(after = TransactionAutoConfiguration.class,
		afterName = "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration")
@ConditionalOnClass(Versions.class)
@Conditional(OnVersionsEnabledCondition.class)
@Import({ R2dbcVersionsConfiguration.class, ReactiveVersionsConfiguration.class })
public final class DqliteVersionsAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(DqliteVersionsAutoConfiguration.class);

	@Bean
	static VersionedDataSourceBeanPostProcessor dqliteVersionedDataSourceBeanPostProcessor() {
		return new VersionedDataSourceBeanPostProcessor();
	}

	@Bean
	@ConditionalOnMissingBean
	VersionsTemplate dqliteVersions(DataSource dataSource, PlatformTransactionManager transactionManager,
			AuthorProvider authors, ApplicationEventPublisher publisher) {
		return new VersionsTemplate(dataSource, transactionManager, authors, publisher);
	}

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static Advisor dqliteVersionCommitAdvisor(ObjectProvider<VersionsTemplate> versions,
			ObjectProvider<DqliteProperties> properties) {
		ComposablePointcut pointcut = new ComposablePointcut(
				(Pointcut) new AnnotationMatchingPointcut(null, VersionCommit.class, true))
			.union((Pointcut) new AnnotationMatchingPointcut(VersionCommit.class, true));
		return new DefaultPointcutAdvisor(pointcut, new VersionCommitInterceptor(versions,
				SingletonSupplier.of(() -> Author.parse(properties.getObject().getVersions().getAuthor()))));
	}

	private static BranchSelector selector(DqliteVersionsProperties settings) {
		return new BranchSelector(settings.getBranchHeader(), settings.getBranchParameter());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(SecurityContextHolder.class)
	static class SecurityConfiguration {

		@Bean
		@ConditionalOnMissingBean
		AuthorProvider dqliteAuthorProvider(DqliteProperties properties) {
			return new SecurityAuthorProvider(Author.parse(properties.getVersions().getAuthor()));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingClass("org.springframework.security.core.context.SecurityContextHolder")
	static class AuthorConfiguration {

		@Bean
		@ConditionalOnMissingBean
		AuthorProvider dqliteAuthorProvider(DqliteProperties properties) {
			Author author = Author.parse(properties.getVersions().getAuthor());
			return () -> author;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ Flyway.class, FlywayConfigurationCustomizer.class })
	static class FlywayConfiguration {

		@Bean
		FlywayConfigurationCustomizer dqliteMigrationCommitCustomizer() {
			return (configuration) -> configuration.callbacks(MigrationCommit.addTo(configuration.getCallbacks()));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(SpringLiquibase.class)
	static class LiquibaseConfiguration {

		@Bean
		static LiquibaseCommit dqliteLiquibaseCommit(ObjectProvider<DataSource> dataSource,
				ObjectProvider<OwnConnections> own) {
			return new LiquibaseCommit(() -> dataSource.getIfAvailable(() -> own.getObject().dataSource()));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(HibernatePropertiesCustomizer.class)
	static class HibernateConfiguration {

		/**
		 * Disables the second-level cache, which does not support branches, merges and
		 * resets.
		 */
		@Bean
		HibernatePropertiesCustomizer dqliteSecondLevelCacheCustomizer() {
			return (properties) -> {
				if (properties.containsKey("hibernate.cache.region.factory_class")) {
					logger.warn("Hibernate's second-level cache is disabled, because it does not distinguish branches "
							+ "(spring.datasource.dqlite.versions.enabled=true)");
				}
				properties.put("hibernate.cache.use_second_level_cache", false);
				properties.put("hibernate.cache.use_query_cache", false);
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	static class WebConfiguration {

		/**
		 * Runs after Spring Security, so users and their permissions are always read from
		 * the main branch.
		 */
		@Bean
		FilterRegistrationBean<BranchFilter> dqliteBranchFilter(ObjectProvider<VersionsTemplate> versions,
				DqliteProperties properties) {
			DqliteVersionsProperties settings = properties.getVersions();
			FilterRegistrationBean<BranchFilter> filter = new FilterRegistrationBean<>(
					new BranchFilter((branch) -> versions.getObject().execute((current) -> {
						current.connect(branch, null).close();
						return true;
					}), selector(settings)));
			filter.setOrder(0);
			filter.setEnabled(settings.getBranchHeader() != null || settings.getBranchParameter() != null);
			return filter;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
	static class ReactiveWebConfiguration {

		@Bean
		ReactiveBranchRefusal dqliteBranchRefusal(DqliteProperties properties) {
			return new ReactiveBranchRefusal(selector(properties.getVersions()));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class })
	static class EndpointConfiguration {

		@Bean
		@ConditionalOnMissingBean
		@ConditionalOnAvailableEndpoint
		VersionsEndpoint dqliteVersionsEndpoint(ObjectProvider<VersionsTemplate> versions,
				ObjectProvider<OwnConnections> own, AuthorProvider authors, ApplicationEventPublisher publisher) {
			OwnConnections connections = own.getIfAvailable();
			if (connections == null) {
				return new VersionsEndpoint(versions.getObject());
			}
			DataSource source = connections.dataSource();
			return new VersionsEndpoint(
					new VersionsTemplate(source, new JdbcTransactionManager(source), authors, publisher));
		}

	}

}
