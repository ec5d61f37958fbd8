package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import javax.sql.DataSource;

import io.github.dqlite4j.r2dbc.DqliteConnectionFactoryProvider;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.R2dbcUrl;
import io.github.dqlite4j.spring.internal.data.ExactLikeBeanPostProcessor;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.spi.ConnectionFactory;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.flyway.autoconfigure.FlywayConnectionDetails;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseConnectionDetails;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.data.r2dbc.convert.IdGeneratingEntityCallback;
import org.springframework.data.r2dbc.mapping.R2dbcMappingContext;
import org.springframework.data.relational.core.sql.Segment;
import org.springframework.r2dbc.core.DatabaseClient;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for R2DBC. Contributes the details
 * from which Boot creates the {@link ConnectionFactory}. Boot creates no data source
 * then, so Flyway and Liquibase get details too.
 */
@AutoConfiguration(after = DqliteDataSourceAutoConfiguration.class, before = R2dbcAutoConfiguration.class,
		beforeName = { "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration",
				"org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration" })
@ConditionalOnClass({ DqliteConnectionFactoryProvider.class, ConnectionFactory.class, R2dbcConnectionDetails.class })
public final class DqliteR2dbcAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ DatabaseClient.class, Segment.class })
	static class SpringDataConfiguration {

		@Bean
		static ExactLikeBeanPostProcessor dqliteExactLikeBeanPostProcessor() {
			return new ExactLikeBeanPostProcessor();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ConnectionPool.class)
	static class PoolConfiguration {

		@Bean
		static ReactiveSparePool dqliteReactiveSparePool(ConfigurableListableBeanFactory beans) {
			return new ReactiveSparePool(beans);
		}

	}

	/**
	 * Comes first, because the migrations depend on its details.
	 */
	@Configuration(proxyBeanMethods = false)
	@Order(Ordered.HIGHEST_PRECEDENCE)
	@Conditional(OnNoOtherUrl.class)
	@ConditionalOnBean(DqliteConnectionDetails.class)
	@ConditionalOnMissingBean({ R2dbcConnectionDetails.class, ConnectionFactory.class })
	static class DetailsConfiguration {

		@Bean
		@Lazy
		DqliteR2dbcConnectionDetails dqliteR2dbcConnectionDetails(DqliteConnectionDetails details,
				Environment environment) {
			return new DqliteR2dbcConnectionDetails(details, environment);
		}

		/**
		 * Starts the node with the application, because the other members rely on its
		 * vote.
		 */
		@Bean
		static LazyInitializationExcludeFilter dqliteR2dbcLazyInitializationExcludeFilter() {
			return LazyInitializationExcludeFilter.forBeanTypes(ConnectionFactory.class);
		}

	}

	/**
	 * Spring Data ignores {@code @Sequence} without this callback, which Boot does not
	 * register.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ DatabaseClient.class, IdGeneratingEntityCallback.class })
	@ConditionalOnBean(DqliteR2dbcConnectionDetails.class)
	static class SequenceConfiguration {

		@Bean
		@Lazy
		@ConditionalOnMissingBean
		IdGeneratingEntityCallback dqliteIdGeneratingEntityCallback(ObjectProvider<R2dbcMappingContext> mapping,
				ConnectionFactory connectionFactory) {
			return new IdGeneratingEntityCallback(mapping.getIfUnique(R2dbcMappingContext::new),
					DqliteR2dbcDialect.INSTANCE, DatabaseClient.create(connectionFactory));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ Flyway.class, FlywayConnectionDetails.class })
	@ConditionalOnBean(DqliteR2dbcConnectionDetails.class)
	static class FlywayConfiguration {

		@Bean
		@Lazy
		@ConditionalOnMissingBean({ FlywayConnectionDetails.class, DataSource.class })
		FlywayConnectionDetails dqliteFlywayConnectionDetails(DqliteConnectionDetails details,
				Environment environment) {
			return new FlywayDetails(environment, details);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ SpringLiquibase.class, LiquibaseConnectionDetails.class })
	@ConditionalOnBean(DqliteR2dbcConnectionDetails.class)
	static class LiquibaseConfiguration {

		@Bean
		@Lazy
		@ConditionalOnMissingBean({ LiquibaseConnectionDetails.class, DataSource.class })
		LiquibaseConnectionDetails dqliteLiquibaseConnectionDetails(DqliteConnectionDetails details,
				Environment environment) {
			return new LiquibaseDetails(environment, details);
		}

	}

	private static final class FlywayDetails extends MigrationDetails implements FlywayConnectionDetails {

		FlywayDetails(Environment environment, DqliteConnectionDetails details) {
			super("spring.flyway", environment, details);
		}

	}

	private static final class LiquibaseDetails extends MigrationDetails implements LiquibaseConnectionDetails {

		LiquibaseDetails(Environment environment, DqliteConnectionDetails details) {
			super("spring.liquibase", environment, details);
		}

	}

	static final class OnNoOtherUrl extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			Environment environment = context.getEnvironment();
			boolean other = R2dbcUrl.isSet(environment) && !R2dbcUrl.selectsCluster(environment);
			return new ConditionOutcome(!other,
					R2dbcUrl.PROPERTY + (other ? " names" : " does not name") + " a database of its own");
		}

	}

}
