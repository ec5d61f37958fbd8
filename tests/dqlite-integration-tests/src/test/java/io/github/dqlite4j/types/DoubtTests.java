package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What happens to a statement that the driver can't give PostgreSQL's meaning.
 * {@code answers/refusals.txt} lists such statements.
 */
class DoubtTests {

	private static final String DOUBTFUL = "select 1 union select 2 intersect select 2";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String cluster;

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.sql");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	@BeforeAll
	static void startNode() {
		cluster = "jdbc:dqlite://" + nodes.single().address() + "/";
	}

	@BeforeEach
	void listen() {
		this.log.start();
		this.logger.setLevel(Level.WARN);
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.log);
		this.logger.setLevel(null);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					create view outdated as select a::text from t // /* verbatim */ alter table t rename to u // select * from outdated | has renamed one of its tables
					update t set gone = false                                                                  | gone IN (0, 'f')
					create schema shop; set search_path = shop; delete from t                                  | public.t SET SCHEMA shop
					""")
	void onlyWarnsOfWhatAnAppliedScriptMayHave(String script, @Nullable String warning) throws SQLException {
		String url = cluster + "applied" + Integer.toHexString(script.hashCode());
		Sql.execute(url,
				"create table t (a int, b int, cost money, doc jsonb, name text, p numeric(9,2), gone boolean, primary key (a, b))",
				"/* verbatim */ create unique index kept on t (name) where gone = 'f'");
		Logger definitions = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.jdbc.internal.definitions");
		definitions.addAppender(this.log);
		try {
			Sql.execute(url, script.split(" // "));
		}
		finally {
			definitions.detachAppender(this.log);
		}
		assertThat(this.log.list).map(ILoggingEvent::getFormattedMessage)
			.hasSize((warning != null) ? 1 : 0)
			.allSatisfy((message) -> assertThat(message).contains(warning));
	}

	@Test
	void debugLogShowsTranslationsAndSteps() throws SQLException {
		this.logger.setLevel(Level.DEBUG);
		Sql.execute(cluster + "debug", "create table t (price numeric(8, 2))", "select price / 4 as p from t",
				"drop table t");
		assertThat(this.log.list).map(ILoggingEvent::getFormattedMessage)
			.contains("select price / 4 as p from t becomes select dqlite_divide(price, 2, 4, 0) as p from t")
			.anyMatch((line) -> line.startsWith("A step of a change of the schema: DROP"));
	}

	@Test
	void refusalLeavesTheTransactionAndItsConnectionInThePool() throws SQLException {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(cluster + "pooled?abortOnError=false");
			try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
				connection.setAutoCommit(false);
				statement.execute("create table t (n integer)");
				statement.execute("insert into t values (7)");
				try (PreparedStatement batch = connection.prepareStatement("insert into t " + DOUBTFUL)) {
					batch.addBatch();
					assertThatExceptionOfType(SQLSyntaxErrorException.class).isThrownBy(batch::executeBatch)
						.withMessageContaining("INTERSECT");
				}
				connection.commit();
			}
		}
		assertThat(Sql.number(cluster + "pooled", "select sum(n) from t")).isEqualTo(7);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void verbatimConnectionHasTheRulesOfSqlite(boolean versions) throws SQLException {
		String url = cluster + "verbatim" + versions + "?versions=" + versions;
		try (Connection connection = DriverManager.getConnection(url + "&verbatim=true");
				Statement statement = connection.createStatement()) {
			statement.execute(
					"create table t (id integer primary key, price numeric(8, 2), paid boolean); insert into t values (1, 10, 'Y')");
			connection.prepareStatement("update t set price = price / 4 where 2 in (" + DOUBTFUL + ")").execute();
		}
		assertThat(Sql.number(url, "select price * 100 from t where typeof(paid) = 'text'")).isEqualTo(200);
		assertThat(this.log.list).isEmpty();
	}

	@Test
	void refusalEndsWhenAnotherConnectionDeclaresTheType() throws SQLException {
		String url = cluster + "changed";
		Sql.execute(url, "create table t (cost money)", "insert into t values (10)");
		try (Connection connection = DriverManager.getConnection(url);
				PreparedStatement update = connection.prepareStatement("update t set cost = cost / 4")) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(update::execute).withMessageContaining("t.cost");
			Sql.execute(url, "alter table t alter column cost type numeric(8, 2)");
			update.execute();
		}
		assertThat(Sql.number(url, "select cost * 100 from t")).isEqualTo(250);
	}

}
