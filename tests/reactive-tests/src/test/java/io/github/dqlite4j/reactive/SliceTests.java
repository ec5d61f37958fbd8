package io.github.dqlite4j.reactive;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.r2dbc.test.autoconfigure.DataR2dbcTest;
import org.springframework.core.env.Environment;

import static io.github.dqlite4j.reactive.ApplicationTests.await;
import static io.github.dqlite4j.reactive.ApplicationTests.names;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that Boot's slice gets a node of its own, with the migrations.
 */
@Tag("slow")
@DataR2dbcTest
class SliceTests {

	@Test
	void repositoryWorks(@Autowired Catalog catalog, @Autowired Environment environment) {
		await(catalog.saveAll(List.of(Product.of("a_b", "1"), Product.of("axb", "1"))));
		assertThat(names(catalog.findByNameContaining("_"))).containsExactly("a_b");
		assertThat(environment.getProperty("spring.datasource.dqlite.node.data-dir")).contains("dqlite-test-");
	}

}
