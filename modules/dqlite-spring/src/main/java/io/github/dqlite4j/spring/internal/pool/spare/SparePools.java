package io.github.dqlite4j.spring.internal.pool.spare;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool;
import io.github.dqlite4j.spring.internal.pool.ConnectionPools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;

/**
 * Gives each pool that connects to dqlite a {@link SparePool}. The bean becomes a proxy
 * of the pool's class, so that it can still be injected as a {@code HikariDataSource}.
 */
public final class SparePools implements DestructionAwareBeanPostProcessor, PriorityOrdered {

	private static final Logger logger = LoggerFactory.getLogger(SparePools.class);

	private final Map<ConnectionPool, SparePool> spares = new ConcurrentHashMap<>();

	/**
	 * For all pools together, because two threads may use two of them in opposite orders.
	 */
	private final HeldConnections held = new HeldConnections();

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (AopUtils.isAopProxy(bean) || !(ConnectionPools.of(bean) instanceof ConnectionPool.Bounded pool)
				|| !DqliteUrl.accepts(String.valueOf(pool.url()))) {
			return bean;
		}
		if (pool.isSubclassed()) {
			warn(beanName, "a copy would lack the behaviour of " + bean.getClass().getName());
			return bean;
		}
		SparePool spare = new SparePool(beanName, pool, this.held);
		ProxyFactory factory = new ProxyFactory();
		factory.setTarget(bean);
		factory.setProxyTargetClass(true);
		factory.addAdvice(spare);
		try {
			Object proxy = factory.getProxy();
			pool.shareState(proxy);
			this.spares.put(pool, spare);
			return proxy;
		}
		catch (AopConfigException ex) {
			spare.close();
			warn(beanName, "Spring can't make a proxy of it (" + ex.getMostSpecificCause() + ")");
			return bean;
		}
	}

	private static void warn(String beanName, String reason) {
		logger.warn("The pool {} gets no spare pool, because {}. Under load, REQUIRES_NEW or NOT_SUPPORTED "
				+ "can stop all its threads. Use the pool's own class on the class path, or give the pool more "
				+ "connections than its threads can use at once.", beanName, reason);
	}

	/**
	 * Replace the spare connections of a pool, if it has any.
	 * @param pool the pool of the application
	 */
	public void evict(ConnectionPool pool) {
		SparePool spare = this.spares.get(pool);
		if (spare != null) {
			spare.evict();
		}
	}

	@Override
	public boolean requiresDestruction(Object bean) {
		return ConnectionPools.of(bean) != null;
	}

	@Override
	public void postProcessBeforeDestruction(Object bean, String beanName) {
		ConnectionPool pool = ConnectionPools.of(bean);
		SparePool spare = (pool != null) ? this.spares.remove(pool) : null;
		if (spare != null) {
			spare.close();
		}
	}

	/**
	 * Comes first, so that other wrappers, as for tracing, see the spare connections too.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

}
