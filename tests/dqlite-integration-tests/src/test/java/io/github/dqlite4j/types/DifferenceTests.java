package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The differences that are logged instead of refused.
 */
@RestoresTimeZone
@Tag("slow")
class DifferenceTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void createTables() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/differences";
		// its JSON column is one that holds numbers as doubles
		Sql.execute(url, "/* verbatim */ " + AnswerTests.ITEM,
				"create table tree (id int primary key, up int references tree on delete cascade)",
				"create table land (code /* no stored form */ char(3), name text)",
				"create table given (id integer primary key, n int)",
				"create table counted (id serial primary key, n int)");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
			select id from item for update wait 1                                 |
			set statement_timeout = 0; set lock_timeout to '0ms'                  |
			set lock_timeout to default; reset statement_timeout                  |
			create table t (a int primary key deferrable initially deferred)      | : Only foreign keys
			create table t (a int, primary key (a) deferrable)                    | : Only foreign keys
			alter table given add unique (n) deferrable initially deferred        |
			create table t (a int references tree deferrable initially deferred)  |
			select sqrt(price) from item                                          |
			create table t (s text default c, b bool default true, n int default null, d date default current_date) |
			create table t (n num); select sum(n) from t                          | t.n: Fractions
			insert into land (code) values (?[text de])                           | land.code: This older CHAR(n)
			update land set code = 'de '                                          | land.code: This older CHAR(n)
			select count(*) from land group by code                               | land.code: This older CHAR(n)
			select distinct code from land                                        | land.code: This older CHAR(n)
			update land set code = name                                           | land.code: This older CHAR(n)
			insert into counted values (default, 1), (?[long 5], 1)               |
			insert into counted (n) values (1)                                    |
			alter table land alter code set not null                              |
			insert into land (code) values ('deu')                                |
			select id from item order by due, name collate "C"                    |
			delete from tree where id = 1 and up = 2                              |
			create table t (a text check (a = lower(a)), at timestamp default now()) |
			""")
	void isLoggedWhereItApplies(String sql, String message) throws Throwable {
		AnswerTests.enterZone("@Europe/Berlin");
		assertLogs(message, () -> run("", sql));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
			select id from item for update skip locked                           | SKIP LOCKED: The statement waits
			delete from item where id in (select id from item for update nowait) | SKIP LOCKED: The statement waits
			""")
	void whatNeedsRowLocksIsLoggedWithoutThem(String sql, String message) throws Throwable {
		assertLogs(message, () -> run("?rowLocks=false", sql));
	}

	private static void assertLogs(String message, Executable work) throws Throwable {
		Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.differences");
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.start();
		logger.addAppender(log);
		logger.setLevel(Level.DEBUG);
		try {
			work.execute();
			log.list.clear();
			work.execute();
		}
		finally {
			logger.detachAppender(log);
			logger.setLevel(null);
		}
		if (message == null) {
			assertThat(log.list).isEmpty();
		}
		else {
			assertThat(log.list).allMatch((line) -> line.getLevel() == Level.DEBUG)
				.anyMatch((line) -> line.getFormattedMessage().contains(message));
		}
	}

	private static void run(String options, String sql) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + options)) {
			connection.setAutoCommit(false);
			for (String step : sql.split("; ")) {
				try (PreparedStatement statement = AnswerTests.prepare(connection, step)) {
					statement.execute();
				}
			}
			connection.rollback();
		}
	}

}
