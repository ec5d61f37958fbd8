package io.github.dqlite4j.jdbc.internal.script;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

class MySqlDefaultsTests {

	@Test
	void aQuotientHasAFraction() throws IOException {
		assertThat(MySqlDefaults.apply("insert /*! ignore */ into t values (5/2/n, 'a/b') /* c/d */"))
			.isEqualTo("insert /*! ignore */ into t values (5 * 1.0 /2 * 1.0 /n, 'a/b') /* c/d */");
	}

	@Test
	void anAssignmentMustNotReadAnEarlierOne() throws IOException {
		assertThatIOException().isThrownBy(() -> MySqlDefaults.apply("update t set a = a + 1, b = `A`"))
			.withMessageContaining("two UPDATE statements");
		assertThat(MySqlDefaults.apply("update t set b = a, a = a + 1")).isEqualTo("update t set b = a, a = a + 1");
	}

	@Test
	void anExclusiveOrIsNotTakenForAPower() throws IOException {
		assertThatIOException().isThrownBy(() -> MySqlDefaults.apply("update t set a = a ^ 2"))
			.withMessageContaining("(a | b) - (a & b)");
		assertThat(MySqlDefaults.apply("select '^'")).isEqualTo("select '^'");
	}

}
