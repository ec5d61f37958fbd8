package io.github.dqlite4j.spring.internal.versions;

import javax.sql.DataSource;

import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Wraps the data source of the application in a {@link VersionedDataSource}.
 */
public final class VersionedDataSourceBeanPostProcessor implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		return (bean instanceof DataSource source && name.equals("dataSource")) ? new VersionedDataSource(source)
				: bean;
	}

}
