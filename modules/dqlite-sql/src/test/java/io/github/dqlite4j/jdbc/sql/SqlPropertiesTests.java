package io.github.dqlite4j.jdbc.sql;

import java.util.SplittableRandom;

import io.github.dqlite4j.jdbc.internal.schema.StoredIdentity;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

/**
 * Checks the {@link SqlProperties} with seeded texts and with long ones. The long ones
 * have so many repetitions that quadratic work would not end before the deadline.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class SqlPropertiesTests {

	@Test
	void holdForRandomTexts() {
		checkSeeds(0, 100);
	}

	@Test
	@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
	void holdForManyRandomTexts() {
		checkSeeds(100, Integer.getInteger("dqlite.test.cases", 1_000));
	}

	private static void checkSeeds(int from, int to) {
		for (int seed = from; seed < to; seed++) {
			RandomSql random = new RandomSql(new SplittableRandom(seed)::nextInt);
			String text = (seed % 2 == 0) ? random.statement() : random.damagedScript();
			assertThatCode(() -> SqlProperties.checkAll(text)).as("seed %d: %s", seed, text).doesNotThrowAnyException();
		}
	}

	@Test
	void colonsAreScannedOnce() {
		assertThat(StatementSplitter.endOfFirst(":".repeat(2_000_000) + "; 1")).isEqualTo(2_000_001);
	}

	@ParameterizedTest
	@ValueSource(strings = { "select '~;\n~'", "select 1 /*~;\n~*/", "select [~;\n~]", "select ~1,\n~1",
			"create trigger t begin ~select 1;\n~end" })
	void linesAreScannedOnce(String form) {
		String statement = repeat(form, 1_000_000);
		assertThat(StatementSplitter.split(statement + ";")).map((part) -> part.text().length())
			.containsExactly(statement.length());
	}

	@ParameterizedTest
	@ValueSource(strings = { "create table t (~a unique,~b)", "create table t (a ~not null ~)", "create table t (a ~(~",
			"create table t (id serial primary key~,a serial~)", "create table t (id serial primary key ~check(a)~)",
			"create table t (id int identity(~cycle ~) primary key)" })
	void definitionsAreReadOnce(String form) {
		String sql = repeat(form, 200_000);
		TableDefinition table = TableDefinition.parse(sql);
		assertThat(table.body().end()).isGreaterThanOrEqualTo(sql.length() - 1);
		assertThat(table.rowidAlias()).isNull();
		assertThat(StoredIdentity.firstId(table)).isOne();
	}

	/**
	 * Repeat the parts of a text that are between two tildes.
	 */
	static String repeat(String form, int count) {
		String[] parts = form.split("~");
		StringBuilder text = new StringBuilder();
		for (int i = 0; i < parts.length; i++) {
			text.append(parts[i].repeat((i % 2 == 1) ? count : 1));
		}
		return text.toString();
	}

}
