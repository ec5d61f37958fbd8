package io.github.dqlite4j.tool.backup;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.tool.cli.Progress;

/**
 * Copies another database, as described by its JDBC driver. Its expressions are passed on
 * as they are written, and our driver translates them. What it refuses is omitted and
 * reported.
 */
final class DatabaseConversion {

	private static final int BATCH = 1_000;

	/**
	 * The bytes or characters from which a batch takes no more rows.
	 */
	private static final long BATCH_SIZE = 1024 * 1024;

	/**
	 * The number of exact digits of non-integer numbers in SQLite.
	 */
	private static final int MOST_DIGITS = 15;

	private final List<ForeignSchema> schemas;

	private final Connection target;

	private final Progress progress;

	private final Set<String> omissions = new LinkedHashSet<>();

	private DatabaseConversion(List<ForeignSchema> schemas, Connection target, Progress progress) {
		this.schemas = schemas;
		this.target = target;
		this.progress = progress;
	}

	/**
	 * Copy a database.
	 * @param schemas its schemas
	 * @param target an empty database
	 * @return a description of each omitted object
	 */
	static List<String> run(List<ForeignSchema> schemas, Connection target, Progress progress) throws SQLException {
		DatabaseConversion conversion = new DatabaseConversion(schemas, target, progress);
		conversion.copy();
		return List.copyOf(conversion.omissions);
	}

	private void copy() throws SQLException {
		for (ForeignSchema source : this.schemas) {
			if (source.name() != null) {
				execute("CREATE SCHEMA " + Quoting.name(source.name()));
			}
			enter(source);
			for (String definition : source.sequences()) {
				execute(definition);
			}
			for (String definition : source.enums()) {
				execute(definition);
			}
		}
		// the first schema comes last, because its history keeps the plain name
		Map<ForeignSchema, List<ForeignTable>> tables = new HashMap<>();
		for (int i = this.schemas.size() - 1; i >= 0; i--) {
			tables.put(this.schemas.get(i), copyTables(this.schemas.get(i)));
		}
		addToTables((source) -> source.indexes(tables.get(source)));
		addToTables((source) -> source.additions(tables.get(source)));
		for (ForeignSchema source : this.schemas) {
			enter(source);
			createViews(source.views());
			this.omissions.addAll(source.omissions());
		}
	}

	/**
	 * The other database writes its definitions without the schemas that are on its path.
	 */
	private void enter(ForeignSchema source) throws SQLException {
		this.target.unwrap(CatalogConnection.class)
			.setSearchPath(Stream.concat(Stream.of(source), this.schemas.stream())
				.map(ForeignSchema::name)
				.filter(Objects::nonNull)
				.toList());
	}

	private List<ForeignTable> copyTables(ForeignSchema source) throws SQLException {
		enter(source);
		List<ForeignTable> tables = new ArrayList<>();
		for (ForeignTable table : source.tables()) {
			ForeignTable fitting = withoutRefusedExpressions(table);
			ForeignColumn narrow = create(source, fitting);
			while (narrow != null) {
				execute("DROP TABLE " + ForeignTable.quote(table.name()));
				boolean computed = narrow.origin() == ForeignColumn.Origin.COMPUTED;
				if (computed) {
					this.omissions.add("GENERATED of " + table.name() + "." + narrow.name()
							+ ": it would calculate with more than 15 digits");
				}
				fitting = withoutRefusedExpressions(
						fitting.with(computed ? narrow.withoutExpression() : narrow.asText()));
				narrow = create(source, fitting);
			}
			listLostTypes(table, fitting);
			if (source != this.schemas.get(0) && table.name().equals(ForeignSchema.HISTORY)) {
				execute("ALTER TABLE " + table.name() + " RENAME TO "
						+ Quoting.name(source.name() + "." + table.name()));
			}
			else {
				tables.add(table);
			}
		}
		return tables;
	}

	private void addToTables(Additions additions) throws SQLException {
		for (ForeignSchema source : this.schemas) {
			enter(source);
			for (String addition : additions.of(source)) {
				this.progress.showTime("add indexes and constraints");
				String refusal = attempt(addition);
				if (refusal != null) {
					this.omissions.add(addition.replaceAll("\\s+", " ") + ": " + refusal);
				}
			}
		}
	}

	/**
	 * Try each default and generated column on its own. A column whose expression is
	 * refused keeps its values.
	 */
	private ForeignTable withoutRefusedExpressions(ForeignTable table) throws SQLException {
		ForeignTable bare = table;
		for (ForeignColumn column : table.columns()) {
			bare = bare.with(column.withoutExpression());
		}
		ForeignTable accepted = table;
		for (ForeignColumn column : table.columns()) {
			String refusal = null;
			if (column.expression() != null && !table.isCounter(column)) {
				refusal = attempt(bare.with(column).createSql());
				if (refusal == null) {
					execute("DROP TABLE " + ForeignTable.quote(table.name()));
				}
			}
			else if (column.origin() != ForeignColumn.Origin.GIVEN && !table.isCounter(column)) {
				refusal = "the other database does not tell how it is generated";
			}
			if (refusal != null) {
				this.omissions.add(((column.origin() == ForeignColumn.Origin.COMPUTED) ? "GENERATED" : "DEFAULT")
						+ " of " + table.name() + "." + column.name() + ": "
						+ ((column.expression() != null) ? column.expression() + ": " : "") + refusal);
				accepted = accepted.with(column.withoutExpression());
			}
		}
		return accepted;
	}

	/**
	 * Create the views that can be read. One may need another that comes after it.
	 */
	private void createViews(Map<String, String> views) throws SQLException {
		Map<String, String> refused = new LinkedHashMap<>();
		List<String> reasons = new ArrayList<>();
		for (Map.Entry<String, String> view : views.entrySet()) {
			String name = ForeignTable.quote(view.getKey());
			String refusal = attempt("CREATE VIEW " + name + " AS " + view.getValue());
			if (refusal == null) {
				// what the driver lacks is only refused when the view is read
				refusal = attempt("SELECT * FROM " + name + " LIMIT 0");
				if (refusal != null) {
					execute("DROP VIEW " + name);
				}
			}
			if (refusal != null) {
				refused.put(view.getKey(), view.getValue());
				reasons.add("VIEW " + name + ": " + refusal);
			}
		}
		if (refused.size() < views.size()) {
			createViews(refused);
		}
		else {
			this.omissions.addAll(reasons);
		}
	}

	/**
	 * Create and fill a table.
	 * @return a column with numbers that have too many digits, or {@code null} if there
	 * is none
	 */
	private @Nullable ForeignColumn create(ForeignSchema source, ForeignTable table) throws SQLException {
		execute(table.createSql());
		this.target.setAutoCommit(false);
		ForeignColumn narrow = fill(source, table);
		this.target.setAutoCommit(true);
		return narrow;
	}

	private @Nullable ForeignColumn fill(ForeignSchema source, ForeignTable table) throws SQLException {
		List<ForeignColumn> columns = table.storedColumns();
		List<StoredForm> forms = forms(table);
		try (Statement statement = source.connection().createStatement();
				PreparedStatement insert = this.target.prepareStatement(SqlParser.asStored(table.insertSql()))) {
			// until the size of the rows is known
			statement.setFetchSize(1);
			ResultSet rows = statement.executeQuery(source.selectSql(table));
			int batched = 0;
			long size = 0;
			for (long number = 1; rows.next(); number++) {
				for (int i = 0; i < columns.size(); i++) {
					ForeignColumn column = columns.get(i);
					Object value;
					try {
						value = column.read(rows, i + 1, forms.get(i));
					}
					catch (SQLException ex) {
						if (column.isStructured()) {
							return column;
						}
						throw new SQLException("A value of " + table.name() + "." + column.name() + " can't be copied: "
								+ ex.getMessage() + ". Change it in the other database", ex.getSQLState(), ex);
					}
					ForeignColumn narrow = (column.isDecimal() && value != null)
							? tooNarrow(table, column, value.toString()) : null;
					if (narrow != null) {
						return narrow;
					}
					insert.setObject(i + 1, value);
					size += (value instanceof byte[] bytes) ? bytes.length
							: (value instanceof String text) ? text.length() : Long.BYTES;
				}
				insert.addBatch();
				batched++;
				rows.setFetchSize((int) Math.max(1, Math.min(BATCH, BATCH_SIZE * batched / (size + 1))));
				if (batched == BATCH || size >= BATCH_SIZE) {
					insert.executeBatch();
					batched = 0;
					size = 0;
					this.progress.show("read " + table.name(), number, 0, "rows");
				}
			}
			insert.executeBatch();
		}
		return null;
	}

	/**
	 * Return the forms that the stored columns of a table have got here.
	 */
	private List<StoredForm> forms(ForeignTable table) throws SQLException {
		try (PreparedStatement query = RestoreTarget.prepare(this.target,
				"SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE")) {
			query.setString(1, table.name());
			try (ResultSet row = query.executeQuery()) {
				row.next();
				return new Table(row.getString(1), List.of()).columns()
					.stream()
					.filter((column) -> !column.generated())
					.map((column) -> column.type().form())
					.toList();
			}
		}
	}

	private void listLostTypes(ForeignTable original, ForeignTable copy) {
		for (int i = 0; i < copy.columns().size(); i++) {
			ForeignColumn column = copy.columns().get(i);
			String type = "TYPE of " + copy.name() + "." + column.name();
			if (column.type() == Types.ARRAY && !column.isStructured()) {
				this.omissions
					.add(type + ": no array here holds such elements or dimensions, so it is a text with JSON, "
							+ "which keeps neither lower bounds such as [0:2] nor the BC of a date");
			}
			else if (column.type() != original.columns().get(i).type()) {
				this.omissions.add(type + ": a number would lose digits, so it is a text");
			}
		}
	}

	/**
	 * Return the column that can't take a decimal: its own, or one that is generated from
	 * it.
	 */
	private static @Nullable ForeignColumn tooNarrow(ForeignTable table, ForeignColumn column, String value) {
		BigDecimal number = Decimals.parse(value);
		if (number == null) {
			return column;
		}
		return fits(number) ? null
				: table.columns()
					.stream()
					.filter((other) -> other.origin() == ForeignColumn.Origin.COMPUTED && other.expression() != null
							&& SqlTokens.all(other.expression())
								.stream()
								.anyMatch((word) -> word.name().equalsIgnoreCase(column.name())))
					.findFirst()
					.orElse(null);
	}

	private static boolean fits(BigDecimal number) {
		BigDecimal digits = number.stripTrailingZeros();
		return digits.precision() <= MOST_DIGITS
				|| digits.scale() <= 0 && digits.toBigInteger().bitLength() < Long.SIZE;
	}

	/**
	 * Run a statement.
	 * @return why it is refused, or {@code null} if it has run
	 * @throws SQLException if the failure is not that of the statement
	 */
	private @Nullable String attempt(String sql) throws SQLException {
		try {
			execute(sql);
			return null;
		}
		catch (SQLException ex) {
			String state = String.valueOf(ex.getSQLState());
			if (state.startsWith("08") || state.startsWith("53") || state.startsWith("58")) {
				throw ex;
			}
			return String.valueOf(ex.getMessage());
		}
	}

	private void execute(String sql) throws SQLException {
		try (Statement statement = this.target.createStatement()) {
			statement.execute(sql);
		}
	}

	private interface Additions {

		List<String> of(ForeignSchema source) throws SQLException;

	}

}
