package io.github.dqlite4j.guard;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node for dangerous requests. Each attempt uses its own database, to which another
 * connection writes before and after it. At the end the node is restarted, and all these
 * rows must exist.
 */
public final class GuardedNode implements AfterAllCallback, TestExecutionExceptionHandler {

	private final Nodes nodes = new Nodes();

	private final List<String> databases = new ArrayList<>();

	private final NodeProcess process = this.nodes.single();

	private int attempts;

	/**
	 * Make an attempt.
	 * @param attempt uses a new connection
	 */
	public void attempt(Attempt attempt) throws SQLException {
		if (!this.process.isAlive()) {
			this.process.restart();
		}
		String database = "db" + this.attempts++;
		Sql.execute(url(database), "/* verbatim */ CREATE TABLE witness (id INTEGER PRIMARY KEY)",
				"INSERT INTO witness VALUES (1)");
		try (Connection connection = connect(database)) {
			attempt.run(connection);
			assertThat(this.process.isAlive()).as("the node is running").isTrue();
		}
		Sql.execute(url(database), "INSERT INTO witness VALUES (2)");
		assertThat(this.process.isAlive()).as("the node is running").isTrue();
		this.databases.add(database);
	}

	Connection connect(String database) throws SQLException {
		return DriverManager.getConnection(url(database));
	}

	String url(String database) {
		return "jdbc:dqlite://" + this.process.address() + "/" + database;
	}

	String address() {
		return this.process.address();
	}

	@Override
	public void afterAll(ExtensionContext context) throws Exception {
		try {
			this.process.stop();
			this.process.restart();
			for (String database : this.databases) {
				verify(database);
			}
		}
		catch (SQLException ex) {
			throw new AssertionError(this.process.log(), ex);
		}
		finally {
			this.nodes.afterAll(context);
		}
	}

	private void verify(String database) throws SQLException {
		try (Connection connection = connect(database);
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery("SELECT sum(id), count(*) FROM witness")) {
			assertThat(rows.next()).isTrue();
			assertThat(rows.getInt(1)).as("witness rows in " + database).isEqualTo(3);
		}
	}

	@Override
	public void handleTestExecutionException(ExtensionContext context, Throwable throwable) throws Throwable {
		this.nodes.handleTestExecutionException(context, throwable);
	}

	/**
	 * An attempt.
	 */
	@FunctionalInterface
	public interface Attempt {

		void run(Connection connection) throws SQLException;

	}

}
