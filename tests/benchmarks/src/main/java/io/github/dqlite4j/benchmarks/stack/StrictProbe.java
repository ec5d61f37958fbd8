package io.github.dqlite4j.benchmarks.stack;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import io.github.dqlite4j.testing.Sql;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Shows whether connections are strict, also those of the application's own pool.
 */
@RestController
public class StrictProbe {

	private final DataSource pool;

	StrictProbe(DataSource pool) {
		this.pool = pool;
	}

	@PostMapping("/strict-probe")
	String probe() throws SQLException {
		try (Connection connection = this.pool.getConnection()) {
			return insertLongText(connection);
		}
	}

	/**
	 * Insert a text that is too long for its column.
	 * @param connection a connection with auto-commit
	 * @return the SQLState of the refusal, or "accepted"
	 * @throws SQLException if the table can't be created
	 */
	public static String insertLongText(Connection connection) throws SQLException {
		Sql.execute(connection, "DROP TABLE IF EXISTS strict_probe", "CREATE TABLE strict_probe (letter VARCHAR(1))");
		try {
			Sql.execute(connection, "INSERT INTO strict_probe VALUES ('ab')");
			return "accepted";
		}
		catch (SQLException ex) {
			return ex.getSQLState();
		}
	}

}
