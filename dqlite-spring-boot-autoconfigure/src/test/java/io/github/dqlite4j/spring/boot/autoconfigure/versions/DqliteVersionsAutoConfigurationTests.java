package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.internal.versions.VersionedDataSource;
import io.github.dqlite4j.versions.Versions;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link DqliteVersionsAutoConfiguration}.
 */
class DqliteVersionsAutoConfigurationTests {

	private final ApplicationContextRunner context = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteVersionsAutoConfiguration.class))
		.withBean("dataSource", DataSource.class, () -> mock(DataSource.class));

	@Test
	void isDisabledByDefault() {
		this.context.run((context) -> assertThat(context).doesNotHaveBean(VersionsTemplate.class)
			.getBean(DataSource.class)
			.isNotInstanceOf(VersionedDataSource.class));
	}

	@Test
	void backsOffWithoutTheModule() {
		this.context.withPropertyValues("spring.datasource.dqlite.versions.enabled=true")
			.withClassLoader(new FilteredClassLoader(Versions.class.getPackageName()))
			.run((context) -> assertThat(context).hasNotFailed()
				.doesNotHaveBean(VersionsTemplate.class)
				.getBean(DataSource.class)
				.isNotInstanceOf(VersionedDataSource.class));
	}

}
