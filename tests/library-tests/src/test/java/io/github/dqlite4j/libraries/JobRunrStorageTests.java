package io.github.dqlite4j.libraries;

import java.sql.Connection;
import java.sql.DatabaseMetaData;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.jobrunr.DqliteJobRunrAutoConfiguration;
import io.github.dqlite4j.spring.internal.libraries.SkipLockedStorageProvider;
import io.github.dqlite4j.testing.SharedNode;
import org.aopalliance.intercept.MethodInterceptor;
import org.jobrunr.jobs.mappers.JobMapper;
import org.jobrunr.spring.autoconfigure.JobRunrProperties;
import org.jobrunr.storage.StorageProvider;
import org.jobrunr.storage.sql.sqlite.SqLiteStorageProvider;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for the choice of JobRunr's storage.
 */
class JobRunrStorageTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void followsTheRowLocksOfTheConnectionsThoughAWrapperReportsAnotherUrl(boolean rowLocks) {
		String plain = SharedNode.createDatabase().split("[?]")[0];
		DataSource real = new DriverManagerDataSource(plain + "?rowLocks=" + rowLocks);
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(DqliteJobRunrAutoConfiguration.class))
			.withBean(DataSource.class, () -> reporting(plain + "?rowLocks=" + !rowLocks, DataSource.class, real))
			.withBean(DqliteConnectionDetails.class, () -> () -> DqliteUrl.parse(plain))
			.withBean(JobMapper.class, () -> mock(JobMapper.class))
			.withBean(JobRunrProperties.class)
			.run((context) -> assertThat(context.getBean(StorageProvider.class))
				.isInstanceOf(rowLocks ? SkipLockedStorageProvider.class : SqLiteStorageProvider.class));
	}

	private static <T> T reporting(String url, Class<T> type, T target) {
		ProxyFactory proxy = new ProxyFactory(type, (MethodInterceptor) (call) -> switch (call.getMethod().getName()) {
			case "getURL" -> url;
			case "getConnection" -> reporting(url, Connection.class, (Connection) call.proceed());
			case "getMetaData" -> reporting(url, DatabaseMetaData.class, (DatabaseMetaData) call.proceed());
			default -> call.proceed();
		});
		proxy.setTarget(target);
		return type.cast(proxy.getProxy());
	}

}
