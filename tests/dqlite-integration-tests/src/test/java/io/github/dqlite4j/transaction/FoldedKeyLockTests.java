package io.github.dqlite4j.transaction;

import java.sql.PreparedStatement;
import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a unique index on {@code lower} or {@code upper} beside transactions with row
 * locks. Beyond ASCII, a query checks an older one.
 */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = { "", "/* verbatim */ " })
class FoldedKeyLockTests {

	private static final String OPTIONS = "busyTimeout=5m";

	private static final String FIRST = "insert into person (id, email) values (1, 'Émile@x.fr')";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@Parameter
	String age;

	@AutoClose
	private SteppedClient first;

	@AutoClose
	private SteppedClient second;

	@BeforeEach
	void createTables() throws Exception {
		Sql.execute(node.url(), "create table person (id bigint primary key, email text)",
				this.age + "create unique index by_mail on person (lower(email))",
				"insert into person values (8, 'a'), (9, 'b')",
				"create table tag (owner bigint, name text, gone boolean default false)",
				this.age + "create unique index by_name on tag (owner, upper(name)) where not gone",
				"insert into tag values (7, 'été', true)");
		this.first = new SteppedClient(node, OPTIONS);
		this.second = new SteppedClient(node, OPTIONS);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					insert into person values (1, 'Émile')           | insert into person values (2, 'émile')
					insert into person values (1, 'Émile')           | insert into person values (2, 'c'), (3, 'éMILE') returning id
					insert into person select 1, 'Émile'             | insert into person select id + 2, 'émile' from person where id = 8
					insert into person values (1, 'Émile')           | update person set email = 'émile' where id = 8
					update person set email = 'Émile' where id = 9   | update person set email = 'émile' where id = 8
					update person set email = 'Émile' where id = 9   | insert into person values (8, 'c') on conflict (id) do update set email = 'émile'
					insert into person values (1, 'kelvin')          | insert into person values (2, '\u212Aelvin')
					insert into tag (owner, name) values (7, 'Été')  | insert into tag (owner, name) values ('7', 'éTÉ')
					insert into tag (owner, name) values (7, 'Été')  | insert into tag (owner, name) select 14 / 2.0, 'été'
					insert into tag (owner, name) values (7, 'Été')  | update tag set gone = false where gone
					""")
	void secondWriterWaitsAndFails(String write, String twin) throws Exception {
		for (boolean autoCommit : List.of(false, true)) {
			this.second.connection.setAutoCommit(autoCommit);
			this.first.runs(write);
			this.second.waitsIn(twin);
			this.first.runs("commit");
			assertThat(this.second.answer()).startsWith("23505");
			if (!autoCommit) {
				this.second.runs("rollback");
				this.first.runs("delete from person", "insert into person values (8, 'a'), (9, 'b')",
						"delete from tag where not gone", "commit");
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "delete from person where id = 1", "update person set email = 'other' where id = 1" })
	void secondWriterWaitsForATwinThatIsBeingRemoved(String removal) throws Exception {
		String twin = "insert into person values (2, 'émile@x.fr')";
		this.first.runs(FIRST, "commit", removal);
		this.second.waitsIn(twin);
		this.first.runs("rollback");
		assertThat(this.second.answer()).startsWith("23505");
		this.second.runs("rollback");
		this.first.runs(removal);
		this.second.waitsIn(twin);
		this.first.runs("commit");
		assertThat(this.second.answer()).isEqualTo("1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "create table city (name citext unique)",
			"create table city (name text); create unique index on city (lower(trim(name)))" })
	void otherKeysThatIgnoreTheCaseWaitToo(String definition) throws Exception {
		Sql.execute(node.url(), definition);
		this.first.runs("insert into city values ('Öl')");
		this.second.runs("insert into city values ('ol')");
		this.second.waitsIn("insert into city values ('öl')");
		this.first.runs("commit");
		assertThat(this.second.answer()).startsWith("23505");
	}

	@Test
	void termMayHaveParentheses() throws Exception {
		this.first.runs("create table city (name text)",
				this.age + "create unique index by_city on city ((lower((name))))", "commit",
				"insert into city values ('Öl')");
		this.second.waitsIn("insert into city values ('öl')");
		this.first.runs("commit");
		assertThat(this.second.answer()).startsWith("23505");
	}

	@Test
	void secondWriterGoesOnAfterARollback() throws Exception {
		this.first.runs(FIRST);
		this.second.waitsIn("insert into person values (2, 'émile@x.fr')");
		this.first.runs("rollback");
		assertThat(this.second.answer()).isEqualTo("1");
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3, 40 })
	void batchWaitsAndFails(int size) throws Exception {
		this.first.runs(FIRST);
		try (PreparedStatement insert = this.second.connection.prepareStatement("insert into person values (?, ?)")) {
			for (int i = 1; i <= size; i++) {
				insert.setLong(1, 10 + i);
				insert.setString(2, (i == size) ? "émile@x.fr" : "n" + i);
				insert.addBatch();
			}
			this.second.waitsIn(insert::executeBatch);
			this.first.runs("commit");
			assertThat(this.second.answer()).startsWith("23505");
		}
	}

	@Test
	void writersOfOtherKeysDoNotWait() throws Exception {
		String known = "insert into person values (5, 'a') on conflict do nothing";
		this.first.runs(FIRST, known,
				"insert into tag values (1, 'Été', false), (null, 'Été', false), (3, 'Été', true)");
		this.second.runs("insert into person values (2, 'emile@x.fr'), (3, null)", known,
				"insert into tag values (2, 'été', false), (null, 'été', false), (3, 'été', false), (1, 'été', true)");
		assertThat(this.second.answerTo("select 1 where pg_try_advisory_xact_lock(hashtext('émile@x.fr')) "
				+ "and pg_try_advisory_xact_lock(hashtextextended('émile@x.fr', 0))"))
			.isEqualTo("[1]");
	}

}
