package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Finds the bean that another one was made with. An application can have a type twice,
 * and choose by a name or a qualifier. A lookup by the type alone would then fail, or
 * find the primary bean where the other one is meant.
 */
public final class InjectedBeans {

	private InjectedBeans() {
	}

	/**
	 * Find the bean of a type that was injected into another, or else the only or primary
	 * one.
	 * @param <T> the type
	 * @param beans the beans of the application
	 * @param receiver the name of a bean that has been instantiated
	 * @param type the type
	 * @return the bean, or {@code null} if there is none or no way to choose
	 */
	public static <T> @Nullable T find(ConfigurableListableBeanFactory beans, String receiver, Class<T> type) {
		List<String> injected = Stream.of(beans.getDependenciesForBean(receiver))
			.filter((name) -> beans.containsBean(name) && beans.isTypeMatch(name, type))
			.toList();
		return (injected.size() == 1) ? beans.getBean(injected.get(0), type)
				: beans.getBeanProvider(type).getIfUnique();
	}

}
