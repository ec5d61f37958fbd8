package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.SequenceUses;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Turns the calls of sequences in one statement into parameters, and notes them in its
 * {@link SequenceUses}.
 * <p>
 * {@code VALUES (nextval('s'), 1)} becomes {@code VALUES (… ? …, 1)}, and the driver
 * binds the next value.
 *
 * @param context the statement
 */
public record SequenceCalls(Context context) {

	private static final Pattern DEFAULT = Pattern.compile("(?i)nextval\\('((?:[^']|'')++)'");

	public static boolean isIn(String defaultValue) {
		return SqlTokens.all(defaultValue).stream().anyMatch((token) -> token.is("NEXTVAL") || token.is("NEXT"));
	}

	public Value next(Value name) throws SQLException {
		SequenceUses uses = this.context.sequences();
		SequenceUses.Numbering rows = uses.stopNumbering();
		if (rows == null) {
			throw Unsupported.of("nextval in this place",
					"Use it in a default, in VALUES, in SET of a plain UPDATE, or in the columns of the outermost SELECT");
		}
		SequenceUses.Call call = add(SequenceUses.Action.NEXT, name, rows != SequenceUses.ONCE, "");
		String number = rows.number();
		uses.useNumbering(rows);
		if (rows == SequenceUses.ONCE) {
			return Value.of(result(call, 0), Kind.INTEGER);
		}
		String sql = "(" + result(call, 0) + " + (" + number + " - 1) * " + result(call, 1)
				+ (this.context.target().rowLocks()
						? " + iif(" + number + " > " + result(call, 3) + ", " + result(call, 4) + ", 0))" : ")");
		return Value.of(
				this.context.backend()
					.unless(number + " > " + result(call, 2), SqlState.NOT_SUPPORTED,
							SequenceUses.TOO_MANY_ROWS
									+ ". Remove OFFSET, and conditions with random values or the clock",
							sql),
				Kind.INTEGER);
	}

	Value current(Value name) throws SQLException {
		return Value.of(result(add(SequenceUses.Action.CURRENT, name, false, ""), 0), Kind.INTEGER);
	}

	Value last(SequenceUses.Action action) throws SQLException {
		return Value.of(result(add(action, SqlLiterals.text(""), false, ""), 0), Kind.INTEGER);
	}

	/**
	 * Translate {@code setval}, which returns its second argument.
	 */
	public Value set(Expression.Call call, List<Value> arguments) throws SQLException {
		if (!this.context.sequences().isSelected(call)) {
			throw Unsupported.of("setval in this place",
					"Make it a column of a statement of its own: SELECT setval('name', max(id)) FROM …");
		}
		String value = Casts.exactCast(this.context, arguments.get(1), "bigint").sql();
		String called = (arguments.size() > 2) ? Casts.exactCast(this.context, arguments.get(2), "boolean").sql() : "1";
		add(SequenceUses.Action.SET, SqlLiterals.text(""), true, arguments.get(0).sql() + ", " + value + ", " + called);
		return Value.of("iif((" + arguments.get(0).sql() + ") IS NULL, NULL, " + value + ")", Kind.INTEGER);
	}

	/**
	 * Translate {@code pg_get_serial_sequence}.
	 */
	public Value ofColumn(String tableName, String columnName) throws SQLException {
		Table table = this.context.table(null, new SqlTokens(tableName).takeQualifiedName());
		Table.Column column = (table != null) ? table.column(columnName) : null;
		if (table == null || column == null) {
			throw SqlErrors.syntax(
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

	private SequenceUses.Call add(SequenceUses.Action action, Value name, boolean needsQuery, String columns)
			throws SQLException {
		Value.Known known = name.known();
		if (known == null || this.context.isStored()) {
			throw this.context.isStored()
					? Unsupported.of("A sequence in a view, trigger, index or CHECK",
							"Make nextval the default of a column, or use it in the statement")
					: Unsupported.of("A calculated name of a sequence", "Write the name as a literal, or bind it");
		}
		Object literal = known.literal();
		return this.context.sequences()
			.add(action, new Slot(known.parameter(), (known.parameter() > 0) ? null : (none) -> literal, null),
					needsQuery, columns);
	}

	private String result(SequenceUses.Call call, int index) {
		return this.context.slots().add(new Slot(call.argument() + index + 1, null, null));
	}

}
