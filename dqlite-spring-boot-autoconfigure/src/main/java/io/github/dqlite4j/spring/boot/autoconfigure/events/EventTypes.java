package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.internal.events.DeclaredEvents;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionReaderUtils;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * The records that the application has declared as events, with their names.
 */
final class EventTypes implements DeclaredEvents {

	private final Map<String, Class<?>> types = new HashMap<>();

	private final Map<Class<?>, String> names = new HashMap<>();

	EventTypes(ApplicationContext context) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false,
				context.getEnvironment());
		scanner.setResourceLoader(context);
		scanner.addIncludeFilter(new AnnotationTypeFilter(ClusterWide.class, false));
		for (String root : AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context)
				: List.<String>of()) {
			for (BeanDefinition found : scanner.findCandidateComponents(root)) {
				add(ClassUtils.resolveClassName(Objects.requireNonNull(found.getBeanClassName()),
						context.getClassLoader()));
			}
		}
		context.getBeansOfType(Imported.class, false, false)
			.values()
			.forEach((imported) -> add(ClassUtils.resolveClassName(imported.className(), context.getClassLoader())));
	}

	private void add(Class<?> type) {
		if (!type.isRecord()) {
			throw new DqliteConfigurationException(type.getName() + " has @ClusterWide, but is not a record.",
					"Make it a record.");
		}
		ClusterWide annotation = type.getAnnotation(ClusterWide.class);
		String name = (annotation != null && !annotation.value().isBlank()) ? annotation.value() : type.getName();
		Class<?> other = this.types.put(name, type);
		if (other != null && other != type) {
			throw new DqliteConfigurationException(
					"The events " + other.getName() + " and " + type.getName() + " both have the name '" + name + "'.",
					"Give one of them another name in @ClusterWide.");
		}
		this.names.put(type, name);
	}

	@Override
	public boolean isEmpty() {
		return this.types.isEmpty();
	}

	boolean contains(Class<?> type) {
		return this.names.containsKey(type);
	}

	@Override
	public @Nullable Class<?> find(String name) {
		return this.types.get(name);
	}

	@Override
	public String nameOf(Class<?> type) {
		String name = this.names.get(type);
		if (name == null) {
			throw new IllegalArgumentException(type.getName()
					+ " is not declared as an event. Add @ClusterWide to the record, or name it in @ImportClusterEvents if it is outside the packages of the application.");
		}
		return name;
	}

	/**
	 * Has only the name, because the code that AOT generates may have no access to the
	 * class.
	 */
	record Imported(String className) {
	}

	/**
	 * Registers the types of {@link ImportClusterEvents}. They are needed before the
	 * application's configuration classes can be created.
	 */
	static final class Registrar implements ImportBeanDefinitionRegistrar {

		@Override
		public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
			for (Class<?> type : metadata.getAnnotations().get(ImportClusterEvents.class).getClassArray("value")) {
				BeanDefinitionReaderUtils
					.registerWithGeneratedName(BeanDefinitionBuilder.rootBeanDefinition(Imported.class)
						.addConstructorArgValue(type.getName())
						.getBeanDefinition(), registry);
			}
		}

	}

}
