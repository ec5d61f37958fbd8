package io.github.dqlite4j.spring.internal.instances;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * The singletons that exist. Unlike a lookup by type, this never creates a lazy bean, and
 * takes the names of types whose libraries may be absent.
 *
 * @param byName the beans; a factory bean is there in place of its product
 */
public record Singletons(Map<String, Object> byName) {

	private static final ClassValue<Set<String>> TYPE_NAMES = new ClassValue<>() {

		@Override
		protected Set<String> computeValue(Class<?> type) {
			Set<String> names = new HashSet<>(Set.of(type.getName()));
			Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
				.forEach((parent) -> names.addAll(get(parent)));
			return Set.copyOf(names);
		}

	};

	static Singletons of(ConfigurableListableBeanFactory beans) {
		Map<String, Object> found = new LinkedHashMap<>();
		for (String name : beans.getSingletonNames()) {
			// the names include beans that another thread is still creating
			Object bean = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
			if (bean != null) {
				found.put(name, bean);
			}
		}
		return new Singletons(found);
	}

	<T> Stream<T> ofType(Class<T> type) {
		return this.byName.values().stream().filter(type::isInstance).map(type::cast);
	}

	boolean contains(String type) {
		return this.byName.values().stream().anyMatch((bean) -> isA(bean, type));
	}

	static boolean isA(Object object, String type) {
		return TYPE_NAMES.get(object.getClass()).contains(type);
	}

	/**
	 * Read a field for which a library has no getter, or none that we can link to.
	 */
	static @Nullable Object field(Object object, String name) {
		return new DirectFieldAccessor(object).getPropertyValue(name);
	}

}
