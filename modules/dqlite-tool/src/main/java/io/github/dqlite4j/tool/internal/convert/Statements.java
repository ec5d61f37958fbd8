package io.github.dqlite4j.tool.internal.convert;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.storage.Literals;

/**
 * Runs SQL on a cluster, on the node of a rehearsal or in a SQLite file.
 *
 * @param connection a connection of this driver or of SQLite's
 */
record Statements(Connection connection) {

	/**
	 * Run a statement by the rules of SQLite.
	 */
	void run(String sql) throws SQLException {
		runTranslated(SqlParser.asStored(sql));
	}

	/**
	 * Send a statement that the driver would refuse to applications, or in which it would
	 * rename types.
	 */
	void runUnchanged(String sql) throws SQLException {
		try (PreparedStatement statement = this.connection.unwrap(CatalogConnection.class)
			.prepareCatalogQuery(sql, 0)) {
			statement.execute();
		}
	}

	/**
	 * Run a statement as an application would.
	 */
	void runTranslated(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.setEscapeProcessing(false);
			statement.execute(sql);
		}
	}

	/**
	 * Return what the engine would get for a statement. The parameters that the driver
	 * adds, such as the rules of a zone, become literals.
	 */
	String translated(String sql) throws SQLException {
		Translation translation = this.connection.unwrap(DqliteConnection.class).translation(sql);
		@Nullable Object[] values = translation.bind(new Object[0], (_) -> null);
		StringBuilder text = new StringBuilder(Placeholders.numbered(translation.statement().sql(), false));
		for (SqlToken token : SqlTokens.all(text.toString()).reversed()) {
			if (token.type() == SqlToken.Type.PARAMETER) {
				text.replace(token.start(), token.end(),
						Literals.of(values[Integer.parseInt(token.text().substring(1)) - 1]));
			}
		}
		return text.toString();
	}

	/**
	 * Return whether a query, as an application would write it, finds a row.
	 */
	boolean findsTranslated(String query) throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
			return rows.next();
		}
	}

	/**
	 * Read the rows of a query by the rules of SQLite.
	 */
	void forEach(String query, RowReader reader) throws SQLException {
		try (Statement statement = this.connection.createStatement();
				ResultSet row = statement.executeQuery(SqlParser.asStored(query))) {
			while (row.next()) {
				reader.read(row);
			}
		}
	}

	/**
	 * Return the rows of a query as texts, with an empty one for NULL.
	 */
	List<List<String>> rows(String query) throws SQLException {
		List<List<String>> rows = new ArrayList<>();
		forEach(query, (row) -> {
			List<String> texts = new ArrayList<>();
			for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
				texts.add(Objects.requireNonNullElse(row.getString(i), ""));
			}
			rows.add(texts);
		});
		return rows;
	}

	long number(String query) throws SQLException {
		return Long.parseLong(rows(query).getFirst().getFirst());
	}

	/**
	 * Return whether a statement has failed for what it says or for the values that it
	 * has met, and not for the state of the cluster.
	 */
	static boolean isRefusal(SQLException ex) {
		return String.valueOf(ex.getSQLState()).matches("(0A|2[123B]|42|54|55|P0).*");
	}

	@FunctionalInterface
	interface RowReader {

		void read(ResultSet row) throws SQLException;

	}

}
