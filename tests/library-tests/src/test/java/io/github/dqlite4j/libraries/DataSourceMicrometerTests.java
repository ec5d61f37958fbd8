package io.github.dqlite4j.libraries;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * datasource-micrometer: observations of connections, statements and results.
 */
@LibraryTest("libraries=net.ttddyy,micrometer")
@Tag("slow")
class DataSourceMicrometerTests {

	private static final Set<String> observed = ConcurrentHashMap.newKeySet();

	@Autowired
	private JdbcClient jdbc;

	@Autowired
	private TransactionTemplate transactions;

	@Test
	void observesStatements() {
		this.jdbc.sql("create table item (id integer primary key autoincrement, name text)").update();
		this.transactions.executeWithoutResult(
				(status) -> this.jdbc.sql("insert into item (name) values (?)").param("pen").update());
		assertThat(this.jdbc.sql("select name from item").query(String.class).list()).containsExactly("pen");
		assertThat(observed).contains("jdbc.connection", "jdbc.query", "jdbc.result-set");
	}

	@Configuration(proxyBeanMethods = false)
	static class Observations {

		@Bean
		ObservationHandler<Observation.Context> names() {
			return new ObservationHandler<>() {

				@Override
				public void onStop(Observation.Context context) {
					observed.add(context.getName());
				}

				@Override
				public boolean supportsContext(Observation.Context context) {
					return true;
				}

			};
		}

	}

}
