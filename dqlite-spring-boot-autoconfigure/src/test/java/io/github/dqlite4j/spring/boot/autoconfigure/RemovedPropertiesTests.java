package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.Map;

import io.github.dqlite4j.client.ConnectionOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the properties that are no longer a choice. Nothing connects.
 */
class RemovedPropertiesTests {

	private static final String PREFIX = DqliteProperties.PREFIX + ".";

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withUserConfiguration(Binding.class);

	@ParameterizedTest
	@ValueSource(strings = { "strict=true", "strict=on", "strict=", "declaredTypeGuard=true", "typed-keys=true",
			"legacy-key-label=false", "group-commit=true", "group-commit=false", "transaction-mode=ISOLATION",
			"node.shared-commit=true" })
	void valueThatHoldsIsAccepted(String property) {
		this.runner.withPropertyValues(PREFIX + property)
			.run((context) -> assertThat(options(context).verbatim()).isFalse());
	}

	@ParameterizedTest
	@CsvSource({ "strict=false,dqlite check", "declared-type-guard=false,BOOL", "typed-keys=false,getString",
			"legacy-key-label=true,name of its column", "transaction-mode=immediate,TRANSACTION_SERIALIZABLE",
			"node.shared-commit=false,share a disk write" })
	void otherValueStopsTheApplicationWithItsStep(String property, String step) {
		this.runner.withPropertyValues(PREFIX + property)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(DqliteConfigurationException.class)
				.hasMessageContainingAll(PREFIX + property, "Remove the setting", step, "CHANGELOG.md"));
	}

	@Test
	void variableIsCheckedAndIsNoStray() {
		this.runner
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(variable("SPRING_DATASOURCE_DQLITE_NODE_SHARED_COMMIT", "false")))
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("no longer possible"));
		this.runner
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(variable("SPRING_DATASOURCE_DQLITE_STRICT", "true")))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void verbatimWorksAloneButNotBesideStrict() {
		ApplicationContextRunner verbatim = this.runner.withPropertyValues(PREFIX + "verbatim=true");
		verbatim.run((context) -> assertThat(options(context).verbatim()).isTrue());
		verbatim.withPropertyValues(PREFIX + "strict=true")
			.run((context) -> assertThatExceptionOfType(RuntimeException.class).isThrownBy(() -> options(context))
				.withMessageContaining("strict and verbatim are both true"));
	}

	private static SystemEnvironmentPropertySource variable(String name, String value) {
		return new SystemEnvironmentPropertySource(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
				Map.of(name, value));
	}

	private static ConnectionOptions options(ApplicationContext context) {
		return new ConnectionOptionsFactory(context.getBean(DqliteProperties.class))
			.forCluster("jdbc:dqlite://127.0.0.1:9001/app", null);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties(DqliteProperties.class)
	static class Binding {

		@Bean
		static ConfigurationPropertiesBindHandlerAdvisor advisor() {
			return DqliteDataSourceAutoConfiguration.dqliteTypedValuesAdvisor();
		}

	}

}
