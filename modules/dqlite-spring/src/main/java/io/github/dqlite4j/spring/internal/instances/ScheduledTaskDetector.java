package io.github.dqlite4j.spring.internal.instances;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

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
		boolean shedLockEnabled = beans.ofType(Advisor.class)
			.anyMatch((advisor) -> advisor.getClass().getName().startsWith(SHEDLOCK));
		return beans.ofType(ScheduledTaskHolder.class)
			.flatMap((holder) -> holder.getScheduledTasks().stream())
			.map((task) -> ScheduledMethod.of(task.getTask().getRunnable()))
			.filter((method) -> HOUSEKEEPING.stream().noneMatch(method.name()::startsWith))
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

	/**
	 * The method that a task calls.
	 *
	 * @param type the class of its object, without proxies
	 * @param method the method
	 * @param reactive whether the task subscribes to its result
	 * @param interceptable whether a proxy could act on an annotation of the method
	 */
	private record ScheduledMethod(Class<?> type, Method method, boolean reactive, boolean interceptable) {

		static ScheduledMethod of(Runnable task) {
			if (Singletons.isA(task, "org.springframework.scheduling.config.Task$OutcomeTrackingRunnable")
					&& Singletons.field(task, "runnable") instanceof Runnable wrapped) {
				return of(wrapped);
			}
			if (Singletons.isA(task,
					"org.springframework.scheduling.annotation.ScheduledAnnotationReactiveSupport$SubscribingRunnable")
					&& Singletons.field(task, "contextSupplier") instanceof Supplier<?> supplier
					&& supplier.get() instanceof ScheduledTaskObservationContext context) {
				// the context has the method of the proxy, which is final
				Class<?> type = ClassUtils.getUserClass(context.getTargetClass());
				Method called = context.getMethod();
				Method declared = Objects.requireNonNullElse(
						ReflectionUtils.findMethod(type, called.getName(), called.getParameterTypes()), called);
				return new ScheduledMethod(type, declared, true, !Modifier.isFinal(declared.getModifiers()));
			}
			return (task instanceof ScheduledMethodRunnable call) ? of(call.getTarget(), call.getMethod(), true)
					: of(task, ClassUtils.getMethod(Runnable.class, "run"), AopUtils.isAopProxy(task));
		}

		private static ScheduledMethod of(Object target, Method called, boolean isBean) {
			Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(target));
			Method method = AopUtils.getMostSpecificMethod(called, type);
			boolean overridable = AopUtils.isJdkDynamicProxy(target)
					|| (method.getModifiers() & (Modifier.FINAL | Modifier.PRIVATE | Modifier.STATIC)) == 0;
			return new ScheduledMethod(type, method, false, isBean && overridable);
		}

		/**
		 * Return a name that is the same at each start. The class of a lambda, such as
		 * {@code Jobs$$Lambda/0x7f}, is not, and becomes {@code Jobs.lambda}.
		 */
		String name() {
			String name = this.type.getName();
			int lambda = name.indexOf("$$Lambda");
			return ((lambda < 0) ? name + "." + this.method.getName() : name.substring(0, lambda) + ".lambda")
				.replace('$', '.');
		}

		boolean has(String annotation) {
			return MergedAnnotations.from(this.method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
				.isPresent(annotation);
		}

	}

}
