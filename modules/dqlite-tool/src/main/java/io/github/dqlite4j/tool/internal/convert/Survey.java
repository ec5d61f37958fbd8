package io.github.dqlite4j.tool.internal.convert;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.internal.findings.Finding;
import io.github.dqlite4j.tool.internal.findings.Respelling;

/**
 * What a {@link Plan} would do to the rows of a database. It only reads, and takes no
 * lock.
 */
final class Survey {

	private final Statements database;

	private final Plan plan;

	private final int examples;

	private final Map<String, ConvertedRows> rows = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final Map<String, List<OldSpelling>> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final List<Finding> changes = new ArrayList<>();

	private final List<Finding> kept = new ArrayList<>();

	private final List<Finding> obstacles = new ArrayList<>();

	private Survey(Statements database, Plan plan, int examples) {
		this.database = database;
		this.plan = plan;
		this.examples = examples;
		this.kept.addAll(plan.kept());
		this.obstacles.addAll(plan.questions());
	}

	/**
	 * Read the rows.
	 * @param examples the most rows to name of each finding
	 */
	static Survey of(Statements database, Plan plan, int examples, Progress progress) throws SQLException {
		Survey survey = new Survey(database, plan, examples);
		Map<String, ConvertedRows> computable = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (TablePlan table : plan.tables()) {
			progress.showTime("read " + Output.printable(table.name()));
			ConvertedRows rows = survey.add(table);
			if (survey.read(rows)) {
				computable.put(table.name(), rows);
			}
		}
		progress.showTime("check the foreign keys");
		survey.findOrphans(computable);
		survey.describeDefinitions();
		return survey;
	}

	private ConvertedRows add(TablePlan table) throws SQLException {
		List<OldSpelling> old = OldSpelling.in(table, this.database);
		if (!old.isEmpty()) {
			this.spellings.put(table.name(), old);
		}
		ConvertedRows converted = new ConvertedRows(table, old);
		this.rows.put(table.name(), converted);
		return converted;
	}

	/**
	 * Find the changes and obstacles of one table.
	 * @return whether all its new values can be calculated
	 */
	private boolean read(ConvertedRows converted) throws SQLException {
		Obstacles found = new Obstacles(this.database, converted, this.examples);
		found.findInValues();
		boolean computable = found.findings().isEmpty();
		for (Table.Column column : converted.table().before().columns()) {
			if (converted.changes(column.name())) {
				describe(converted, column, computable && converted.changesValues(column.name()));
			}
		}
		if (computable) {
			findKeptValues(converted);
			found.findLostDigits();
			found.findInDefinitions();
		}
		this.obstacles.addAll(found.findings());
		return computable;
	}

	private void describe(ConvertedRows converted, Table.Column column, boolean counts) throws SQLException {
		String effect = converted.table()
			.columns()
			.stream()
			.filter((each) -> each.column().equals(column.name()))
			.map(ColumnConversion::effect)
			.findFirst()
			.orElse(column.generated() ? "is calculated again" : "gets today's spelling");
		Finding finding = new Finding("column", column.table(), column.name(), (count) -> effect
				+ (counts ? ", which changes " + ((count > 0) ? Finding.counted(count, "row") : "no row") : ""));
		if (counts) {
			String old = ConvertedRows.old(column.name());
			String name = Quoting.identifier(column.name());
			String query = "SELECT %s+%s, +%s%s WHERE +%2$s IS NOT +%3$s COLLATE BINARY"
				.formatted(converted.keyColumns(), old, name, converted.from());
			this.database.forEach(query, (row) -> {
				if (finding.occurs(this.examples)) {
					Object value = row.getObject(converted.behindKey());
					finding.add(converted.key(row), value,
							Finding.show(value) + " becomes " + Finding.show(row.getObject(converted.behindKey() + 1)));
				}
			});
		}
		if (!column.generated() || finding.count() > 0) {
			this.changes.add(finding);
		}
	}

	/**
	 * Name the values that stay although their column would refuse them, or store them in
	 * another way.
	 */
	private void findKeptValues(ConvertedRows converted) throws SQLException {
		Table table = converted.table().after();
		for (Table.Column column : table.columns()) {
			Respelling rule = Respelling.of(column, table.spellingUses());
			if (rule == null || column.generated() || converted.table().converts(column.name())) {
				continue;
			}
			Finding finding = new Finding("kept", column.table(), column.name(),
					(count) -> "an old or invalid value stays in " + Finding.counted(count, "row"))
				.withAdvice("'dqlite check' says how to repair them");
			this.database.forEach(
					"SELECT " + converted.keyColumns() + "+" + Quoting.identifier(column.name()) + converted.from(),
					(row) -> {
						Object read = row.getObject(converted.behindKey());
						Object value = (read instanceof Integer number) ? Long.valueOf(number) : read;
						if (value != null && !isCurrent(value, column, rule) && finding.occurs(this.examples)) {
							finding.add(converted.key(row), value, Finding.show(value));
						}
					});
			if (finding.count() > 0) {
				this.kept.add(finding);
			}
		}
	}

	private static boolean isCurrent(Object value, Table.Column column, Respelling rule) {
		try {
			column.check(value);
			return rule.replacement(value) == null;
		}
		catch (SQLException _) {
			return false;
		}
	}

	private void findOrphans(Map<String, ConvertedRows> tables) throws SQLException {
		for (ConvertedRows child : tables.values()) {
			Obstacles found = new Obstacles(this.database, child, this.examples);
			for (Constraint key : child.table().after().foreignKeys()) {
				ConvertedRows parent = tables.get(key.reference().parent().text());
				if (parent != null) {
					found.findOrphans(key, parent);
				}
			}
			this.obstacles.addAll(found.findings());
		}
	}

	private void describeDefinitions() {
		for (SchemaObject object : this.plan.after().objects()) {
			SchemaObject former = this.plan.before().like(object);
			Map<String, String> old = (former != null) ? Definitions.of(former) : Map.of();
			Definitions.of(object).forEach((subject, sql) -> {
				String stored = old.get(subject);
				if (stored == null || !Definitions.meaning(stored).equals(Definitions.meaning(sql))) {
					this.changes.add(new Finding("definition", object.table(), null,
							(_) -> "the " + subject + " gets the rules of PostgreSQL"));
				}
			});
		}
	}

	Plan plan() {
		return this.plan;
	}

	/**
	 * Return the rows of each table.
	 */
	Collection<ConvertedRows> rows() {
		return this.rows.values();
	}

	/**
	 * Return the columns with old spellings, by their table.
	 */
	Map<String, List<OldSpelling>> spellings() {
		return this.spellings;
	}

	/**
	 * Return what would change, table by table.
	 */
	List<Finding> changes() {
		return this.changes.stream().sorted(Comparator.comparing(Finding::table)).toList();
	}

	/**
	 * Return the old definitions and values that stay.
	 */
	List<Finding> kept() {
		return this.kept;
	}

	List<Finding> obstacles() {
		return this.obstacles;
	}

}
