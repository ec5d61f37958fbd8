package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import org.jspecify.annotations.Nullable;

/**
 * What one statement needs from sequences. The engine has none, so each call becomes
 * parameters. Where each row needs a value, the rows are counted first, and then
 * numbered. With row locks, more rows may come in between, which get a second block of
 * values.
 */
public final class SequenceUses {

	/**
	 * The further arguments that each call gives the statement: the value, the increment,
	 * the number of values, how many of them the first block has, and by how much the
	 * second block is further on.
	 */
	public static final int RESULTS = 5;

	/**
	 * The beginning of the error of a statement whose values have run out.
	 */
	public static final String TOO_MANY_ROWS = "The statement has more rows than were counted for nextval";

	/**
	 * For an expression that is evaluated once.
	 */
	public static final Numbering ONCE = () -> "1";

	private final int parameters;

	private final List<Call> calls = new ArrayList<>();

	private @Nullable Numbering numbering;

	private @Nullable Query main;

	private boolean isQuery;

	private @Nullable String countedTable;

	private boolean onlyInserts;

	SequenceUses(int parameters) {
		this.parameters = parameters;
	}

	/**
	 * Add a call.
	 * @param name gives the name of its sequence
	 * @param needsQuery whether it needs the rows of the statement
	 * @param columns the arguments of {@code setval}, and otherwise an empty text
	 */
	public Call add(Action action, Slot name, boolean needsQuery, String columns) {
		Call call = new Call(action, name, needsQuery, this.parameters + this.calls.size() * RESULTS, columns, null);
		this.calls.add(call);
		return call;
	}

	public List<Call> calls() {
		return this.calls;
	}

	/**
	 * Return the table whose counter gives the new rows their ids, in lower case.
	 */
	public @Nullable String countedTable() {
		return this.countedTable;
	}

	/**
	 * Return whether each row that the statement counts is a new one.
	 */
	public boolean onlyInserts() {
		return this.onlyInserts;
	}

	/**
	 * Return whether an expression is a result column of a statement that is one SELECT.
	 */
	public boolean isSelected(Expression expression) {
		Query query = this.main;
		return query != null && this.isQuery && isMain(query) && query.parts().get(0) instanceof Query.Select select
				&& select.items().stream().anyMatch((item) -> item.expression() == expression);
	}

	/**
	 * Tell how the rows of the next expressions are numbered.
	 * @param rows the numbering, or {@code null} if they are not
	 */
	public void useNumbering(@Nullable Numbering rows) {
		this.numbering = rows;
	}

	/**
	 * Tell that the rows of the next expressions are not numbered, so that they can't
	 * call {@code nextval}.
	 * @return the numbering so far
	 */
	public @Nullable Numbering stopNumbering() {
		Numbering before = this.numbering;
		this.numbering = null;
		return before;
	}

	/**
	 * Name the only query whose rows can be counted.
	 * @param whole whether it is the whole statement
	 */
	public void useMain(Query query, boolean whole) {
		this.main = query;
		this.isQuery = whole;
	}

	public boolean isMain(Query query) {
		return query == this.main && query.parts().size() == 1;
	}

	public boolean needsQuery() {
		return this.calls.stream().anyMatch((call) -> call.needsQuery && call.query == null);
	}

	/**
	 * Give the calls for each row the query that has these rows.
	 * @param with the tables of WITH that it may use, or an empty text
	 */
	public void count(String with, String rows) {
		this.calls.replaceAll((call) -> (call.needsQuery && call.action == Action.NEXT)
				? call.with(with + " SELECT count(*) FROM (" + rows + ")") : call);
	}

	/**
	 * Give the calls of {@code setval} the texts around the columns of their query.
	 */
	public void surround(String before, String behind) {
		this.calls.replaceAll(
				(call) -> (call.action == Action.SET) ? call.with(before + " " + call.columns + " " + behind) : call);
	}

	/**
	 * Note that an INSERT leaves a column to its default, or to a generating function.
	 */
	public void generates(Table table, Table.Column column, boolean plain) {
		if (column.equals(table.counted()) && column.defaultValue() == null) {
			this.countedTable = table.name().toLowerCase(Locale.ROOT);
			this.onlyInserts = plain;
		}
	}

	/**
	 * The functions {@code nextval}, {@code currval}, {@code setval}, {@code lastval} and
	 * MySQL's {@code LAST_INSERT_ID}.
	 */
	public enum Action {

		NEXT, CURRENT, SET, LAST, FIRST_ID

	}

	/**
	 * Numbers the rows for which an expression is evaluated.
	 */
	@FunctionalInterface
	public interface Numbering {

		/**
		 * Return the SQL for the number of the current row, from 1.
		 */
		String number() throws SQLException;

	}

	/**
	 * One use of a sequence.
	 *
	 * @param action what it does
	 * @param name gives the name of the sequence
	 * @param needsQuery whether it needs the rows of the statement
	 * @param argument the index of its first result among the arguments
	 * @param columns the arguments of {@code setval}
	 * @param query the query for those rows, once the whole statement is translated
	 */
	public record Call(Action action, Slot name, boolean needsQuery, int argument, String columns,
			@Nullable String query) {

		Call with(String rows) {
			return new Call(this.action, this.name, this.needsQuery, this.argument, this.columns, rows);
		}

	}

}
