package io.github.dqlite4j.spring.internal.instances;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The method that a task calls.
 *
 * @param type the class of its object, without proxies
 * @param method the method
 * @param reactive whether the task subscribes to its result
 * @param interceptable whether a proxy could act on an annotation of the method
 */
record ScheduledMethod(Class<?> type, Method method, boolean reactive, boolean interceptable) {

	private static final int NOT_OVERRIDABLE = Modifier.FINAL | Modifier.PRIVATE | Modifier.STATIC;

	/**
	 * Return the methods that Spring will schedule for a bean of a class.
	 * @param isOn whether a {@code cron} is known not to be disabled
	 */
	static Stream<ScheduledMethod> declaredBy(Class<?> type, Predicate<String> isOn) {
		if (!AnnotationUtils.isCandidateClass(type, Scheduled.class)) {
			return Stream.empty();
		}
		return MethodIntrospector
			.selectMethods(type,
					(ReflectionUtils.MethodFilter) (method) -> AnnotatedElementUtils
						.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)
						.stream()
						.map(Scheduled::cron)
						.anyMatch(isOn))
			.stream()
			.map((method) -> new ScheduledMethod(type, method,
					KotlinDetector.isSuspendingFunction(method)
							|| ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType()) != null,
					// the proxy of an interface can intercept a final method
					(method.getModifiers() & NOT_OVERRIDABLE) == 0
							|| !ClassUtils.getInterfaceMethodIfPossible(method, type).equals(method)));
	}

	/**
	 * Return the method of a task that Spring has made.
	 */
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
		boolean overridable = AopUtils.isJdkDynamicProxy(target) || (method.getModifiers() & NOT_OVERRIDABLE) == 0;
		return new ScheduledMethod(type, method, false, isBean && overridable);
	}

	/**
	 * Return a name that is the same at each start. The class of a lambda, such as
	 * {@code Jobs$$Lambda/0x7f}, is not, and becomes {@code Jobs.lambda}.
	 */
	String name() {
		String name = this.type.getName();
		int lambda = name.indexOf("$$Lambda");
		return ((lambda < 0) ? name + "." + this.method.getName() : name.substring(0, lambda) + ".lambda").replace('$',
				'.');
	}

	boolean has(String annotation) {
		return MergedAnnotations.from(this.method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
			.isPresent(annotation);
	}

}
