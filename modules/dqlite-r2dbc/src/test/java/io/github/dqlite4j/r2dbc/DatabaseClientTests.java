package io.github.dqlite4j.r2dbc;

import java.util.List;

import io.r2dbc.spi.ConnectionFactories;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.r2dbc.core.DatabaseClient;

import static io.github.dqlite4j.r2dbc.Database.all;
import static io.github.dqlite4j.r2dbc.Database.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for Spring's {@link DatabaseClient} without the starter.
 */
class DatabaseClientTests {

	@AutoClose
	private final Database database = new Database();

	@Test
	void namedParametersAreBound() {
		DatabaseClient client = DatabaseClient.create(ConnectionFactories.get(this.database.url()));
		await(client.sql("insert into item (name) values ('a'), (:name), ('c')").bind("name", "b").then());
		assertThat(all(client.sql("select name from item where id in (:ids) order by id")
			.bind("ids", List.of(2, 3))
			.mapValue(String.class)
			.all())).containsExactly("b", "c");
	}

}
