package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * A statement that only calls procedures: {@code CALL name(…)}, or {@code SELECT name(…),
 * … [FROM dual] [WHERE …]}. {@link CallsInValues} has the other statements that may call
 * one.
 *
 * @param calls the calls in order
 * @param condition the condition, or {@code null}
 * @param rewriter evaluates the condition and the arguments
 */
record Calls(List<Call> calls, @Nullable SqlText condition, Rewriter rewriter) {

	private static final Set<String> AFTER_COLUMNS = Set.of("from", "where", "limit");

	/**
	 * Parse a statement.
	 * @return the calls, or {@code null} if it is another statement
	 */
	static @Nullable Calls parse(SqlText text, Rewriter rewriter) throws SQLException {
		if (text.has(0, "call")) {
			return new Calls(List.of(parseCall(text)), null, rewriter);
		}
		if (!text.has(0, "select") || !Procedures.exists(text.name(1))) {
			return null;
		}
		int end = text.find(AFTER_COLUMNS);
		List<Call> calls = new ArrayList<>();
		for (SqlText column : text.part(1, end).split()) {
			Call call = parseColumn(column);
			if (call == null) {
				return null;
			}
			calls.add(call);
		}
		if (text.has(end, "from") && text.name(end + 1).equals("dual") && rewriter.hasDual()) {
			end += 2;
		}
		if (end == text.size() || end + 2 == text.size() && text.has(end, "limit", "1")) {
			return new Calls(calls, null, rewriter);
		}
		SqlText rest = text.from(end + 1);
		boolean onlyCondition = text.has(end, "where") && rest.find(TextEdit.AFTER_CONDITION) == rest.size();
		return onlyCondition ? new Calls(calls, rest, rewriter) : null;
	}

	private static Call parseCall(SqlText text) throws SQLException {
		if (!Procedures.exists(text.name(1))) {
			throw new SQLSyntaxErrorException(
					"There is no procedure " + text.token(1).text() + ": only the dolt_… procedures exist",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		int last = text.has(2, "(") ? text.closing(2) : 1;
		if (last + 1 < text.size()) {
			throw new SQLSyntaxErrorException("Nothing was changed: a CALL ends after its arguments, but this one goes "
					+ "on with " + text.from(last + 1).sql(), SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		return new Call(text.name(1), text.part(3, last), null);
	}

	private static @Nullable Call parseColumn(SqlText column) throws SQLException {
		if (!Procedures.exists(column.name(0)) || !column.has(1, "(")) {
			return null;
		}
		int last = column.closing(1);
		if (last + 1 == column.size()) {
			return new Call(column.name(0), column.part(2, last), column.sql());
		}
		int alias = column.has(last + 1, "as") ? last + 2 : last + 1;
		SqlToken label = column.token(alias);
		boolean isLabel = alias + 1 == column.size() && label.type() != SqlToken.Type.SYMBOL && !label.is("ISNULL")
				&& !label.is("NOTNULL");
		return isLabel ? new Call(column.name(0), column.part(2, last), label.name()) : null;
	}

	void run(Procedures procedures, Execution execution) throws SQLException {
		requireNoBatch(execution);
		List<String> labels = new ArrayList<>();
		this.calls.forEach((call) -> labels.add(String.valueOf(call.label())));
		if (this.condition != null && !holds(this.condition)) {
			execution.returnRows(labels, List.of());
			return;
		}
		List<List<@Nullable String>> arguments = new ArrayList<>();
		for (Call call : this.calls) {
			arguments.add(this.rewriter.connection()
				.apart(() -> this.rewriter.arguments(call.name(), call.arguments(), List.of())));
		}
		List<@Nullable Object> values = new ArrayList<>();
		if (this.calls.get(0).label() == null) {
			Map<String, @Nullable Object> row = procedures.call(this.calls.get(0).name(), arguments.get(0));
			execution.returnRows(List.copyOf(row.keySet()), List.of(row.values()));
			return;
		}
		for (Call call : this.calls) {
			try {
				values.add(procedures.value(call.name(), arguments.get(values.size())));
			}
			catch (SQLException ex) {
				throw afterOthers(ex, this.calls.subList(0, values.size()).stream().map(Call::name).toList());
			}
		}
		execution.returnRows(labels, List.of(values));
	}

	static void requireNoBatch(Execution execution) throws SQLException {
		if (execution.isBatch()) {
			throw new SQLFeatureNotSupportedException("Procedures can't be batched: call them one by one",
					SqlState.NOT_SUPPORTED);
		}
	}

	private boolean holds(SqlText expression) throws SQLException {
		return this.rewriter.connection()
			.apart(() -> !this.rewriter.rows("SELECT 1 WHERE " + expression.sql()).isEmpty());
	}

	static SQLException afterOthers(SQLException failure, List<String> done) {
		List<String> changes = done.stream().filter(Procedures::changes).toList();
		return changes.isEmpty() ? failure
				: new SQLException(
						"The calls of " + changes + " were executed, but the rest has failed: " + failure.getMessage(),
						failure.getSQLState(), failure.getErrorCode(), failure);
	}

	/**
	 * A call of a procedure or function.
	 *
	 * @param name its name in lower case
	 * @param arguments the text between the parentheses
	 * @param label the name of its column, or {@code null} for a {@code CALL}
	 */
	record Call(String name, SqlText arguments, @Nullable String label) {
	}

}
