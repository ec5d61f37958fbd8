package io.github.dqlite4j.libraries;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.p6spy.engine.common.PreparedStatementInformation;
import com.p6spy.engine.event.JdbcEventListener;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * P6Spy: statements with their values.
 */
@LibraryTest("libraries=com.github.gavlyukovskiy")
class P6SpyTests {

	private static final List<String> statements = new CopyOnWriteArrayList<>();

	@Autowired
	private JdbcClient jdbc;

	@Test
	void interceptsStatementsWithTheirValues() {
		this.jdbc.sql("create table item (id integer primary key autoincrement, name text)").update();
		GeneratedKeyHolder keys = new GeneratedKeyHolder();
		this.jdbc.sql("insert into item (name) values (?)").param("pen").update(keys, "id");
		assertThat(keys.getKey()).isEqualTo(1L);
		assertThat(statements).contains("insert into item (name) values ('pen')");
	}

	@Configuration(proxyBeanMethods = false)
	static class Listener {

		@Bean
		JdbcEventListener statements() {
			return new JdbcEventListener() {

				@Override
				public void onAfterExecuteUpdate(PreparedStatementInformation statement, long nanos, int rows,
						@Nullable SQLException ex) {
					statements.add(statement.getSqlWithValues());
				}

			};
		}

	}

}
