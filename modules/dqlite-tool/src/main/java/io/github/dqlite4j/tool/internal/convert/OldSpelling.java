package io.github.dqlite4j.tool.internal.convert;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.SpellingUses;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.internal.findings.Respelling;

/**
 * A column with values in another spelling than the driver stores today, such as
 * {@code 'true'} in a boolean. Only values that lose nothing by the new spelling count.
 *
 * @param column the name of the column
 * @param condition the SQL that finds such a value
 * @param replacement the SQL of its new spelling
 */
record OldSpelling(String column, String condition, String replacement) {

	/**
	 * Return the columns of a table that have such values. One whose spelling still
	 * matters to a definition after the conversion is left alone.
	 */
	static List<OldSpelling> in(TablePlan table, Statements database) throws SQLException {
		SpellingUses uses = table.after().spellingUses();
		List<OldSpelling> found = new ArrayList<>();
		for (Table.Column column : table.before().columns()) {
			String name = Quoting.identifier(column.name());
			Respelling rule = (column.generated() || table.converts(column.name())
					|| uses.asksForSpelling(column.name())) ? null : Respelling.of(column, uses);
			String condition = (rule != null) ? rule.conditionWithoutLoss(name) : null;
			if (rule != null && condition != null && database.number("SELECT EXISTS (SELECT 1 FROM main."
					+ Quoting.name(table.name()) + " WHERE " + condition + ")") > 0) {
				found.add(new OldSpelling(column.name(), condition, rule.replacementSql(name)));
			}
		}
		return found;
	}

	/**
	 * Return the SQL of the new value of any row.
	 */
	String value() {
		return "CASE WHEN %s THEN %s ELSE %s END".formatted(this.condition, this.replacement,
				Quoting.identifier(this.column));
	}

	/**
	 * Return the statement that changes all columns of a table at once.
	 */
	static String update(String table, List<OldSpelling> columns) {
		return "UPDATE OR ABORT main." + Quoting.name(table) + " SET "
				+ columns.stream()
					.map((each) -> Quoting.identifier(each.column) + " = " + each.value())
					.collect(Collectors.joining(", "))
				+ " WHERE "
				+ columns.stream().map((each) -> "(" + each.condition + ")").collect(Collectors.joining(" OR "));
	}

}
