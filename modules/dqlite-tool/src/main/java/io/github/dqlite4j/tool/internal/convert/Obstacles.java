package io.github.dqlite4j.tool.internal.convert;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.internal.findings.Finding;

/**
 * Finds the rows of one table that stop a conversion.
 */
final class Obstacles {

	private static final String ADVICE = "Correct or delete these rows";

	/**
	 * Finds a CHECK on the clock or the zone: by the function with which it lets old rows
	 * pass, or by SQLite's words if it keeps the old rules.
	 */
	private static final Pattern OF_MOMENT = Pattern
		.compile("(?i)\\b(dqlite_is_recheck|current_(date|time|timestamp))\\b");

	private final Statements database;

	private final ConvertedRows rows;

	private final int examples;

	private final List<Finding> findings = new ArrayList<>();

	/**
	 * Prepare the search.
	 * @param examples the most rows to name of each obstacle
	 */
	Obstacles(Statements database, ConvertedRows rows, int examples) {
		this.database = database;
		this.rows = rows;
		this.examples = examples;
	}

	List<Finding> findings() {
		return this.findings;
	}

	private TablePlan table() {
		return this.rows.table();
	}

	/**
	 * Find the values that have no form, and those that a generated column fails for. The
	 * other searches only work without them.
	 */
	void findInValues() throws SQLException {
		for (boolean generated : List.of(false, true)) {
			boolean computable = this.findings.isEmpty();
			for (Table.Column column : table().before().columns()) {
				if (computable && column.generated() == generated && this.rows.changesValues(column.name())) {
					computes(column.name(), "its new value", Quoting.identifier(column.name()), "1");
				}
			}
		}
	}

	/**
	 * Find the values of an old {@code real} that have more digits than a float. It has
	 * stored doubles, and only its owner knows whether they matter. 4.2 still reads as
	 * 4.2.
	 */
	void findLostDigits() throws SQLException {
		for (Table.Column column : table().after().columns()) {
			if (column.type().form() != StoredForm.REAL || !table().values().containsKey(column.name())) {
				continue;
			}
			String alter = "ALTER TABLE " + Quoting.name(table().name()) + " ALTER COLUMN "
					+ Quoting.name(column.name()) + " TYPE ";
			Finding finding = new Finding("digits", table().name(), column.name(),
					(count) -> Finding.counted(count, "row") + " would lose digits")
				.withAdvice("Keep them with " + alter + "double precision, or round them with " + alter + "real USING "
						+ Quoting.name(column.name()) + "::real");
			String old = ConvertedRows.old(column.name());
			this.database.forEach("SELECT " + this.rows.keyColumns() + "+" + old + this.rows.from() + " WHERE "
					+ StoredForm.losesDigits(old), (row) -> {
						double value = row.getDouble(this.rows.behindKey());
						if (finding.occurs(this.examples)) {
							finding.add(this.rows.key(row), value, value + " would read as " + (float) value);
						}
					});
			addIfFound(finding);
		}
	}

	private void addIfFound(Finding finding) {
		if (finding.count() > 0) {
			this.findings.add(finding);
		}
	}

	/**
	 * Find the rows that a CHECK or an index would refuse.
	 */
	void findInDefinitions() throws SQLException {
		for (Map.Entry<String, String> check : checks(this.rows).entrySet()) {
			if (computes(null, "the " + check.getKey(), check.getValue(), "1")) {
				findViolations(check.getKey(), check.getValue());
			}
		}
		for (TablePlan.Index index : table().indexes()) {
			String terms = String.join(", ", index.terms());
			if ((index.isNew() || this.rows.dependsOnChanges(terms + ", " + index.condition())) && computes(null,
					"the " + index.subject(), joined(index.terms(), "typeof(%s)", " || "), index.condition())
					&& index.unique()) {
				findCollisions(index);
			}
		}
	}

	/**
	 * Return the CHECKs whose answer may change. One that asks for the clock or the zone
	 * has spoken when the row was written, and is not asked again.
	 */
	static Map<String, String> checks(ConvertedRows rows) {
		Map<String, String> checks = new LinkedHashMap<>();
		TablePlan table = rows.table();
		Definitions.clauses(new TableDraft(table.name(), table.after().sql())).forEach((subject, clause) -> {
			String condition = clause.expression();
			if (clause.is(Constraint.Kind.CHECK) && !OF_MOMENT.matcher(condition).find()
					&& (rows.dependsOnChanges(condition) || !table.before().checks().contains(condition))) {
				checks.put(subject, "(" + condition + ")");
			}
		});
		return checks;
	}

	private static String joined(List<String> terms, String each, String separator) {
		return terms.stream().map(each::formatted).collect(Collectors.joining(separator));
	}

	/**
	 * Return whether the engine can calculate an expression for all rows.
	 */
	private boolean computes(@Nullable String column, String subject, String value, String condition)
			throws SQLException {
		String select = "SELECT count(" + value + ")";
		SQLException failure = failure(select + this.rows.from() + " WHERE " + condition);
		if (failure == null) {
			return true;
		}
		Finding finding = new Finding("refused", table().name(), column,
				(count) -> subject + " can't be calculated for " + ((count > this.examples) ? "at least " : "")
						+ Finding.counted(count, "row") + " (SQLState " + failure.getSQLState() + ")")
			.withState(failure.getSQLState())
			.withAdvice(ADVICE);
		narrow(finding, column, (from) -> select + from + " WHERE " + condition, 0,
				this.database.number("SELECT count(*) FROM main." + Quoting.name(table().name())));
		if (finding.count() == 0) {
			throw failure;
		}
		this.findings.add(finding);
		return false;
	}

	/**
	 * A query ends at its first failure, and does not say for which row. So halve the
	 * rows until one is left, and stop when there are more than the examples.
	 */
	private void narrow(Finding finding, @Nullable String column, UnaryOperator<String> query, long offset, long count)
			throws SQLException {
		SQLException failure = (count > 0 && finding.count() <= this.examples)
				? failure(query.apply(this.rows.from(offset, count))) : null;
		if (failure != null && count > 1) {
			narrow(finding, column, query, offset, count / 2);
			narrow(finding, column, query, offset + count / 2, count - count / 2);
		}
		else if (failure != null && finding.occurs(this.examples)) {
			this.database.forEach(
					"SELECT " + this.rows.keyColumns() + ((column != null) ? "+" + ConvertedRows.old(column) : "NULL")
							+ this.rows.from(offset, 1),
					(row) -> finding.add(this.rows.key(row), row.getObject(this.rows.behindKey()),
							String.valueOf(failure.getMessage())));
		}
	}

	private @Nullable SQLException failure(String query) throws SQLException {
		try {
			this.database.rows(query);
			return null;
		}
		catch (SQLException ex) {
			if (!Statements.isRefusal(ex)) {
				throw ex;
			}
			return ex;
		}
	}

	private void findViolations(String subject, String condition) throws SQLException {
		Finding finding = new Finding("refused", table().name(), null,
				(count) -> "the " + subject + " would refuse " + Finding.counted(count, "row"))
			.withState(SqlState.CHECK_VIOLATION)
			.withAdvice(ADVICE + ", or change the constraint");
		List<String> columns = table().after()
			.columns()
			.stream()
			.map(Table.Column::name)
			.filter((name) -> ColumnChange.mentions(condition, name))
			.toList();
		findRows(finding, columns, "NOT " + condition);
	}

	/**
	 * Find the rows that would lose their parent.
	 * @param parent the table that the key refers to
	 */
	void findOrphans(Constraint key, ConvertedRows parent) throws SQLException {
		List<String> targets = key.reference().targets().isEmpty() ? parent.table().before().key(null)
				: key.reference().targets();
		if (targets.size() != key.columns().size()
				|| targets.stream().anyMatch((name) -> parent.table().before().column(name) == null)
				|| key.columns().stream().noneMatch(this.rows::changesValues)
						&& targets.stream().noneMatch(parent::changesValues)) {
			return;
		}
		Finding finding = new Finding("orphan", table().name(), null,
				(count) -> Finding.counted(count, "row") + " would no longer refer to a row of "
						+ parent.table().name())
			.withState(SqlState.FOREIGN_KEY_VIOLATION)
			.withAdvice("Give both tables the same type in this key, or correct these rows");
		findRows(finding, key.columns(), hasParent(key.columns(), parent, targets, ConvertedRows::old) + " AND "
				+ hasParent(key.columns(), parent, targets, Quoting::identifier) + " IS NOT TRUE");
	}

	private static String hasParent(List<String> columns, ConvertedRows parent, List<String> targets,
			UnaryOperator<String> value) {
		Table table = parent.table().after();
		List<String> own = new ArrayList<>();
		for (int i = 0; i < columns.size(); i++) {
			// as in a foreign key, the parent's collation decides
			own.add(value.apply(columns.get(i)) + " COLLATE " + Quoting.name(Objects
				.requireNonNullElse(table.collation(Objects.requireNonNull(table.column(targets.get(i)))), "BINARY")));
		}
		return "((%s) IN (SELECT %s%s))".formatted(String.join(", ", own),
				targets.stream().map(value).collect(Collectors.joining(", ")), parent.from());
	}

	private void findRows(Finding finding, List<String> shown, String condition) throws SQLException {
		String values = shown.stream()
			.map((name) -> "+" + Quoting.identifier(name) + ", ")
			.collect(Collectors.joining());
		this.database.forEach(
				"SELECT " + this.rows.keyColumns() + values + "1" + this.rows.from() + " WHERE " + condition, (row) -> {
					if (finding.occurs(this.examples)) {
						finding.add(this.rows.key(row), row.getObject(this.rows.behindKey()),
								"(" + String.join(", ", shown) + ") = " + values(row, shown.size()));
					}
				});
		addIfFound(finding);
	}

	private String values(ResultSet row, int count) throws SQLException {
		StringJoiner values = new StringJoiner(", ", "(", ")");
		for (int i = 0; i < count; i++) {
			values.add(Finding.show(row.getObject(this.rows.behindKey() + i)));
		}
		return values.toString();
	}

	/**
	 * The query gives the rows of each key together, and numbers them.
	 */
	private void findCollisions(TablePlan.Index index) throws SQLException {
		Finding finding = new Finding("collision", table().name(), null,
				(count) -> Finding.counted(count, "row") + " would repeat the unique " + index.subject()
						+ " of another")
			.withState(SqlState.UNIQUE_VIOLATION)
			.withAdvice("Change or delete one row of each pair");
		int terms = index.terms().size();
		String query = """
				SELECT * FROM (SELECT %s%s, row_number() OVER same AS place, count(*) OVER same AS copies,
				dense_rank() OVER (ORDER BY %s) AS number%s WHERE %s AND %s WINDOW same AS (PARTITION BY %3$s))
				WHERE copies > 1 ORDER BY number, place""".formatted(this.rows.keyColumns(),
				joined(index.terms(), "+(%s)", ", "), String.join(", ", index.terms()), this.rows.from(),
				index.condition(), joined(index.terms(), "%s IS NOT NULL", " AND "));
		AtomicReference<String> first = new AtomicReference<>();
		this.database.forEach(query, (row) -> {
			if (row.getLong(this.rows.behindKey() + terms) == 1) {
				first.set(Finding.showKey(this.rows.key(row)));
			}
			else if (finding.occurs(this.examples)) {
				finding.add(this.rows.key(row), row.getObject(this.rows.behindKey()),
						values(row, terms) + " is also the key of the row with " + first.get());
			}
		});
		addIfFound(finding);
	}

}
