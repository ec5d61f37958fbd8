package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.util.stream.Stream;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Tells which provider of JPA an application uses, before any bean is created.
 */
public final class JpaProviders {

	/**
	 * The class of EclipseLink's provider.
	 */
	public static final String ECLIPSELINK = "org.eclipse.persistence.jpa.PersistenceProvider";

	private static final String HIBERNATE = "org.hibernate.jpa.HibernatePersistenceProvider";

	private static final String HIBERNATE_OF_BOOT = "org.springframework.boot.hibernate.";

	private JpaProviders() {
	}

	/**
	 * Return whether the provider is known to be Hibernate. Boot's starter for JPA brings
	 * it along even where EclipseLink is used. So with both, it counts only if Boot's
	 * configuration for Hibernate makes the adapter and the factory.
	 */
	static boolean isHibernate(ConfigurableListableBeanFactory beans) {
		if (!ClassUtils.isPresent(ECLIPSELINK, beans.getBeanClassLoader())) {
			return ClassUtils.isPresent(HIBERNATE, beans.getBeanClassLoader());
		}
		return Stream.of("jpaVendorAdapter", "entityManagerFactory")
			.allMatch((name) -> beans.containsBeanDefinition(name)
					&& String.valueOf(beans.getBeanDefinition(name).getFactoryBeanName())
						.startsWith(HIBERNATE_OF_BOOT));
	}

}
