package io.github.dqlite4j.spring.boot.autoconfigure.instances.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.LeaderOnly;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.InstanceSettings;
import io.github.dqlite4j.spring.internal.instances.PerInstanceCheck;
import io.github.dqlite4j.spring.internal.instances.PerInstanceItem;
import io.github.dqlite4j.spring.internal.instances.ScheduledMethodCheck;
import io.github.dqlite4j.spring.internal.instances.ScheduledTaskDetector;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ClassUtils;

/**
 * Stops the start of an application with {@code join} if one of its jobs would run on
 * every instance, and is not listed in {@code per-instance}. It looks before the first
 * bean is created, and so before the node starts. It looks again as the last
 * {@link SchedulingConfigurer}, which is just before the first job could run.
 */
final class JobRefusal implements BeanFactoryPostProcessor, SchedulingConfigurer, EnvironmentAware {

	private static final String TRIGGER = "org.quartz.Trigger";

	private Environment environment = new StandardEnvironment();

	private @Nullable Joined joined;

	@Override
	public void setEnvironment(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		InstanceSettings instances = InstanceSettings.of(this.environment, beans);
		if (instances.joins()) {
			ScheduledMethodCheck check = new ScheduledMethodCheck(beans,
					new ScheduledTaskDetector(true, LeaderOnly.class), classesOfApplication(beans));
			List<PerInstanceItem> jobs = new ArrayList<>(check.inDefinitions(this.environment));
			if (hasQuartzTriggersInMemory(beans)) {
				jobs.add(new PerInstanceItem(PerInstanceCheck.QUARTZ, "Each instance fires the triggers in its memory.",
						"Set spring.quartz.job-store-type=jdbc, and create its tables (docs/libraries.md)."));
			}
			refuse(jobs, instances);
			this.joined = new Joined(beans, instances, check);
		}
	}

	@Override
	public void configureTasks(ScheduledTaskRegistrar registrar) {
		Joined current = this.joined;
		if (current != null) {
			List<ScheduledTaskHolder> holders = new ArrayList<>(List.of(registrar));
			holders.addAll(current.beans().getBeansOfType(ScheduledAnnotationBeanPostProcessor.class).values());
			refuse(current.check().inTasks(holders), current.instances());
		}
	}

	private static void refuse(List<PerInstanceItem> jobs, InstanceSettings instances) {
		List<PerInstanceItem> unmarked = jobs.stream()
			.filter((job) -> !instances.perInstance().contains(job.name()))
			.toList();
		if (!unmarked.isEmpty()) {
			throw new DqliteConfigurationException(
					"The application has spring.datasource.dqlite.node.join, so these jobs would run on each of its instances: "
							+ unmarked.stream().map(PerInstanceItem::name).collect(Collectors.joining(", ")) + ".",
					unmarked.stream()
						.map((job) -> "  " + job.name() + ": " + job.fix() + "\n")
						.collect(Collectors.joining("", "For a job that must run once:\n",
								"For those that must run everywhere, add this line, without the others:\n"))
							+ instances.lineThatMarks(unmarked.stream().map(PerInstanceItem::name).toList()));
		}
	}

	/**
	 * The modules of an application need not be below its main class, so packages are
	 * compared by their first two parts. {@code com.shop.web} then owns
	 * {@code com.shop.billing}. If nothing names a package, all classes count.
	 */
	private static Predicate<Class<?>> classesOfApplication(ConfigurableListableBeanFactory beans) {
		Stream<String> scanned = Stream.of(beans.getBeanDefinitionNames())
			.map(beans::getBeanDefinition)
			.filter(ScannedGenericBeanDefinition.class::isInstance)
			.map((definition) -> ClassUtils.getPackageName(Objects.requireNonNull(definition.getBeanClassName())));
		List<String> configured = AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans)
				: List.of();
		Set<String> owners = Stream.concat(configured.stream(), scanned)
			.map(JobRefusal::ownerOf)
			.collect(Collectors.toSet());
		return (type) -> owners.isEmpty() || owners.stream().anyMatch((type.getPackageName() + ".")::startsWith);
	}

	private static String ownerOf(String packageName) {
		return Stream.of(packageName.split("\\.")).limit(2).collect(Collectors.joining(".", "", "."));
	}

	/**
	 * Only Boot's scheduler is known by its properties. A trigger that code adds at run
	 * time is on one instance, unless each adds it.
	 */
	private boolean hasQuartzTriggersInMemory(ConfigurableListableBeanFactory beans) {
		ClassLoader loader = beans.getBeanClassLoader();
		if (!beans.containsBeanDefinition("quartzScheduler")
				|| !String.valueOf(beans.getBeanDefinition("quartzScheduler").getFactoryBeanName())
					.startsWith("org.springframework.boot.")) {
			return false;
		}
		Binder binder = Binder.get(this.environment);
		String store = binder.bind("spring.quartz.properties", Bindable.mapOf(String.class, String.class))
			.orElseGet(Map::of)
			.getOrDefault("org.quartz.jobStore.class", "RAMJobStore");
		return !binder.bind("spring.quartz.job-store-type", String.class)
			.orElseGet(() -> "")
			.strip()
			.equalsIgnoreCase("jdbc") && store.endsWith("RAMJobStore")
				&& beans.getBeanNamesForType(ClassUtils.resolveClassName(TRIGGER, loader), true, false).length > 0;
	}

	private record Joined(ConfigurableListableBeanFactory beans, InstanceSettings instances,
			ScheduledMethodCheck check) {
	}

}
