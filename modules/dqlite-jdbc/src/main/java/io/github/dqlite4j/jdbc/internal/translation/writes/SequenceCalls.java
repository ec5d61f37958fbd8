package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.Coercions;
import io.github.dqlite4j.jdbc.internal.translation.Context;
import io.github.dqlite4j.jdbc.internal.translation.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.internal.translation.Value;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Turns the calls of sequences in one statement into parameters, because the engine has
 * no sequences. Where each row needs a value, the rows are counted first, and then
 * numbered.
 * <p>
 * {@code VALUES (nextval('s'), 1)} becomes {@code VALUES (… ? …, 1)}, and the driver
 * binds the next value.
 */
public final class SequenceCalls {

	/**
	 * For an expression that is evaluated once.
	 */
	public static final Numbering ONCE = () -> "1";

	private static final Pattern DEFAULT = Pattern.compile("(?i)nextval\\('((?:[^']|'')++)'");

	private final Context context;

	private final int parameters;

	private final List<Call> calls = new ArrayList<>();

	private final List<String> keys = new ArrayList<>();

	private @Nullable Numbering numbering;

	private @Nullable Query main;

	private boolean isQuery;

	private @Nullable String countedTable;

	private boolean onlyInserts;

	public SequenceCalls(Context context, int parameters) {
		this.context = context;
		this.parameters = parameters;
	}

	public static boolean isIn(String defaultValue) {
		return SqlTokens.all(defaultValue).stream().anyMatch((token) -> token.is("NEXTVAL") || token.is("NEXT"));
	}

	/**
	 * Tell how the rows of the next expressions are numbered.
	 * @param rows the numbering, or {@code null} if they are not
	 * @return the numbering so far
	 */
	public @Nullable Numbering number(@Nullable Numbering rows) {
		Numbering before = this.numbering;
		this.numbering = rows;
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

	public Value next(Value name) throws SQLException {
		Numbering rows = number(null);
		if (rows == null) {
			throw Unsupported.of("nextval in this place",
					"Use it in a default, in VALUES, in SET of a plain UPDATE, or in the columns of the outermost SELECT");
		}
		Call call = add(GeneratedValues.Action.NEXT, name, rows != ONCE);
		String number = rows.number();
		number(rows);
		if (rows == ONCE) {
			return Value.of(result(call, 0), Kind.INTEGER);
		}
		String sql = "(" + result(call, 0) + " + (" + number + " - 1) * " + result(call, 1) + ")";
		return Value.of(!this.context.hasFunctions() ? sql
				: "iif(" + number + " > " + result(call, 2)
						+ ", dqlite_fail('0A500', 'The statement has more rows than "
						+ "were counted for nextval. Remove OFFSET, and conditions with random values or the clock'), "
						+ sql + ")",
				Kind.INTEGER);
	}

	public Value current(Value name) throws SQLException {
		return Value.of(result(add(GeneratedValues.Action.CURRENT, name, false), 0), Kind.INTEGER);
	}

	public Value last(GeneratedValues.Action action) throws SQLException {
		return Value.of(result(add(action, SqlLiterals.text(""), false), 0), Kind.INTEGER);
	}

	/**
	 * Translate {@code setval}, which returns its second argument.
	 */
	public Value set(Expression.Call call, List<Value> arguments) throws SQLException {
		Query query = this.main;
		if (query == null || !this.isQuery || !isMain(query) || !(query.parts().get(0) instanceof Query.Select select)
				|| select.items().stream().noneMatch((item) -> item.expression() == call)) {
			throw Unsupported.of("setval in this place",
					"Make it a column of a statement of its own: SELECT setval('name', max(id)) FROM …");
		}
		String value = Coercions.exactCast(this.context, arguments.get(1), "bigint").sql();
		String called = (arguments.size() > 2) ? Coercions.exactCast(this.context, arguments.get(2), "boolean").sql()
				: "1";
		add(GeneratedValues.Action.SET, SqlLiterals.text(""), true).columns = arguments.get(0).sql() + ", " + value
				+ ", " + called;
		return Value.of("iif((" + arguments.get(0).sql() + ") IS NULL, NULL, " + value + ")", Kind.INTEGER);
	}

	/**
	 * Translate {@code pg_get_serial_sequence}.
	 */
	public Value ofColumn(String tableName, String columnName) throws SQLException {
		Table table = this.context.table(null, new SqlTokens(tableName).takeQualifiedName());
		Table.Column column = (table != null) ? table.column(columnName) : null;
		if (table == null || column == null) {
			throw SqlExceptions.syntax(
					"There is no column " + tableName + "." + columnName
							+ " whose sequence pg_get_serial_sequence could name. Correct the names",
					(table == null) ? SqlState.UNDEFINED_TABLE : SqlState.UNDEFINED_COLUMN);
		}
		Matcher stored = DEFAULT.matcher(Objects.toString(column.defaultValue(), ""));
		if (stored.find()) {
			return SqlLiterals.text("public." + stored.group(1).replace("''", "'"));
		}
		String name = table.name() + "_" + column.name() + "_seq";
		return column.equals(table.counted())
				? SqlLiterals.text("public." + (name.matches("[a-z_][a-z_0-9]*+") ? name : Quoting.name(name)))
				: Value.of("NULL", Kind.NULL).knownAs(new Value.Known(0, null));
	}

	private Call add(GeneratedValues.Action action, Value name, boolean needsQuery) throws SQLException {
		Value.Known known = name.known();
		if (known == null || this.context.isStored()) {
			throw this.context.isStored()
					? Unsupported.of("A sequence in a view, trigger, index or CHECK",
							"Make nextval the default of a column, or use it in the statement")
					: Unsupported.of("A calculated name of a sequence", "Write the name as a literal, or bind it");
		}
		Object literal = known.literal();
		Call call = new Call(action,
				new Slot(known.parameter(), (known.parameter() > 0) ? null : (none) -> literal, null), needsQuery,
				this.parameters + this.calls.size() * GeneratedValues.Step.RESULTS);
		this.calls.add(call);
		return call;
	}

	private String result(Call call, int index) {
		return this.context.add(new Slot(call.argument + index + 1, null, null));
	}

	public boolean needsQuery() {
		return this.calls.stream().anyMatch((call) -> call.needsQuery && call.query == null);
	}

	/**
	 * Give the calls for each row the query that has these rows.
	 * @param with the tables of WITH that it may use, or an empty text
	 */
	public void count(String with, String rows) {
		for (Call call : this.calls) {
			if (call.needsQuery && call.action == GeneratedValues.Action.NEXT) {
				call.query = with + " SELECT count(*) FROM (" + rows + ")";
			}
		}
	}

	/**
	 * Give the calls of {@code setval} the texts around the columns of their query.
	 */
	public void surround(String before, String behind) {
		for (Call call : this.calls) {
			if (call.action == GeneratedValues.Action.SET) {
				call.query = before + " " + call.columns + " " + behind;
			}
		}
	}

	/**
	 * Note that an INSERT leaves a column to its default, or to a generating function.
	 */
	void generates(Table table, Table.Column column, boolean plain) {
		if (column.equals(table.counted()) && column.defaultValue() == null) {
			this.countedTable = table.name().toLowerCase(Locale.ROOT);
			this.onlyInserts = plain;
		}
		else if (!column.equals(table.counted()) && !this.keys.contains(column.name())
				&& table.key(null).stream().anyMatch(column.name()::equalsIgnoreCase)) {
			this.keys.add(column.name());
		}
	}

	public GeneratedValues generation() throws SQLException {
		boolean forEachRow = this.calls.stream()
			.anyMatch((call) -> call.needsQuery && call.action == GeneratedValues.Action.NEXT);
		List<GeneratedValues.Step> steps = new ArrayList<>();
		for (Call call : this.calls) {
			if (call.needsQuery && call.query == null || forEachRow && call.action == GeneratedValues.Action.LAST) {
				throw Unsupported.of("A sequence in this statement",
						"Take its value in a statement of its own, and bind it");
			}
			steps.add(new GeneratedValues.Step(call.action, call.name, (call.query != null) ? query(call.query) : null,
					call.argument));
		}
		return (steps.isEmpty() && this.keys.isEmpty() && this.countedTable == null) ? GeneratedValues.NONE
				: new GeneratedValues(steps, this.keys, this.countedTable, this.onlyInserts);
	}

	private Translation query(String sql) {
		List<Slot> slots = new ArrayList<>();
		String text = Placeholders.renumbered(sql, this.context.slots(), slots);
		return new Translation(
				new SqlStatement(text, StatementKind.QUERY, List.of("SELECT"), null, slots.size(), Set.of()), slots,
				null);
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
	 * A call whose query is only known when the whole statement is translated.
	 */
	private static final class Call {

		private final GeneratedValues.Action action;

		private final Slot name;

		private final boolean needsQuery;

		private final int argument;

		private String columns = "";

		private @Nullable String query;

		Call(GeneratedValues.Action action, Slot name, boolean needsQuery, int argument) {
			this.action = action;
			this.name = name;
			this.needsQuery = needsQuery;
			this.argument = argument;
		}

	}

}
