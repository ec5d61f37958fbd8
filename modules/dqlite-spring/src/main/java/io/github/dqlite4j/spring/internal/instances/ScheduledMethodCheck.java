package io.github.dqlite4j.spring.internal.instances;

import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.springframework.aop.Advisor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.util.ClassUtils;

/**
 * Finds the application's own scheduled methods that would run on every instance, before
 * any of them has run. Most show in the definitions of the beans. The rest only show when
 * Spring is about to schedule them: the tasks of a {@code SchedulingConfigurer}, and the
 * methods of a bean that is declared with a more general type.
 */
public final class ScheduledMethodCheck {

	private final ConfigurableListableBeanFactory beans;

	private final ScheduledTaskDetector detector;

	private final Predicate<Class<?>> isOfApplication;

	/**
	 * Create the check.
	 * @param isOfApplication tells the application's classes from those of libraries
	 */
	public ScheduledMethodCheck(ConfigurableListableBeanFactory beans, ScheduledTaskDetector detector,
			Predicate<Class<?>> isOfApplication) {
		this.beans = beans;
		this.detector = detector;
		this.isOfApplication = isOfApplication;
	}

	/**
	 * Return what the definitions show, also of lazy beans. No bean is created.
	 * @param environment has the placeholders of cron expressions
	 */
	public List<PerInstanceItem> inDefinitions(Environment environment) {
		if (this.beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false).length == 0) {
			return List.of();
		}
		Predicate<String> isOn = (cron) -> {
			String resolved = environment.resolvePlaceholders(cron);
			// an expression may need beans, so the task decides
			return !resolved.equals(Scheduled.CRON_DISABLED) && !resolved.contains("{");
		};
		return unlocked(typesOf(Object.class).filter((type) -> !Modifier.isAbstract(type.getModifiers()))
			.filter(this.isOfApplication)
			.flatMap((type) -> ScheduledMethod.declaredBy(type, isOn)));
	}

	/**
	 * Return what the tasks show that are registered, whether or not they are scheduled
	 * yet.
	 */
	public List<PerInstanceItem> inTasks(List<ScheduledTaskHolder> holders) {
		return unlocked(holders.stream()
			.flatMap(ScheduledMethodCheck::tasksOf)
			.map((task) -> ScheduledMethod.of(task.getRunnable()))
			.filter((method) -> this.isOfApplication.test(method.type())));
	}

	private static Stream<Task> tasksOf(ScheduledTaskHolder holder) {
		Stream<Task> scheduled = holder.getScheduledTasks().stream().map(ScheduledTask::getTask);
		if (!(holder instanceof ScheduledTaskRegistrar registrar)) {
			return scheduled;
		}
		List<?> once = (Singletons.field(registrar, "oneTimeTasks") instanceof List<?> tasks) ? tasks : List.of();
		return Stream.concat(scheduled,
				Stream
					.<List<?>>of(registrar.getTriggerTaskList(), registrar.getCronTaskList(),
							registrar.getFixedRateTaskList(), registrar.getFixedDelayTaskList(), once)
					.flatMap((waiting) -> waiting.stream().map(Task.class::cast)));
	}

	private List<PerInstanceItem> unlocked(Stream<ScheduledMethod> methods) {
		return this.detector.find(methods, typesOf(Advisor.class).anyMatch(ScheduledTaskDetector::isOfShedLock))
			.distinct()
			.sorted(Comparator.comparing(PerInstanceItem::name))
			.toList();
	}

	private Stream<Class<?>> typesOf(Class<?> kind) {
		return Stream.of(this.beans.getBeanNamesForType(kind, true, false))
			.flatMap((name) -> Stream.<Class<?>>ofNullable(this.beans.getType(name, false)))
			.map(ClassUtils::getUserClass);
	}

}
