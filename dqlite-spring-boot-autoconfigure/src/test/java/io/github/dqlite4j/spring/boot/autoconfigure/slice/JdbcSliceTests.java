package io.github.dqlite4j.spring.boot.autoconfigure.slice;

import java.nio.file.Path;

import io.github.dqlite4j.spring.internal.node.LocalNode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JdbcTest @JdbcTest} without any configuration.
 */
class JdbcSliceTests {

	@Test
	void usesANodeWithADirectoryOfItsOwn() {
		TestContext test = new TestContextManager(Slice.class).getTestContext();
		ApplicationContext context = test.getApplicationContext();
		JdbcClient jdbc = context.getBean(JdbcClient.class);
		assertThat(jdbc.sql("SELECT sqlite_version()").query(String.class).single()).startsWith("3.");
		Path directory = context.getBean(LocalNode.class).dataDirectory();
		assertThat(directory).isNotEmptyDirectory().isNotEqualTo(Path.of("data").toAbsolutePath());
		test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		assertThat(directory).doesNotExist();
	}

	@JdbcTest(properties = "spring.flyway.enabled=false")
	static class Slice {

	}

}
