package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.util.function.BooleanSupplier;

import org.aopalliance.intercept.MethodInvocation;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.aop.ProxyMethodInvocation;

/**
 * Runs a {@link LeaderOnly} method that returns a publisher. Spring calls such a
 * scheduled method once and subscribes for each run, so each subscriber asks who leads.
 */
final class ReactiveLeaderOnly {

	private ReactiveLeaderOnly() {
	}

	/**
	 * Return what the method returns on the leader, and an empty publisher elsewhere.
	 * @param runsHere may block
	 */
	static Object invoke(ProxyMethodInvocation invocation, BooleanSupplier runsHere) {
		Flux<Object> run = Mono.fromSupplier(runsHere::getAsBoolean)
			.subscribeOn(Schedulers.boundedElastic())
			.flatMapMany((here) -> here ? proceed(invocation.invocableClone()) : Flux.empty());
		return (invocation.getMethod().getReturnType() == Mono.class) ? run.singleOrEmpty() : run;
	}

	private static Publisher<?> proceed(MethodInvocation invocation) {
		try {
			return (invocation.proceed() instanceof Publisher<?> work) ? work : Flux.empty();
		}
		catch (Throwable ex) {
			return Flux.error(ex);
		}
	}

}
