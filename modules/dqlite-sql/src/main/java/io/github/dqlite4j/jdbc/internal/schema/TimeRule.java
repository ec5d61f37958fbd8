package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;

/**
 * What the times of a parameter, a result column or a whole statement mean.
 * <p>
 * A column with the form {@link StoredForm#TIME} holds what PostgreSQL's drivers and
 * Hibernate's dialect would store. An older one holds an instant in UTC with a {@code Z},
 * and a {@code LocalDateTime} without the shift of {@code hibernate.jdbc.time_zone}. A
 * value does not show which rule has written it, so only its column can tell.
 */
public enum TimeRule {

	/** No column tells. Values pass as they do for an older column. */
	NONE,

	/** That of columns without the mark. */
	OLDER,

	/** That of columns with the mark. */
	POSTGRESQL,

	/**
	 * That of a local time which HQL has calculated from a marked column with a zone. It
	 * would still be an instant in PostgreSQL, so it is in the JVM's zone, whichever
	 * Hibernate has.
	 */
	OF_INSTANT,

	/** Columns of both kinds could be meant. */
	MIXED;

	/**
	 * Return the rule of a column's type. A text or an epoch has never had a form, and a
	 * date is the same under both rules.
	 */
	public static TimeRule of(SqlType column) {
		return (column.form() == StoredForm.TIME) ? POSTGRESQL : (column.kind() == Kind.DATE) ? NONE : OLDER;
	}

	/**
	 * Return whether a column holds times of day or timestamps, and lacks the mark.
	 */
	public static boolean isOlder(Table.Column column) {
		return column.type().kind().isTemporal() && of(column.type()) == OLDER;
	}

	/**
	 * Return the rule of all columns of a table. Versions and events keep their own times
	 * in their own way, so their tables have none.
	 */
	public static TimeRule of(Table table) {
		TimeRule rule = NONE;
		for (Table.Column column : table.columns()) {
			if (column.type().kind().isTemporal() && !isOfCommit(column)) {
				rule = rule.and(of(column.type()));
			}
		}
		return (rule != NONE && SystemTables.isDefinedBy(table.sql())) ? NONE : rule;
	}

	/**
	 * Return whether a column has the instant of a commit, as versions show it beside the
	 * columns of a table.
	 */
	public static boolean isOfCommit(Table.Column column) {
		return column.table().matches("dqlite_version|(?i)(dolt|vc)_.*") && column.name().matches("(.*commit_)?date");
	}

	/**
	 * Return the rule of a value that has to follow this one and another.
	 */
	public TimeRule and(TimeRule other) {
		return (this == NONE || this == other) ? other : (other == NONE) ? this : MIXED;
	}

	/**
	 * Return whether this is a rule of columns with the mark.
	 */
	public boolean hasForm() {
		return this == POSTGRESQL || this == OF_INSTANT;
	}

	/**
	 * Return the value that this rule gives.
	 * @throws SQLException if the rule is {@link #MIXED}, and it matters
	 */
	public <T extends @Nullable Object> T choose(Reading<T> older, Reading<T> postgresql) throws SQLException {
		T value = (hasForm() ? postgresql : older).get();
		if (this == MIXED && !Objects.equals(value, postgresql.get())) {
			throw ambiguity();
		}
		return value;
	}

	static SQLException ambiguity() {
		return new SQLException("A time in this statement has two meanings, because only some columns of its tables "
				+ "hold their times as PostgreSQL does. Convert the others with 'dqlite convert', or use the time "
				+ "directly with its column", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
	}

	/**
	 * Gives a value by one of the rules.
	 *
	 * @param <T> its class
	 */
	@FunctionalInterface
	public interface Reading<T extends @Nullable Object> {

		/**
		 * Return the value.
		 */
		T get() throws SQLException;

	}

}
