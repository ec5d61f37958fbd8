package io.github.dqlite4j.types;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.jdbc.internal.definitions.indexes.OldIndexes;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.Nodes;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the schema keeps for an index: in a new cluster, during an upgrade, and from
 * earlier releases.
 */
@Tag("slow")
class StoredIndexTests {

	private static final String TABLE = "create table t (a int, n text, gone boolean, at timestamptz, state varchar(9))";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static Connection connect(String address) throws SQLException {
		Connection connection = DriverManager.getConnection("jdbc:dqlite://" + address + "/app?" + AnswerTests.GO_ON);
		connection.setAutoCommit(false);
		return connection;
	}

	private static String stored(Connection connection, String name) throws SQLException {
		return AnswerTests.run(connection, "select sql from sqlite_schema where name = '" + name + "'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "(a, n desc)", "(n) where not gone", "(n) where at is null and gone = false",
			"(a) where state in ('new', 'paid') and a > 0", "((a + 1), coalesce(a, 0))", "(length(n))" })
	void anIndexStaysPlainWhereThatIsExact(String body) throws SQLException {
		try (Connection connection = connect(nodes.single().address())) {
			AnswerTests.run(connection, TABLE);
			AnswerTests.run(connection, "create index i on t " + body);
			assertThat(stored(connection, "i")).isEqualTo("CREATE INDEX i on t " + body);
		}
	}

	@Test
	void duringAnUpgradeOnlyAUniqueIndexHasToWait() throws IOException, SQLException {
		try (EarlierEngineProxy earlier = EarlierEngineProxy.withoutForms(nodes.single().address());
				Connection connection = connect(earlier.address())) {
			AnswerTests.check(connection, "create table t (n text, mail citext)");
			AnswerTests.check(connection, "create unique index u on t (lower(n)) => !0A500 rolling upgrade");
			AnswerTests.check(connection, "create index i on t (lower(n))");
			assertThat(stored(connection, "i")).isEqualTo("CREATE INDEX i on t (lower(n))");
			assertThat(stored(connection, "t")).contains("citext COLLATE NOCASE");
			assertThat(AnswerTests.run(connection, "explain select * from t where lower(n) = 'é'"))
				.contains("SEARCH t USING INDEX i");
			AnswerTests.check(connection, "insert into t values ('É', 'Émile') => 1");
			AnswerTests.check(connection, "select count(*) from t where lower(n) = 'é' and mail like 'é%' => 1");
		}
	}

	@Test
	void aScriptMayRepeatAnOlderIndexThatWouldBeRefused() throws SQLException {
		try (Connection connection = connect(nodes.single().address())) {
			AnswerTests.check(connection, TABLE);
			AnswerTests.check(connection, "old: create index i on t (date(at))");
			AnswerTests.check(connection, "create index if not exists i on t ((at::date))");
			AnswerTests.check(connection, "create index if not exists j on t ((at::date)) => !42P17");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
			(lower(n))                                     | (lower(n))
			(a) WHERE state > 'low'                        | (a) WHERE state > 'low'
			(CAST(n AS REAL))                              | (CAST(n AS DOUBLE PRECISION))
			(a, n DESC)                                    |
			(iif(typeof(n) = 'text', substr(n, 1, 7), n))  |
			""")
	void aConversionRepeatsWhatWasWritten(String stored, String written) throws SQLException {
		String start = "CREATE UNIQUE INDEX i ON t ";
		assertThat(OldIndexes.written(start + stored)).isEqualTo((written != null) ? start + written : null);
	}

}
