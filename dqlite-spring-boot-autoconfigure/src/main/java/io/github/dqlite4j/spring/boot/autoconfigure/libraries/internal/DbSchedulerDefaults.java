package io.github.dqlite4j.spring.boot.autoconfigure.libraries.internal;

import java.util.Objects;
import java.util.Optional;

import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Gives db-scheduler its SQL for PostgreSQL if it polls with {@code lock-and-fetch},
 * unless the application has chosen SQL or a data source for it. It has no such SQL for
 * the product name {@code SQLite}, and would not start.
 */
final class DbSchedulerDefaults implements BeanPostProcessor {

	static final String CUSTOMIZER = "com.github.kagkarlsson.scheduler.boot.config.DbSchedulerCustomizer";

	private static final String POSTGRESQL = "com.github.kagkarlsson.scheduler.jdbc.PostgreSqlJdbcCustomization";

	private static final String SQL = "jdbcCustomization";

	private final Binder settings;

	private final @Nullable ClassLoader loader;

	private final Class<?> customizer;

	DbSchedulerDefaults(Environment environment, @Nullable ClassLoader loader) {
		this.settings = Binder.get(environment);
		this.loader = loader;
		this.customizer = ClassUtils.resolveClassName(CUSTOMIZER, loader);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!this.customizer.isInstance(bean) || !locksAndFetches() || chooses(bean, SQL)
				|| chooses(bean, "dataSource")) {
			return bean;
		}
		// the stored times keep the meaning that they have with the other strategy
		boolean utc = this.settings.bind("db-scheduler.always-persist-timestamp-in-utc", Boolean.class)
			.orElseGet(() -> false);
		Object sql = BeanUtils.instantiateClass(
				Objects.requireNonNull(ClassUtils.getConstructorIfAvailable(
						ClassUtils.resolveClassName(POSTGRESQL, this.loader), boolean.class, boolean.class)),
				false, utc);
		MethodInterceptor choice = (call) -> call.getMethod().getName().equals(SQL) ? Optional.of(sql) : call.proceed();
		ProxyFactory proxy = new ProxyFactory(bean);
		proxy.addAdvice(choice);
		return proxy.getProxy(this.loader);
	}

	private boolean locksAndFetches() {
		BindResult<String> strategy = this.settings.bind("db-scheduler.polling-strategy", String.class);
		return strategy.isBound() && strategy.get().matches("(?i)lock.?and.?fetch");
	}

	private boolean chooses(Object bean, String method) {
		return !Optional.empty()
			.equals(ReflectionUtils.invokeMethod(ClassUtils.getMethod(this.customizer, method), bean));
	}

}
