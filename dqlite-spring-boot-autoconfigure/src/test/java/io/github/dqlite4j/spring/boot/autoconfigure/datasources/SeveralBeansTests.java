package io.github.dqlite4j.spring.boot.autoconfigure.datasources;

import java.util.List;

import javax.sql.DataSource;

import io.github.dqlite4j.hibernate.DqliteDialect;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.data.DqliteDataJdbcAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.data.DqliteJdbcDialect;
import io.github.dqlite4j.spring.boot.autoconfigure.hibernate.DqliteHibernateAutoConfiguration;
import io.github.dqlite4j.testing.SharedNode;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.jpa.autoconfigure.JpaProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.data.jdbc.core.convert.DataAccessStrategy;
import org.springframework.data.jdbc.core.convert.JdbcConverter;
import org.springframework.data.jdbc.core.convert.MappingJdbcConverter;
import org.springframework.data.jdbc.core.mapping.JdbcMappingContext;
import org.springframework.data.jdbc.repository.config.JdbcConfiguration;
import org.springframework.data.relational.core.mapping.NamingStrategy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application starts with several beans of a type, if it does so without the starter.
 */
@Tag("slow")
@Tag("boot-4.0")
class SeveralBeansTests {

	private final String url = SharedNode.createDatabase();

	private final ApplicationContextRunner starter = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class))
		.withPropertyValues("spring.datasource.url=" + this.url);

	private final ApplicationContextRunner jdbc = this.starter
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
				DqliteDataJdbcAutoConfiguration.class));

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jpaPropertiesAreThoseThatBootTakes(boolean ownDialect) {
		JpaProperties own = new JpaProperties();
		own.setDatabasePlatform(ownDialect ? OwnDialect.class.getName() : null);
		this.jdbc
			.withConfiguration(
					AutoConfigurations.of(DqliteHibernateAutoConfiguration.class, HibernateJpaAutoConfiguration.class))
			.withBean("jpaProperties", JpaProperties.class, () -> own)
			.run((context) -> assertThat(context.getBean(EntityManagerFactory.class).getProperties())
				.containsEntry("hibernate.dialect", (ownDialect ? OwnDialect.class : DqliteDialect.class).getName()));
	}

	@Test
	void ownDataSourcePropertiesStayTheOnlyOnes() {
		this.starter.withBean("own", DataSourceProperties.class)
			.withUserConfiguration(OwnDataSource.class)
			.run((context) -> assertThat(
					new JdbcTemplate(context.getBean(DataSource.class)).queryForObject("select 1", Integer.class))
				.isOne());
	}

	@Test
	void theUrlCountsBesideSeveralDataSourceProperties() {
		this.starter.withBean("first", DataSourceProperties.class)
			.withBean("second", DataSourceProperties.class)
			.run((context) -> assertThat(this.url)
				.contains(context.getBean(DqliteConnectionDetails.class).getConnectionOptions().database().value()));
	}

	@Test
	void severalTemplatesNeedNoPrimaryOne() {
		this.jdbc.withBean("first", NamedParameterJdbcTemplate.class, this::template)
			.withBean("second", NamedParameterJdbcTemplate.class, this::template)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aStrategyKeepsItsConverter(boolean otherIsPrimary) {
		this.jdbc
			.withBean("shop", JdbcConverter.class, () -> converter("shop"), (bean) -> bean.setPrimary(otherIsPrimary))
			.withBean("audit", JdbcConverter.class, () -> converter("audit"))
			.withUserConfiguration(AuditStrategy.class)
			.run((context) -> {
				context.getBean(JdbcTemplate.class).execute("create table audit as select 1 as id");
				DataAccessStrategy strategy = context.getBean(DataAccessStrategy.class);
				assertThat(strategy.count(Entry.class)).isOne();
				assertThat(strategy.getJdbcOperations()).isNotExactlyInstanceOf(NamedParameterJdbcTemplate.class);
			});
	}

	@Test
	void aStrategyWithAnUnknownConverterIsRefused() {
		this.jdbc
			.withBean("own", DataAccessStrategy.class,
					() -> new AuditStrategy().strategy(template(), converter("audit")))
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("The JdbcConverter of the DataAccessStrategy own is not known"));
	}

	private NamedParameterJdbcTemplate template() {
		return new NamedParameterJdbcTemplate(new DriverManagerDataSource(this.url));
	}

	private static JdbcConverter converter(String table) {
		return new MappingJdbcConverter(new JdbcMappingContext(new NamingStrategy() {

			@Override
			public String getTableName(Class<?> type) {
				return table;
			}

		}), (identifier, path) -> List.of());
	}

	record Entry(long id) {

	}

	public static class OwnDialect extends DqliteDialect {

	}

	static class OwnDataSource {

		@Bean
		DataSource dataSource(DataSourceProperties properties) {
			return properties.initializeDataSourceBuilder().build();
		}

	}

	static class AuditStrategy {

		@Bean
		DataAccessStrategy strategy(NamedParameterJdbcTemplate template, @Qualifier("audit") JdbcConverter converter) {
			return JdbcConfiguration.createDataAccessStrategy(template, converter, null, DqliteJdbcDialect.INSTANCE);
		}

	}

}
