package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Parts;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import io.github.dqlite4j.versions.internal.text.RowText;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows for which the engine rejects a merge. The transaction must be rolled
 * back if there are any.
 */
public final class Violations {

	/**
	 * How many rows are reported.
	 */
	public static final int MOST = 1000;

	private static final int MAX_SHOWN = 4;

	/**
	 * The parameters that {@link Database#insert} puts into one statement.
	 */
	private static final int PARAMETERS = 8000;

	private final Database database;

	private final List<ConstraintViolation> found = new ArrayList<>();

	private @Nullable SQLException first;

	private final Map<List<Object>, ConstraintViolation> unconverted = new LinkedHashMap<>();

	private @Nullable SQLException firstUnconverted;

	Violations(Database database) {
		this.database = database;
	}

	/**
	 * Insert rows, except for those that violate a constraint.
	 */
	void insert(String table, List<String> columns, List<? extends Collection<@Nullable Object>> rows)
			throws SQLException {
		for (List<Collection<@Nullable Object>> some : Parts.<Collection<@Nullable Object>>of(rows,
				PARAMETERS / columns.size())) {
			insertOrSplit(table, columns, some);
		}
	}

	private void insertOrSplit(String table, List<String> columns, List<? extends Collection<@Nullable Object>> rows)
			throws SQLException {
		if (this.found.size() >= MOST) {
			return;
		}
		try {
			this.database.insert(Database.quote(table), columns, rows);
		}
		catch (SQLException ex) {
			if (!String.valueOf(ex.getSQLState()).startsWith("23")) {
				throw ex;
			}
			if (rows.size() == 1) {
				rejected(table, columns, rows.get(0), ex);
				return;
			}
			insertOrSplit(table, columns, rows.subList(0, rows.size() / 2));
			insertOrSplit(table, columns, rows.subList(rows.size() / 2, rows.size()));
		}
	}

	private void rejected(String table, List<String> columns, Collection<@Nullable Object> values, SQLException failure)
			throws SQLException {
		Map<String, @Nullable Object> row = new LinkedHashMap<>();
		Iterator<@Nullable Object> each = values.iterator();
		columns.forEach((column) -> row.put(column, each.next()));
		if (SqlState.UNIQUE_VIOLATION.equals(failure.getSQLState())) {
			// the engine knows which row is in the way, also for an index on an
			// expression
			List<String> all = columns(table);
			String cell = Database.quote(columns.get(0));
			this.database.forEach((other) -> add(table, Row.read(other, all, 1), failure),
					"INSERT INTO " + Database.quote(table) + " (" + Database.quote(columns) + ") VALUES ("
							+ String.join(", ", Collections.nCopies(columns.size(), "?"))
							+ ") ON CONFLICT DO UPDATE SET " + cell + " = " + cell + " RETURNING "
							+ Database.quote(all),
					values.toArray());
		}
		add(table, row, failure);
	}

	private List<String> columns(String table) throws SQLException {
		return TableShape.of(this.database, table)
			.columns()
			.stream()
			.filter((column) -> !column.equals(TableShape.ROWID))
			.toList();
	}

	private void add(String table, Map<String, @Nullable Object> row, SQLException failure) {
		String type = switch (String.valueOf(failure.getSQLState())) {
			case SqlState.UNIQUE_VIOLATION -> "unique index";
			case SqlState.NOT_NULL_VIOLATION -> "not null";
			default -> "check constraint";
		};
		ConstraintViolation violation = new ConstraintViolation(table, type, row, String.valueOf(failure.getMessage()));
		if (!this.found.contains(violation)) {
			this.found.add(violation);
		}
		this.first = (this.first != null) ? this.first : failure;
	}

	/**
	 * Report a row that can't get the changes of the other side's columns.
	 */
	void addUnconverted(String table, Map<String, @Nullable Object> row, SQLException reason) {
		if (this.unconverted.size() < MOST) {
			this.unconverted.putIfAbsent(List.of(table, row),
					new ConstraintViolation(table, "conversion", row, String.valueOf(reason.getMessage())));
		}
		this.firstUnconverted = Objects.requireNonNullElse(this.firstUnconverted, reason);
	}

	void requireConverted() throws ConstraintViolationException {
		if (this.firstUnconverted != null) {
			throw refusal("rows can't be migrated", this.firstUnconverted, List.copyOf(this.unconverted.values()),
					"Run the same migration on the branch of these rows and delete the other one; or correct or undo their changes there");
		}
	}

	void requireNone() throws ConstraintViolationException {
		if (this.first != null) {
			throw invalid(this.first, this.found);
		}
	}

	/**
	 * Return the refusal for rows that violate a constraint.
	 */
	public static ConstraintViolationException invalid(SQLException failure, List<ConstraintViolation> violations) {
		return refusal("the result would be invalid", failure, violations, "Correct this on one of the branches");
	}

	/**
	 * Return the refusal for changes at which a trigger raises an error.
	 */
	static ConstraintViolationException forbidden(SQLException failure, List<ConstraintViolation> violations) {
		return refusal("a trigger forbids a change of " + violations.getFirst().table(), failure, violations,
				"Take back the changes of these rows, or drop the trigger");
	}

	private static ConstraintViolationException refusal(String why, SQLException failure,
			List<ConstraintViolation> violations, String remedy) {
		String rows = violations.stream()
			.limit(MAX_SHOWN)
			.map((violation) -> violation.table() + " " + RowText.of(violation.row()))
			.collect(Collectors.joining(" and "));
		// PostgreSQL shows the row for a constraint, but not for a value that does not
		// fit
		String shown = String.valueOf(failure.getSQLState()).startsWith("23")
				? ". The rows are " + rows + ((violations.size() > MAX_SHOWN) ? " and others" : "")
				: ". The rows are in the exception's violations(), and after a CALL in dolt_constraint_violations_<table>";
		return new ConstraintViolationException(
				"Nothing was changed, because " + why + ": " + failure.getMessage() + shown + ". " + remedy
						+ ", commit, and try again",
				String.valueOf(failure.getSQLState()), failure.getErrorCode(), violations);
	}

}
