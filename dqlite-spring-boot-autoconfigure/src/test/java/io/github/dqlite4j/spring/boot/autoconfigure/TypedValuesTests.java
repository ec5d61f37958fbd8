package io.github.dqlite4j.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.PropertyNames;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.DqliteVersionsAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.Conventions;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that values are bound as people type them.
 */
class TypedValuesTests {

	private static final String PREFIX = DqliteProperties.PREFIX + ".";

	private static final List<String> PATHS = List.of("node.data-dir", "node.library", "backup.directory");

	@Test
	void spacesAroundATextListNumberOrChoiceMakeNoDifference() {
		Map<String, String> plain = everyProperty((value) -> value);
		Map<String, String> typed = new HashMap<>(plain);
		typed.replaceAll((name, value) -> (PATHS.contains(name) || value.equals("77s")) ? value : " " + value + " \t");
		assertThat(bind(typed)).usingRecursiveComparison().isEqualTo(bind(plain));
	}

	@Test
	void letterCaseMakesNoDifferenceExceptInNamesAndSizes() {
		assertThat(bind(everyProperty((value) -> value.equals("77MB") ? value : value.toLowerCase(Locale.ROOT))))
			.usingRecursiveComparison()
			.ignoringFieldsOfTypes(String.class)
			.isEqualTo(bind(everyProperty((value) -> value.toUpperCase(Locale.ROOT))));
		assertThat(bind(Map.of("database", "Shop")).getDatabase()).isEqualTo("Shop");
	}

	@Test
	void extraCommasInAnyListMakeNoDifference() {
		assertThat(bind(everyProperty((value) -> value.contains(",") ? value.replace(",", " ,, ") + "," : value)))
			.usingRecursiveComparison()
			.isEqualTo(bind(everyProperty((value) -> value)));
		assertThat(bind(Map.of("nodes[0]", " a:1 ", "nodes[1]", "b:2,", "nodes[2]", "")).getNodes())
			.containsExactly("a:1", "b:2");
	}

	@Test
	void spacesAloneAreAnEmptyValue() {
		for (String name : List.of("database", "allowed-nodes", "node.join", "node.data-dir", "node.library")) {
			assertThat(bind(Map.of(name, " "))).as(name).usingRecursiveComparison().isEqualTo(bind(Map.of(name, "")));
		}
		runner(Map.of("nodes", " ")).run((context) -> assertThat(context).hasBean("dqliteEmbeddedNode"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "nodes", "node.join" })
	void listOfOnlyCommasFoundsNoCluster(String name) {
		runner(Map.of(name, " , ")).run((context) -> assertThat(context).getFailure()
			.hasStackTraceContaining(PREFIX + name)
			.hasStackTraceContaining("The list has only empty entries"));
	}

	@ParameterizedTest
	@CsvSource({ "busy-timeout, soon, 5s", "busy-timeout, '5s ', without spaces", "max-message-size, 1 bit, 64MB",
			"max-message-size, 64mb, in capitals", "node.data-dir, 'data ', remove the spaces",
			"backup.directory, ' backups', remove the spaces", "node.library, 'a.so ', remove the spaces" })
	void wrongValueIsRefusedWithItsRemedy(String name, String value, String remedy) {
		runner(Map.of(name, value)).run((context) -> assertThat(context).getFailure()
			.hasStackTraceContaining("Failed to bind properties under '" + PREFIX + name + "'")
			.rootCause()
			.hasMessageContainingAll("'" + value + "'", remedy));
	}

	@ParameterizedTest
	@CsvSource({ "'true ', true", "TRUE, true", "yes, true", "' false', false" })
	void conditionOfVersionsReadsThePropertyAsItIsBound(String value, boolean enabled) {
		runner(Map.of("versions.enabled", value, "nodes", "127.0.0.1:1"))
			.withConfiguration(
					AutoConfigurations.of(DataSourceAutoConfiguration.class, DqliteVersionsAutoConfiguration.class))
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.run((context) -> assertThat(context.getBeanNamesForType(DqliteVersionsAutoConfiguration.class))
				.hasSize(enabled ? 1 : 0));
	}

	/**
	 * Values at the ends of the ranges of the first release.
	 */
	@ParameterizedTest
	@CsvSource({ "max-message-size, 64KB, MAX_MESSAGE_SIZE, 65536",
			"max-buffered-result, 64KB, MAX_BUFFERED_RESULT, 65536",
			"allowed-nodes, '10.0.0.0/8, db1:9002', ALLOWED_NODES, '10.0.0.0/8,db1:9002'" })
	void valuesOfTheFirstReleaseReachTheDriver(String name, String value, OptionKey key, String expected) {
		assertThat(key.get(options(Map.of("nodes", "a:1", name, value)))).isEqualTo(expected);
	}

	private static ConnectionOptions options(Map<String, String> values) {
		return new ConnectionOptionsFactory(bind(values)).forCluster(null, null);
	}

	/**
	 * Return a value other than the default for every property.
	 */
	private static Map<String, String> everyProperty(UnaryOperator<String> spelling) {
		BeanWrapperImpl defaults = new BeanWrapperImpl(new DqliteProperties());
		Map<String, String> values = new HashMap<>();
		for (String property : PropertyNames.of(DqliteProperties.PREFIX, DqliteProperties.class).all()) {
			String name = property.substring(PREFIX.length());
			Class<?> type = defaults.getPropertyType(Conventions.attributeNameToPropertyName(name));
			values.put(name, spelling.apply(type.isEnum() ? type.getEnumConstants()[1].toString() : example(type)));
		}
		return values;
	}

	private static String example(Class<?> type) {
		return Map
			.<Class<?>, String>of(Duration.class, "77s", DataSize.class, "77MB", List.class, "1:1,2:2", String.class,
					"text", Boolean.class, "false", boolean.class, "false")
			.getOrDefault(type, "77");
	}

	private static DqliteProperties bind(Map<String, String> values) {
		List<DqliteProperties> bound = new ArrayList<>();
		runner(values).run((context) -> bound.add(context.getBean(DqliteProperties.class)));
		return bound.get(0);
	}

	/**
	 * Has its own source, because {@code withPropertyValues} trims the values.
	 */
	private static ApplicationContextRunner runner(Map<String, String> values) {
		Map<String, Object> properties = new HashMap<>();
		values.forEach((name, value) -> properties.put(PREFIX + name, value));
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class))
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("typed", properties)));
	}

}
