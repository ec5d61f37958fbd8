package io.github.dqlite4j.spring.boot.autoconfigure.hibernate;

import javax.sql.DataSource;

import io.github.dqlite4j.hibernate.DqliteDialect;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.InstanceSettings;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.jpa.autoconfigure.JpaProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of Hibernate for dqlite.
 */
@AutoConfiguration(after = DataSourceAutoConfiguration.class, before = HibernateJpaAutoConfiguration.class)
@ConditionalOnClass({ HibernatePropertiesCustomizer.class, JpaProperties.class, DqliteDialect.class })
@ConditionalOnBean(DataSource.class)
public final class DqliteHibernateAutoConfiguration {

	/**
	 * The parameters are named as Boot's, because the name chooses among several beans.
	 */
	@Bean
	HibernateDefaults dqliteHibernatePropertiesCustomizer(ObjectProvider<JpaProperties> jpaProperties,
			ObjectProvider<DataSource> dataSource, ObjectProvider<JdbcConnectionDetails> connectionDetails,
			Environment environment, ListableBeanFactory beans) {
		return new HibernateDefaults(jpaProperties, dataSource, connectionDetails,
				InstanceSettings.of(environment, beans));
	}

}
