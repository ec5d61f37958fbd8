package io.github.dqlite4j.spring.internal.versions;

import java.lang.reflect.Modifier;

import io.github.dqlite4j.r2dbc.DqliteConnectionFactoryProvider;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Lets the connection factory of the application follow the version that a subscriber has
 * selected. The bean keeps its class, so that a pool can still be injected as one.
 */
public final class ConnectionFactoryRouting implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!(bean instanceof ConnectionFactory pool) || !name.equals("connectionFactory")
				|| !DqliteConnectionFactoryProvider.DRIVER.equals(pool.getMetadata().getName())) {
			return bean;
		}
		Mono<Connection> routed = Mono.deferContextual((context) -> Mono
			.from(context.<Selection>getOrEmpty(Selection.class).map(Selection::connections).orElse(pool).create()));
		ProxyFactory proxy = new ProxyFactory(pool);
		proxy.setProxyTargetClass(!Modifier.isFinal(pool.getClass().getModifiers()));
		proxy.addInterface(Routed.class);
		proxy.addAdvice(
				(MethodInterceptor) (call) -> call.getMethod().getName().equals("create") ? routed : call.proceed());
		return proxy.getProxy();
	}

	/**
	 * Marks a factory that follows the selection.
	 */
	public interface Routed {

	}

	/**
	 * A version in the context of a subscriber.
	 *
	 * @param branch its branch, or {@code null} for that of the pool
	 * @param connections opens connections to it
	 */
	public record Selection(@Nullable String branch, ConnectionFactory connections) {
	}

}
