package io.github.dqlite4j.spring.boot.autoconfigure.libraries.internal;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.internal.libraries.ErrorCodesPostProcessor;
import io.github.dqlite4j.spring.internal.libraries.LibraryStoresPostProcessor;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * Fits those libraries to dqlite whose classes the starter does not need.
 */
@AutoConfiguration(after = DqliteDataSourceAutoConfiguration.class)
@ConditionalOnClass(JdbcOperations.class)
public final class DqliteLibrariesAutoConfiguration {

	@Bean
	static LibraryStoresPostProcessor dqliteLibraryStoresPostProcessor() {
		return new LibraryStoresPostProcessor();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "org.mybatis.spring.MyBatisExceptionTranslator")
	static class MyBatisConfiguration {

		@Bean
		static ErrorCodesPostProcessor dqliteErrorCodesPostProcessor(BeanFactory beans) {
			return new ErrorCodesPostProcessor(beans);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = QuartzDefaults.PROPERTIES)
	@ConditionalOnBean(DqliteConnectionDetails.class)
	static class QuartzConfiguration {

		@Bean
		static QuartzDefaults dqliteQuartzDefaults() {
			return new QuartzDefaults();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = DbSchedulerDefaults.CUSTOMIZER)
	@ConditionalOnBean(DqliteConnectionDetails.class)
	static class DbSchedulerConfiguration {

		@Bean
		static DbSchedulerDefaults dqliteDbSchedulerDefaults(Environment environment, ResourceLoader resources) {
			return new DbSchedulerDefaults(environment, resources.getClassLoader());
		}

	}

}
