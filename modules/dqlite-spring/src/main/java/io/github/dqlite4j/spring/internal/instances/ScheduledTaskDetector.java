package io.github.dqlite4j.spring.internal.instances;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.springframework.aop.Advisor;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * Finds scheduled tasks without a lock. It looks at the tasks that Spring has registered
 * instead of annotations, so a task counts however it was declared, and a disabled one
 * does not.
 */
public final class ScheduledTaskDetector implements Detector {

	private static final String SHEDLOCK = "net.javacrumbs.shedlock.";

	/**
	 * The packages of tasks that are made to run on every instance.
	 */
	private static final List<String> HOUSEKEEPING = List.of("io.github.dqlite4j.spring.", SHEDLOCK,
			"org.springframework.integration.", "org.springframework.modulith.", "org.springframework.session.");

	private final boolean hasNode;

	private final Class<? extends Annotation> leaderOnly;

	/**
	 * Create a detector.
	 * @param hasNode whether the application has an embedded node
	 * @param leaderOnly the annotation that runs a method only beside the leader
	 */
	public ScheduledTaskDetector(boolean hasNode, Class<? extends Annotation> leaderOnly) {
		this.hasNode = hasNode;
		this.leaderOnly = leaderOnly;
	}

	@Override
	public Stream<PerInstanceItem> find(Singletons beans) {
		return find(
				beans.ofType(ScheduledTaskHolder.class)
					.flatMap((holder) -> holder.getScheduledTasks().stream())
					.map((task) -> ScheduledMethod.of(task.getTask().getRunnable())),
				beans.ofType(Advisor.class).map(Advisor::getClass).anyMatch(ScheduledTaskDetector::isOfShedLock));
	}

	static boolean isOfShedLock(Class<?> advisor) {
		return advisor.getName().startsWith(SHEDLOCK);
	}

	Stream<PerInstanceItem> find(Stream<ScheduledMethod> methods, boolean shedLockEnabled) {
		return methods.filter((method) -> HOUSEKEEPING.stream().noneMatch(method.name()::startsWith))
			.flatMap((method) -> fix(method, shedLockEnabled)
				.map((fix) -> new PerInstanceItem(method.name(), "It is scheduled on every instance.", fix))
				.stream());
	}

	/**
	 * Return what would make a method run on one instance, or nothing if it does.
	 */
	private Optional<String> fix(ScheduledMethod method, boolean shedLockEnabled) {
		String annotation = this.hasNode ? "@LeaderOnly" : "ShedLock's @SchedulerLock";
		if (!method.interceptable()) {
			return Optional.of("Schedule a public, non-final method of a bean, and add " + annotation + " to it.");
		}
		if (method.has(this.leaderOnly.getName())) {
			return Optional.empty();
		}
		if (method.reactive()) {
			// Spring calls it once and then only subscribes, which ShedLock does not see
			return Optional
				.of(this.hasNode ? "Add @LeaderOnly." : "Let it block and return void, and add " + annotation + ".");
		}
		if (method.has(SHEDLOCK + "spring.annotation.SchedulerLock")) {
			return shedLockEnabled ? Optional.empty()
					: Optional.of("Add @EnableSchedulerLock to a configuration class.");
		}
		return Optional
			.of("Add " + annotation + ((method.method().getReturnType() == void.class) ? "." : ", and return void."));
	}

}
