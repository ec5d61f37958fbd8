package io.github.dqlite4j.alter;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warnings of mistakes in a column that PostgreSQL refuses.
 */
class DefinitionWarningTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			create table u (a varchr(20))                         | The unknown type varchr(20) of a
			create table u (a mod)                                | The unknown type mod of a
			alter table t add a string                            | The unknown type string of a
			alter table t alter code type varchr(20)              | The unknown type varchr(20) of code
			alter table t alter m set default 'typo'              | The default 'typo' of m
			alter table t alter m set default 'typo'::mood        | The default 'typo' of m
			create table u (m mood default 'typo')                | The default 'typo' of m
			""")
	void warnsOnce(String statement, String warning) throws SQLException {
		assertThat(warnings(statement)).singleElement().asString().startsWith(warning);
	}

	@Test
	void saysNothingOfKnownTypesAndLabels() throws SQLException {
		assertThat(warnings(
				"""
						create table u (a mood default 'ok', b inet, c money, d interval, e uuid, f jsonb, g xml, h oid, i serial8,
						j timestamp(3) with time zone, k decimal(5, 2) unsigned, l bytea, m timetz, n text[], o "timestamp", p,
						q mood default null, r mood[] default '{ok}', s public.mood, t public.citext);
						alter table t alter m set default 'ok', alter code set default 'typo';
						alter table t alter m drop default;
						create table v as select *, count(*) n from t"""))
			.isEmpty();
	}

	private static List<String> warnings(String statement) throws SQLException {
		Connection connection = node.connect();
		Sql.execute(connection, "create type mood as enum ('ok')", "create table t (code text, m mood)",
				"insert into t values ('abc', 'ok')");
		Logger logger = (Logger) LoggerFactory.getLogger(Refusals.class);
		ListAppender<ILoggingEvent> events = new ListAppender<>();
		events.start();
		logger.addAppender(events);
		try {
			Sql.execute(connection, statement);
		}
		finally {
			logger.detachAppender(events);
		}
		return events.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
	}

}
