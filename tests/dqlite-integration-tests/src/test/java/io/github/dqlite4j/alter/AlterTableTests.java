package io.github.dqlite4j.alter;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.CaseFile;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the cases in {@code alter}. Those of {@code postgresql.txt} and {@code names.txt}
 * have the answers of PostgreSQL.
 * <p>
 * A case is a title, and a statement on each line. After {@code =>} come the rows, or
 * {@code !} with an SQLState and a part of the message. A statement that fails must
 * change nothing. With {@code @family} in its title, a case starts with {@link #FAMILY}.
 */
class AlterTableTests {

	static final String FAMILY = """
			create table p (id serial primary key, name varchar(20) unique, n int default 3 check (n > 0));
			create table c (id int primary key, p_id int references p on delete cascade);
			create table s (id int, p_id int references p (id) on delete set null);
			create table r (id int, p_name varchar(20) references p (name) on delete restrict);
			create view v as select id, name from p;
			create index p_n on p (n);
			insert into p (name) values ('a'), ('b'), ('gone');
			delete from p where name = 'gone';
			insert into c values (1, 1), (2, 2);
			insert into s values (1, 1), (2, 2);
			insert into r values (1, 'a')""";

	/**
	 * Lets a transaction show that a refused statement has changed nothing.
	 */
	static final String GO_ON = "abortOnError=false";

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	static List<Arguments> cases() throws IOException {
		List<Arguments> cases = new ArrayList<>();
		for (CaseFile file : CaseFile.in("alter")) {
			file.cases().forEach((each) -> cases.add(Arguments.of(each.title(), each.steps())));
		}
		return cases;
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("cases")
	void inATransaction(String title, List<String> steps) throws SQLException {
		run(title, steps, title.contains("@auto"));
	}

	@Tag("slow")
	@ParameterizedTest(name = "{0}")
	@MethodSource("cases")
	void withAutoCommit(String title, List<String> steps) throws SQLException {
		run(title, steps, !title.contains("@transaction"));
	}

	private static void run(String title, List<String> steps, boolean autoCommit) throws SQLException {
		Connection connection = node.connect(autoCommit ? "" : "?" + GO_ON);
		connection.setAutoCommit(autoCommit);
		if (title.contains("@family")) {
			Sql.execute(connection, FAMILY);
		}
		for (String step : steps) {
			check(connection, step);
		}
		connection.setAutoCommit(true);
		assertThat(Sql.rows(connection, "pragma integrity_check")).containsExactly("ok");
		assertThat(Sql.rows(connection, "select name from sqlite_schema"))
			.noneMatch((name) -> name.matches("dqlite_(rebuild|search|guard).*"));
	}

	private static void check(Connection connection, String step) throws SQLException {
		String[] parts = step.split(" =>", -1);
		String expected = (parts.length > 1) ? parts[1].strip() : null;
		if (expected == null) {
			Sql.execute(connection, step);
		}
		else if (expected.startsWith("!")) {
			List<String> before = content(connection);
			assertThatExceptionOfType(SQLException.class).as(step)
				.isThrownBy(() -> Sql.execute(connection, parts[0]))
				.withMessageContaining(expected.substring(6).strip())
				.satisfies((ex) -> assertThat(ex.getSQLState()).as(ex + " for " + step)
					.isEqualTo(expected.substring(1, 6)));
			assertThat(content(connection)).as(step).isEqualTo(before);
		}
		else {
			assertThat(String.join("; ", Sql.rows(connection, parts[0]))).as(step).isEqualTo(expected);
		}
	}

	private static List<String> content(Connection connection) throws SQLException {
		List<String> content = new ArrayList<>(Sql.rows(connection, "select sql from sqlite_schema"));
		for (String table : Sql.rows(connection, "select name from sqlite_schema where type = 'table'")) {
			content.addAll(Sql.rows(connection, SqlParser.verbatim("select * from " + Quoting.name(table))));
		}
		return content;
	}

	@Test
	void runsAsAPreparedStatementAndInBatches() throws SQLException {
		Connection connection = node.connect();
		Sql.execute(connection, FAMILY);
		try (PreparedStatement single = connection.prepareStatement("alter table p add a int, add b int");
				PreparedStatement batch = connection
					.prepareStatement("alter table p drop constraint p_n_check, alter n type text");
				Statement texts = connection.createStatement()) {
			assertThat(single.executeUpdate()).isZero();
			batch.addBatch();
			assertThat(batch.executeBatch()).containsExactly(0);
			texts.addBatch("alter table p drop a, drop name cascade");
			texts.addBatch("truncate s");
			assertThat(texts.executeBatch()).containsExactly(0, 0);
		}
		assertThat(Sql.rows(connection, "select *, typeof(n), (select count(*) from s) from p"))
			.containsExactly("1|3|null|text|0", "2|3|null|text|0");
	}

	@Test
	void isUndoneWithTheTransaction() throws SQLException {
		Connection connection = node.connect();
		Sql.execute(connection, FAMILY);
		List<String> before = content(connection);
		connection.setAutoCommit(false);
		Sql.execute(connection, "alter table p alter n type numeric(9,2), add at timestamp default current_timestamp",
				"drop table p cascade");
		connection.rollback();
		assertThat(content(connection)).isEqualTo(before);
	}

	@Test
	void isRefusedOnAReadOnlyConnection() throws SQLException {
		Connection connection = node.connect();
		Sql.execute(connection, FAMILY);
		connection.setReadOnly(true);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(connection, "truncate c"))
			.withMessageContaining("read-only");
	}

}
