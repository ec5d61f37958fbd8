package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.function.BooleanSupplier;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Finds the methods with {@link LeaderOnly} and runs them on the leader. A method that
 * can't be run this way is reported when its bean is created.
 */
final class LeaderOnlyInterceptor extends StaticMethodMatcherPointcut implements MethodInterceptor {

	private static final Logger logger = LoggerFactory.getLogger(LeaderOnlyInterceptor.class);

	private static final Set<String> PUBLISHERS = Set.of("reactor.core.publisher.Mono", "reactor.core.publisher.Flux");

	private final ListableBeanFactory beans;

	private final BooleanSupplier usesCluster;

	/**
	 * Create an interceptor.
	 * @param beans contains the {@link ClusterObserver} and the {@link LocalNode}
	 * @param usesCluster whether the application uses the cluster, and not a data source
	 * of a test
	 */
	LeaderOnlyInterceptor(ListableBeanFactory beans, BooleanSupplier usesCluster) {
		this.beans = beans;
		this.usesCluster = usesCluster;
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		if (!AnnotatedElementUtils.hasAnnotation(AopUtils.getMostSpecificMethod(method, targetClass),
				LeaderOnly.class)) {
			return false;
		}
		String name = "The method " + targetClass.getSimpleName() + "." + method.getName() + " is @LeaderOnly, but ";
		if (method.getReturnType() != void.class && !isReactive(method)) {
			throw new DqliteConfigurationException(name + "returns a value, which the other instances don't have.",
					"Change its return type to void, Mono or Flux.");
		}
		if (this.beans.getBeanNamesForType(LocalNode.class, true, false).length == 0) {
			throw new DqliteConfigurationException(
					name + "this application connects to a cluster and has no node that could be the leader.",
					"Remove the annotation, and use a lock in the database to run the method on one instance.");
		}
		return true;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Method method = invocation.getMethod();
		BooleanSupplier runsHere = () -> !this.usesCluster.getAsBoolean() || isLeader(method);
		if (isReactive(method)) {
			return ReactiveLeaderOnly.invoke((ProxyMethodInvocation) invocation, runsHere);
		}
		return runsHere.getAsBoolean() ? invocation.proceed() : null;
	}

	private static boolean isReactive(Method method) {
		return PUBLISHERS.contains(method.getReturnType().getName());
	}

	private boolean isLeader(Method method) {
		try {
			return this.beans.getBean(ClusterObserver.class).isLeader(this.beans.getBean(LocalNode.class));
		}
		catch (IOException ex) {
			logger.warn("{}.{} did not run, because there is no leader: {}", method.getDeclaringClass().getSimpleName(),
					method.getName(), ex.getMessage());
			return false;
		}
	}

}
