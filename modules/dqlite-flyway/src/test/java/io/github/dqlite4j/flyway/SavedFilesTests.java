package io.github.dqlite4j.flyway;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

import io.github.dqlite4j.testing.Sql;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for scripts as editors and other databases write them.
 */
@ExtendWith(TestDatabaseExtension.class)
class SavedFilesTests {

	private static final String SCRIPT = """
			\\restrict abc
			/* see db/*.sql */ create table t (a text, end integer);
			-- it's a comment
			insert into t (a) values ('two
			lines'), ($x$ä;'${word}$x$), (E'\\';');
			/* old: /* why */ drop table t; */
			# of MySQL, isn't it?
			create trigger ended after insert on t begin update t set end = 1; end;
			COPY t (a) FROM stdin;
			tab\\tand;'quote
			\\N
			\\.
			insert into t (a) values ('last')""";

	@ParameterizedTest
	@CsvSource({ "LF, UTF-8, false", "CR, UTF-8, true", "CRLF, UTF-16LE, true", "CRLF, windows-1252, false" })
	void everyStatementRuns(String lineBreak, Charset encoding, boolean bom, TestDatabase database)
			throws IOException, SQLException {
		String text = SCRIPT.replace("\n", lineBreak.replace("CR", "\r").replace("LF", "\n"));
		Files.writeString(database.directory().resolve("V1__all.sql"), (bom ? "\uFEFF" : "") + text, encoding);
		database.configure().encoding(encoding).placeholders(Map.of("word", "w")).load().migrate();
		assertThat(database.query("select coalesce(a, '-') from t where \"end\" = 1 order by rowid"))
			.containsExactly("two\nlines", "ä;'w", "';", "tab\tand;'quote", "-", "last");
	}

	@ParameterizedTest
	@CsvSource({ "UTF-16LE", "UTF-16", "windows-1252" })
	void otherEncodingIsReported(Charset encoding, TestDatabase database) throws IOException {
		String text = encoding.equals(StandardCharsets.UTF_16LE) ? "create table t (a);" : "create table ä (a);";
		Files.writeString(database.directory().resolve("V1__saved.sql"), text, encoding);
		assertThatExceptionOfType(FlywayException.class).isThrownBy(() -> database.flyway().migrate())
			.withMessageContaining("V1__saved.sql")
			.withMessageContaining("flyway.encoding");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			/* note~create table u (a);           | line 3: The comment /* note is never closed
			\\i other.sql                          | line 3: '\\i other.sql' is a command
			do $$ begin~loop; end $$;             | Line       : 3
			COPY t (a) FROM stdin;~1~2~2~\\.       | The row in line 6
			COPY t (a) FROM stdin;~1~2            | may be cut off
			COPY t FROM stdin (format csv);~1~\\.  | INSERT statements
			""")
	void refusalNamesFileAndLineAndChangesNothing(String rest, String message, TestDatabase database)
			throws SQLException {
		database.script("V1__bad.sql", "create table t (a int unique);\n-- next\n" + rest.replace('~', '\n'));
		assertThatExceptionOfType(FlywayException.class).isThrownBy(() -> database.flyway().migrate())
			.withMessageContaining("V1__bad.sql")
			.withMessageContaining(message);
		assertThat(database.objects()).isEmpty();
	}

	@Test
	void copyWritesTheIdsOfAlways(TestDatabase database) throws SQLException {
		database.script("V1__dump.sql", """
				create table t (id integer not null);
				alter table t alter column id add generated always as identity;
				COPY t (id) FROM stdin;
				7
				\\.
				alter table only t add constraint t_pkey primary key (id);""");
		database.flyway().migrate();
		assertThat(database.query("select id from t")).containsExactly("7");
	}

	@Test
	void pragmasDoNotStayInThePool(TestDatabase database) throws SQLException {
		database.script("V1__off.sql", "pragma foreign_keys = off; pragma case_sensitive_like = on; bad;")
			.script("V1__off.sql.conf", "executeInTransaction=false");
		PooledConnections pool = new PooledConnections(database);
		assertThatExceptionOfType(FlywayException.class)
			.isThrownBy(() -> database.configure().dataSource(pool.dataSource()).mixed(true).load().migrate())
			.withMessageContaining("bad");
		assertThat(pool.connections()).isNotEmpty();
		for (Connection connection : pool.connections()) {
			assertThat(Sql.rows(connection,
					"/* verbatim */ select foreign_keys from pragma_foreign_keys where 'a' like 'A'"))
				.containsExactly("1");
		}
		pool.close();
	}

}
