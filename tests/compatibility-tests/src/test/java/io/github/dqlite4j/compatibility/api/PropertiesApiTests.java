package io.github.dqlite4j.compatibility.api;

import java.beans.PropertyDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteBackupProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteCacheProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteNodeProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteS3Properties;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteSslProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteVersionsProperties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.util.ClassUtils;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls each getter and setter of the starter's properties.
 */
class PropertiesApiTests {

	private static final List<Object> SAMPLES = List.of("text", 4711, 4711L, true, false, Duration.ofMillis(4711),
			DataSize.ofBytes(4711), List.of("entry"));

	@ParameterizedTest
	@ValueSource(classes = { DqliteProperties.class, DqliteNodeProperties.class, DqliteBackupProperties.class,
			DqliteCacheProperties.class, DqliteS3Properties.class, DqliteSslProperties.class,
			DqliteVersionsProperties.class })
	void eachSetterChangesItsOwnPropertyAndNoOther(Class<?> type) {
		BeanWrapper bean = new BeanWrapperImpl(type);
		for (PropertyDescriptor property : bean.getPropertyDescriptors()) {
			String name = property.getName();
			Map<String, @Nullable Object> expected = valuesOf(bean);
			if (bean.isWritableProperty(name)) {
				Object value = otherThan(expected.get(name), property.getPropertyType());
				expected.put(name, value);
				bean.setPropertyValue(name, value);
				assertThat(valuesOf(bean)).as("after setting %s", name).containsExactlyInAnyOrderEntriesOf(expected);
			}
			else {
				assertThat(expected.get(name)).as(name).isNotNull();
			}
		}
	}

	private static Object otherThan(@Nullable Object current, Class<?> type) {
		Stream<?> samples = type.isEnum() ? Stream.of(type.getEnumConstants()) : SAMPLES.stream();
		return samples.filter((sample) -> ClassUtils.isAssignableValue(type, sample) && !sample.equals(current))
			.findFirst()
			.orElseThrow(() -> new AssertionError("Add a sample of " + type));
	}

	private static Map<String, @Nullable Object> valuesOf(BeanWrapper bean) {
		Map<String, @Nullable Object> values = new TreeMap<>();
		for (PropertyDescriptor property : bean.getPropertyDescriptors()) {
			values.put(property.getName(), bean.getPropertyValue(property.getName()));
		}
		return values;
	}

}
