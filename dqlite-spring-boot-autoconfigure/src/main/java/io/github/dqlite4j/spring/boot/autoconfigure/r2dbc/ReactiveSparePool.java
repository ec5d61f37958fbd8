package io.github.dqlite4j.spring.boot.autoconfigure.r2dbc;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

import io.github.dqlite4j.r2dbc.internal.LockHolders;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.InjectedBeans;
import io.github.dqlite4j.spring.internal.pool.spare.ReactiveLender;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans.Part;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.pool.PoolingConnectionFactoryProvider;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Option;
import io.r2dbc.spi.Wrapped;
import org.aopalliance.intercept.MethodInterceptor;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.boot.r2dbc.OptionsCapableConnectionFactory;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcProperties;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;

/**
 * Gives Boot's pool the copies from which {@link ReactiveLender} serves a subscriber that
 * already holds a connection. The bean keeps its class.
 * <p>
 * A pool does not reveal its configuration. So one that the application has built is left
 * alone: a copy would silently lack its {@code postAllocate}.
 */
final class ReactiveSparePool implements DestructionAwareBeanPostProcessor, PriorityOrdered {

	private static final Logger logger = LoggerFactory.getLogger(ReactiveSparePool.class);

	private final ConfigurableListableBeanFactory beans;

	private final Map<Object, ReactiveLender> spares = new ConcurrentHashMap<>();

	ReactiveSparePool(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!(bean instanceof ConnectionPool pool) || !(driver(pool) instanceof LockHolders holders)) {
			return bean;
		}
		R2dbcProperties properties = isBuiltByBoot(name) ? InjectedBeans.find(this.beans, name, R2dbcProperties.class)
				: null;
		if (properties == null) {
			warn(name, "the settings of a pool that the application builds can't be read");
			return bean;
		}
		SpareLoans loans = new SpareLoans(name, pool.getMetrics().orElseThrow().getMaxAllocatedSize(), 1);
		Map<Part, ConnectionPool> copies = new EnumMap<>(Part.class);
		for (Part part : Part.values()) {
			copies.put(part, emptyCopy(pool, properties.getPool(), part, loans.size(part)));
		}
		ReactiveLender lender = new ReactiveLender(pool, copies, loans, holders);
		this.spares.put(bean, lender);
		Mono<Connection> routed = Mono.deferContextual(lender::borrow);
		ProxyFactory proxy = new ProxyFactory(pool);
		proxy.setProxyTargetClass(true);
		proxy.addAdvice(
				(MethodInterceptor) (call) -> call.getMethod().getName().equals("create") ? routed : call.proceed());
		try {
			return proxy.getProxy();
		}
		catch (AopConfigException ex) {
			warn(name, "Spring can't make a proxy of it (" + ex.getMostSpecificCause() + ")");
			return bean;
		}
	}

	private static void warn(String name, String reason) {
		logger.warn("The pool {} gets no spare pool, because {}. Under load, REQUIRES_NEW or NOT_SUPPORTED "
				+ "can stop all its subscribers. Let Boot build the pool from spring.r2dbc.pool.*, or give it more "
				+ "connections than its subscribers can use at once.", name, reason);
	}

	private static Object driver(Object factory) {
		Object inner = (factory instanceof Wrapped<?> wrapper) ? wrapper.unwrap() : null;
		return (inner != null && inner != factory) ? driver(inner) : factory;
	}

	private boolean isBuiltByBoot(String name) {
		Method method = (this.beans.containsBeanDefinition(name)
				&& this.beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)
						? definition.getResolvedFactoryMethod() : null;
		return method != null
				&& method.getDeclaringClass().getPackageName().equals(R2dbcProperties.class.getPackageName());
	}

	private static ConnectionPool emptyCopy(ConnectionPool pool, R2dbcProperties.Pool settings, Part part,
			int maxSize) {
		ConnectionPoolConfiguration.Builder copy = ConnectionPoolConfiguration.builder(pool.unwrap())
			.initialSize(0)
			.maxSize(maxSize);
		PropertyMapper map = PropertyMapper.get();
		Stream.of(settings.getMaxIdleTime(), part.longestIdle())
			.filter((time) -> time != null && !time.isNegative())
			.min(Duration::compareTo)
			.ifPresent(copy::maxIdleTime);
		map.from(settings.getMaxLifeTime()).to(copy::maxLifeTime);
		Duration wait = settings.getMaxAcquireTime();
		copy.maxAcquireTime((wait == null || wait.isNegative() || wait.isZero()) ? SpareLoans.LONGEST_WAIT : wait);
		map.from(settings.getAcquireRetry()).to(copy::acquireRetry);
		map.from(settings.getMaxCreateConnectionTime()).to(copy::maxCreateConnectionTime);
		map.from(settings.getMaxValidationTime()).to(copy::maxValidationTime);
		map.from(settings.getValidationQuery()).whenHasText().to(copy::validationQuery);
		map.from(settings.getValidationDepth()).to(copy::validationDepth);
		OptionsCapableConnectionFactory factory = OptionsCapableConnectionFactory.unwrapFrom(pool);
		if (factory != null) {
			copy.postAllocate(hook(factory.getOptions(), PoolingConnectionFactoryProvider.POST_ALLOCATE));
			copy.preRelease(hook(factory.getOptions(), PoolingConnectionFactoryProvider.PRE_RELEASE));
		}
		return new ConnectionPool(copy.build());
	}

	@SuppressWarnings("unchecked")
	private static Function<Connection, Publisher<Void>> hook(ConnectionFactoryOptions options, Option<?> option) {
		return (options.getValue(option) instanceof Function<?, ?> hook) ? (Function<Connection, Publisher<Void>>) hook
				: (connection) -> Mono.empty();
	}

	@Override
	public boolean requiresDestruction(Object bean) {
		return bean instanceof ConnectionPool;
	}

	@Override
	public void postProcessBeforeDestruction(Object bean, String name) {
		ReactiveLender lender = this.spares.remove(bean);
		if (lender != null) {
			lender.close();
		}
	}

	/**
	 * Comes first, so that other wrappers see the spare connections too.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

}
