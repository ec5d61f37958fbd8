package io.github.dqlite4j.node;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The indexes that the log of slow statements and EXPLAIN propose.
 */
class IndexProposalTests {

	/**
	 * Replaces the {@code @} of a statement.
	 */
	private static final String SLOW = "(with recursive r(i) as (select 1 union all select i + 1 from r where i < 50000)"
			+ " select count(*) from r) > 0";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.sql.slow");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	@BeforeAll
	static void createTables() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/proposals";
		Sql.execute(url, """
				create type mood as enum ('sad', 'ok');
				create table t (id bigint primary key, status text, name varchar(20), n int, made timestamp,
				  seen timestamptz, day date, code char(8), ref uuid, mood mood, "Order" int, doc jsonb,
				  total numeric(12, 2));
				create index by_status on t (status); create index by_made on t (made);
				create table u (id bigint primary key, t_id bigint, made timestamp);
				create view v as select id, n + 1 as n from t;
				insert into t values (1, 'private', 'private', 1, '2026-01-01', '2026-01-02', '2026-01-01', 'a',
				  '00000000-0000-0000-0000-000000000007', 'ok', 1, '{}', 12.5);
				insert into u values (1, 1, '2026-01-01')""");
	}

	@BeforeEach
	void listen() {
		this.log.start();
		this.logger.setLevel(Level.WARN);
		this.logger.setAdditive(false);
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.log);
		this.logger.setAdditive(true);
		this.logger.setLevel(null);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					select * from t where @ and name = 'private'                                   | t (name)
					select * from t x where @ and x.n > 0 and (x.name = 'private')                 | t (name, n)
					select * from t where @ and status = 'private' order by made desc limit 20     | t (status, made)
					select * from t where @ and status = 'private' order by seen, id fetch first 5 rows only | t (status, seen)
					select * from t where @ and name = 'private' order by made desc limit 20       | t (name, made)
					select * from t where @ and name = 'private' and made < '2027-01-01' order by made desc limit 20 | t (name, made)
					select * from t where @ and name = 'private' and id > 0 order by id limit 20   | t (name)
					select * from t left join u on u.id = t.n where @ and name = 'private' order by t.made limit 20 | t (name, made)
					select * from t where @ and lower(name) = 'private' and n <> 2 and n = id      | t (lower(name))
					select * from t x where @ and upper(x.name) = upper('private')                 | t (upper(name))
					select * from t where @ and ref = cast('00000000-0000-0000-0000-000000000007' as uuid) | t (ref)
					select * from t where @ order by day limit 20                                  | t (day)
					select * from t where @ and seen between '2026-01-01' and '2026-02-01'         | t (seen)
					select * from t where @ and day = '2026-01-01'                                 | t (day)
					select * from t where @ and n > 0 order by day                                 | t (n)
					select * from t where @ and code = 'a'                                         | t (code)
					select * from t where @ and mood = 'ok'                                        | t (mood)
					select * from t where @ and ref = '00000000-0000-0000-0000-000000000007'       | t (ref)
					select * from t where @ and "Order" in (1, 2)                                  | t (Order)
					select * from t where @ and total = 12.5                                       | t (total)
					select * from t where @ order by total desc limit 5                            | t (total)
					update t set n = 2 where @ and name = 'private'                                | t (name)
					delete from t where @ and seen < '2027-01-01'                                  | t (seen)
					select * from t left join u on u.t_id = t.id where @                           | u (t_id)
					select * from u join t on u.id = t.id where @ and t_id = 1                     | u (t_id)
					select * from t where @                                                        |
					select * from t where @ and status = 'private'                                 |
					select * from t where @ and (name = 'private' or n = 1)                        |
					select * from t where @ and length(name) = 7 and n <> 2 and n = id             |
					select * from t where @ and made < '2027-01-01' order by made desc limit 20    |
					select * from t where @ and doc = '{}' and n not in (5)                        |
					select * from t where @ and n > 0 order by id                                  |
					select * from t where @ and id in (1, 2) and n = 1 order by day                |
					select * from t where @ and status in ('private', 'b') order by day            |
					select -n as n from t where @ and status = 'private' order by n                |
					select n, rank() over (order by day) from t where @ order by n                 |
					select distinct on (n) * from t where @ order by n, day                        |
					select * from v t where @ and n = 2                                            |
					with u as (select n as t_id from t u) select * from u where @ and t_id = 1     |
					select * from t left join u on u.made = t.made where @                         |
					""")
	void proposedIndexIsUsed(String statement, String expected) throws SQLException {
		String sql = statement.replace("@", SLOW);
		for (String options : List.of("", "&unicodeOrder=true")) {
			try (Connection connection = DriverManager.getConnection(url + "?slowQueryThreshold=1ms" + options)) {
				connection.setAutoCommit(false);
				this.log.list.clear();
				Sql.execute(connection, sql);
				String line = this.log.list.get(0).getFormattedMessage();
				assertThat(line).doesNotContain("private");
				if (expected == null) {
					assertThat(line).doesNotContain("proposed");
					continue;
				}
				assertThat(line.replace("\"", "")).endsWith(" | proposed index: CREATE INDEX ON " + expected);
				String index = line.substring(line.indexOf("CREATE INDEX"));
				assertThat(proposalOfExplain(connection, sql)).isEqualTo("Proposed index: " + index + ";");
				Sql.execute(connection, index);
				assertThat(proposalOfExplain(connection, sql)).isEmpty();
				assertThat(Sql.rows(connection, "explain " + sql)).asString()
					.containsIgnoringCase("INDEX "
							+ expected.replaceAll("(?<=lower|upper)\\(\\w+", "").replaceAll("\\W+", "_") + "idx");
				connection.rollback();
			}
		}
	}

	private static String proposalOfExplain(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute("explain " + sql);
			return (statement.getWarnings() != null) ? statement.getWarnings().getMessage() : "";
		}
	}

}
