package io.github.dqlite4j.tool.backup;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Copies another database to a SQLite file, as described by its JDBC driver. Objects that
 * SQLite does not support are omitted and reported.
 */
final class DatabaseConversion {

	private static final int BATCH = 1_000;

	/**
	 * The number of exact digits of non-integer numbers in SQLite.
	 */
	private static final int MOST_DIGITS = 15;

	private final ForeignSchema source;

	private final Connection file;

	private final List<String> omissions = new ArrayList<>();

	private DatabaseConversion(ForeignSchema source, Connection file) {
		this.source = source;
		this.file = file;
	}

	/**
	 * Copy a database.
	 * @param source the database
	 * @param path the file to create
	 * @return a description of each omitted object
	 */
	static List<String> run(ForeignSchema source, Path path) throws SQLException {
		try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + path.toAbsolutePath())) {
			DatabaseConversion conversion = new DatabaseConversion(source, file);
			conversion.execute("PRAGMA synchronous = OFF");
			file.setAutoCommit(false);
			conversion.copy();
			file.commit();
			return conversion.omissions;
		}
	}

	private void copy() throws SQLException {
		List<ForeignTable> tables = this.source.tables();
		for (ForeignTable table : tables) {
			ForeignTable fitting = table;
			ForeignColumn narrow = create(fitting);
			while (narrow != null) {
				execute("DROP TABLE " + Quoting.name(table.name()));
				fitting = fitting.withTextFor(narrow);
				narrow = create(fitting);
			}
			this.omissions.addAll(table.omissions());
		}
		for (String addition : this.source.additions(tables)) {
			attempt(addition, addition);
		}
		dropBrokenViews();
	}

	/**
	 * Drop views that can't be used. SQLite checks the definition of a view only when it
	 * is used.
	 */
	private void dropBrokenViews() throws SQLException {
		List<String> views = new ArrayList<>();
		try (Statement statement = this.file.createStatement();
				ResultSet rows = statement.executeQuery("SELECT name FROM sqlite_schema WHERE type = 'view'")) {
			while (rows.next()) {
				views.add(rows.getString(1));
			}
		}
		for (String view : views) {
			String name = Quoting.name(view);
			if (!attempt("VIEW " + name, "SELECT * FROM " + name + " LIMIT 0")) {
				execute("DROP VIEW " + name);
				// other views can depend on it
				dropBrokenViews();
				return;
			}
		}
	}

	/**
	 * Create and fill a table.
	 * @return a column with numbers that have too many digits, or {@code null} if there
	 * is none
	 */
	private @Nullable ForeignColumn create(ForeignTable table) throws SQLException {
		execute(table.createSql());
		try (Statement statement = this.source.connection().createStatement();
				PreparedStatement insert = this.file.prepareStatement(table.insertSql())) {
			statement.setFetchSize(BATCH);
			ResultSet rows = statement.executeQuery(this.source.selectSql(table));
			for (int number = 1; rows.next(); number++) {
				for (int i = 0; i < table.columns().size(); i++) {
					ForeignColumn column = table.columns().get(i);
					Object value = read(table, column, rows, i + 1);
					if (column.isDecimal() && value != null && !fits(new BigDecimal(value.toString()))) {
						return column;
					}
					insert.setObject(i + 1, value);
				}
				insert.addBatch();
				if (number % BATCH == 0) {
					insert.executeBatch();
				}
			}
			insert.executeBatch();
		}
		return null;
	}

	private static @Nullable Object read(ForeignTable table, ForeignColumn column, ResultSet rows, int index)
			throws SQLException {
		try {
			return column.read(rows, index);
		}
		catch (SQLException ex) {
			throw new SQLException("A value of " + table.name() + "." + column.name() + " can't be copied: "
					+ ex.getMessage() + ". Change it in the other database", ex.getSQLState(), ex);
		}
	}

	private static boolean fits(BigDecimal number) {
		BigDecimal digits = number.stripTrailingZeros();
		return digits.precision() <= MOST_DIGITS
				|| digits.scale() <= 0 && digits.toBigInteger().bitLength() < Long.SIZE;
	}

	private boolean attempt(String what, String sql) {
		try {
			execute(sql);
			return true;
		}
		catch (SQLException ex) {
			this.omissions.add(what + ": " + ex.getMessage());
			return false;
		}
	}

	private void execute(String sql) throws SQLException {
		try (Statement statement = this.file.createStatement()) {
			statement.execute(sql);
		}
	}

}
