package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The engine, the development node and, in a run with the oracle, PostgreSQL. The last of
 * them gives the expected answers.
 */
final class ThreeDatabases implements BeforeAllCallback, AfterAllCallback {

	private final List<AutoCloseable> resources = new ArrayList<>();

	private final List<Connection> connections = new ArrayList<>();

	private final String options;

	ThreeDatabases(String options) {
		this.options = options;
	}

	@Override
	public void beforeAll(ExtensionContext context) throws Exception {
		String development = "jdbc:dqlite://" + keep(DevelopmentNode.start(SharedNode.createDirectory())).address()
				+ "/test";
		for (String url : List.of(SharedNode.createDatabase(), development)) {
			this.connections.add(keep(DriverManager.getConnection(url + this.options)));
		}
		if (Integer.getInteger("oracle.cases") != null) {
			this.connections.add(keep(keep(new PostgreSql()).createDatabase().connect()));
			reference().setAutoCommit(true);
		}
	}

	private <T extends AutoCloseable> T keep(T resource) {
		this.resources.add(0, resource);
		return resource;
	}

	List<Connection> all() {
		return this.connections;
	}

	List<Connection> ours() {
		return this.connections.subList(0, 2);
	}

	Connection reference() {
		return this.connections.get(this.connections.size() - 1);
	}

	/**
	 * Return the first column of a query.
	 */
	static List<String> column(Connection connection, String query, Object... parameters) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(query)) {
			for (int i = 0; i < parameters.length; i++) {
				statement.setObject(i + 1, parameters[i]);
			}
			List<String> values = new ArrayList<>();
			try (ResultSet rows = statement.executeQuery()) {
				while (rows.next()) {
					values.add(String.valueOf(rows.getString(1)));
				}
			}
			return values;
		}
	}

	@Override
	public void afterAll(ExtensionContext context) throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
		this.resources.clear();
		this.connections.clear();
	}

}
