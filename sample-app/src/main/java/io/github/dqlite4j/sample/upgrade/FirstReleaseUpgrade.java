package io.github.dqlite4j.sample.upgrade;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;

import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ScriptUtils;
import org.springframework.stereotype.Component;

/**
 * Converts a database of the first release, whose migrations V1 and V2 had another text.
 * In one transaction, the tables become those of today's V1 and the history gets today's
 * checksums. Flyway then validates as usual, and rejects every other checksum.
 */
@Component
class FirstReleaseUpgrade implements Callback {

	private static final Logger logger = LoggerFactory.getLogger(FirstReleaseUpgrade.class);

	private static final String HISTORY = "flyway_schema_history";

	private static final Checksums TABLES = new Checksums("1", -107371269, 2091587924);

	private static final Checksums PEOPLE = new Checksums("2", 2088806832, -2059991121);

	@Override
	public boolean supports(Event event, Context context) {
		return event == Event.BEFORE_VALIDATE;
	}

	@Override
	public boolean canHandleInTransaction(Event event, Context context) {
		return true;
	}

	@Override
	public void handle(Event event, Context context) {
		Connection connection = context.getConnection();
		JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
		// of instances that start together, only one finds the old checksum to replace
		if (hasHistory(connection) && TABLES.replace(jdbc)) {
			PEOPLE.replace(jdbc);
			ScriptUtils.executeSqlScript(connection, new ClassPathResource("db/upgrade/first-release.sql"));
			logger.info("Converted the tables of the first release");
		}
	}

	private static boolean hasHistory(Connection connection) {
		try (ResultSet tables = connection.getMetaData().getTables(null, null, HISTORY, null)) {
			return tables.next();
		}
		catch (SQLException ex) {
			throw new FlywayException("The tables of the database can't be listed: " + ex.getMessage(), ex);
		}
	}

	@Override
	public String getCallbackName() {
		return "first-release";
	}

	private record Checksums(String version, int first, int current) {

		boolean replace(JdbcTemplate jdbc) {
			return jdbc.update(
					"update \"" + HISTORY + "\" set \"checksum\" = ? where \"version\" = ? and \"checksum\" = ?",
					this.current, this.version, this.first) > 0;
		}

	}

}
