package io.github.dqlite4j.spring.internal.libraries;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool;
import io.github.dqlite4j.spring.internal.pool.ConnectionPools;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.SQLErrorCodesFactory;

/**
 * Gives the data sources for dqlite the error codes of PostgreSQL. MyBatis, and whoever
 * else translates exceptions by these codes, finds them by the product name, and Spring
 * has none for SQLite. It opens no connection.
 */
public final class ErrorCodesPostProcessor implements BeanPostProcessor, SmartInitializingSingleton, DisposableBean {

	private final BeanFactory beans;

	private final Set<String> names = ConcurrentHashMap.newKeySet();

	/**
	 * Spring refers to its registrations softly, and would look the product name up again
	 * once the garbage collector has taken one. It can't take those that are held here.
	 */
	private final Map<DataSource, Map.Entry<?, ?>> registrations = new ConcurrentHashMap<>();

	/**
	 * Create the post-processor.
	 * @param beans the factory of the data sources
	 */
	public ErrorCodesPostProcessor(BeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof DataSource source && isDqlite(source)) {
			this.names.add(name);
		}
		return bean;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof DataSource source && this.names.contains(name)) {
			register(source);
		}
		return bean;
	}

	/**
	 * A later post-processor may have wrapped a data source.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		for (String name : this.names) {
			if (this.beans.containsBean(name) && this.beans.isSingleton(name)
					&& this.beans.getBean(name) instanceof DataSource source) {
				register(source);
			}
		}
	}

	private boolean isDqlite(@Nullable DataSource source) {
		if (source == null) {
			return false;
		}
		if (source instanceof DqliteDataSource || this.registrations.containsKey(source)) {
			return true;
		}
		if (source instanceof DelegatingDataSource wrapper) {
			return isDqlite(wrapper.getTargetDataSource());
		}
		ConnectionPool pool = ConnectionPools.of(source);
		return pool != null && DqliteUrl.accepts(String.valueOf(pool.url()));
	}

	private void register(DataSource source) {
		SQLErrorCodesFactory factory = SQLErrorCodesFactory.getInstance();
		factory.registerDatabase(source, "PostgreSQL");
		if (new DirectFieldAccessor(factory).getPropertyValue("dataSourceCache") instanceof Map<?, ?> cache) {
			for (Map.Entry<?, ?> entry : cache.entrySet()) {
				if (source.equals(entry.getKey())) {
					this.registrations.put(source, entry);
				}
			}
		}
	}

	@Override
	public void destroy() {
		this.registrations.keySet().forEach(SQLErrorCodesFactory.getInstance()::unregisterDatabase);
		this.registrations.clear();
	}

}
