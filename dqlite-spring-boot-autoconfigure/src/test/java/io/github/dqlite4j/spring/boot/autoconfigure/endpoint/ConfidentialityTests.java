package io.github.dqlite4j.spring.boot.autoconfigure.endpoint;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsEndpoint;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests what the log and the endpoints give away.
 */
@ExtendWith(OutputCaptureExtension.class)
class ConfidentialityTests {

	private static final String VALUE = "ann@example.org";

	@Test
	void logAndEndpointHaveNeitherValuesNorTheSecret(@TempDir Path directory, CapturedOutput output) {
		String secret = ClusterSecret.generate().text();
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
							DqliteClusterAutoConfiguration.class, DqliteEndpointAutoConfiguration.class))
			.withPropertyValues("management.endpoints.web.exposure.include=dqlite",
					"spring.datasource.dqlite.node.data-dir=" + directory, "spring.datasource.dqlite.secret=" + secret,
					"spring.datasource.dqlite.slow-query-threshold=1ms")
			.run((context) -> {
				DataSource pool = context.getBean(DataSource.class);
				try (Connection holder = pool.getConnection(); Connection waiter = pool.getConnection()) {
					Sql.execute(holder, "create table person (mail text primary key)");
					holder.setAutoCommit(false);
					Sql.execute(holder, "insert into person values ('" + VALUE + "')",
							"select count(*) from generate_series(1, 100000) n, person where mail <> n || '" + VALUE
									+ "'");
					assertThatExceptionOfType(SQLException.class)
						.isThrownBy(() -> Sql.execute(waiter, "set lock_timeout = '50ms'",
								"insert into person values ('" + VALUE + "')"))
						.withMessageContaining("person")
						.withMessageNotContaining(VALUE);
					assertThat(context.getBean(DqliteEndpoint.class).cluster().toString()).contains("person")
						.doesNotContain(VALUE, secret);
				}
			});
		assertThat(output).contains("Slow statement").doesNotContain(VALUE, secret);
	}

	/**
	 * Boot's default access allows all operations of an exposed endpoint.
	 */
	@Test
	void endpointsOnlyRead() {
		for (Class<?> endpoint : List.of(DqliteEndpoint.class, VersionsEndpoint.class)) {
			assertThat(endpoint.getDeclaredMethods())
				.noneMatch((method) -> method.isAnnotationPresent(WriteOperation.class)
						|| method.isAnnotationPresent(DeleteOperation.class));
		}
	}

}
