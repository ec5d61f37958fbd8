package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeRule;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;

/**
 * Finds the {@link TimeRule} of each value in a statement. A column has its own, which
 * also holds for a parameter that is stored in it or compared with it. Any other value
 * follows the tables of the statement.
 * <p>
 * The rule is thus a part of the translation, which the node refuses once the schema has
 * changed. So a running application follows a conversion with its next statement.
 */
public final class TimeRules {

	private final TimeRule[] parameters;

	private final Supplier<Analysis> analysis;

	private TimeRule tables = TimeRule.NONE;

	TimeRules(int parameters, Supplier<Analysis> analysis) {
		this.analysis = analysis;
		this.parameters = new TimeRule[parameters];
		Arrays.fill(this.parameters, TimeRule.NONE);
	}

	/**
	 * Note a table of the statement.
	 * @return that table
	 */
	public @Nullable Table note(@Nullable Table table) {
		if (table != null) {
			this.tables = this.tables.and(TimeRule.of(table));
		}
		return table;
	}

	/**
	 * Note that a value is stored in a column, or compared with it.
	 */
	public void note(Value value, Table.Column column) {
		note(value, TimeRule.of(column.type()));
	}

	private void note(Value value, TimeRule rule) {
		int number = (value.known() != null) ? value.known().parameter() : 0;
		if (number > 0 && number <= this.parameters.length) {
			this.parameters[number - 1] = this.parameters[number - 1].and(rule);
		}
	}

	/**
	 * Refuse to copy local times between columns with different rules, where Hibernate
	 * would read them shifted.
	 */
	public static void requireSameRule(Value value, Table.Column target) throws SQLException {
		Table.Column source = value.column();
		if (source != null && holdsLocalTimes(source) && holdsLocalTimes(target)
				&& TimeRule.of(source.type()) != TimeRule.of(target.type())) {
			throw new SQLException("Only one of " + source.fullName() + " and " + target.fullName()
					+ " holds its times as PostgreSQL does, so a copy could shift them. Run 'dqlite convert', or cast the "
					+ "value if it needs no shift. For a temporary table from before a conversion, open a new connection",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	private static boolean holdsLocalTimes(Table.Column column) {
		return (column.type().kind() == Kind.TIMESTAMP || column.type().kind() == Kind.TIME)
				&& !TimeRule.isOfCommit(column);
	}

	/**
	 * Note the operands of a comparison.
	 */
	public void note(List<Value> operands) {
		for (Value operand : operands) {
			Table.Column column = operand.column();
			if (column != null) {
				operands.forEach((other) -> note(other, column));
			}
			else if (isOfInstant(operand)) {
				operands.forEach((other) -> note(other, TimeRule.OF_INSTANT));
			}
		}
	}

	/**
	 * Return the rule of a value, or that of the tables if there is none.
	 */
	public TimeRule of(@Nullable Value value) {
		if (value != null && value.is(Kind.TIMESTAMP) && value.is(Form.SPELLED)) {
			// SQLite's datetime() is in UTC
			return TimeRule.OLDER;
		}
		if (value != null && isOfInstant(value)) {
			return TimeRule.OF_INSTANT;
		}
		return orOfTables(
				(value != null && value.column() != null) ? TimeRule.of(value.column().type()) : TimeRule.NONE);
	}

	/**
	 * Return whether a table of the statement has a column of times without the mark.
	 */
	public boolean hasOlder() {
		return this.tables == TimeRule.OLDER || this.tables == TimeRule.MIXED;
	}

	/**
	 * Return the rule of each parameter.
	 */
	public List<TimeRule> ofParameters() {
		return Arrays.stream(this.parameters).map(this::orOfTables).toList();
	}

	private boolean isOfInstant(Value value) {
		return this.tables == TimeRule.POSTGRESQL && value.is(Kind.TIMESTAMP) && value.column() == null
				&& value.origin().hasPart((part) -> {
					Table.Column column = this.analysis.get().of(part).column();
					return column != null && column.type().kind() == Kind.INSTANT;
				}) && GeneratedSql.isRunning();
	}

	private TimeRule orOfTables(TimeRule rule) {
		return (rule != TimeRule.NONE) ? rule : this.tables;
	}

	/**
	 * Return the type to which a value is converted for a column, a cast or a
	 * {@code coalesce}. A calculated time has the form of the columns around it.
	 */
	public SqlType target(SqlType type) {
		boolean hasForm = this.tables == TimeRule.POSTGRESQL && type.kind().isTemporal() && type.kind() != Kind.DATE;
		return hasForm ? type.withForm(StoredForm.TIME) : type;
	}

}
