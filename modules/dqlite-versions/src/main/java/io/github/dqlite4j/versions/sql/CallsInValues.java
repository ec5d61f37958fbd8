package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.versions.internal.storage.Literals;
import org.jspecify.annotations.Nullable;

/**
 * Runs the procedures among the values of an INSERT or of a SELECT without tables, where
 * SQL would call each exactly once. Their results then take their places.
 *
 * @param rewriter evaluates the arguments
 */
record CallsInValues(Rewriter rewriter) {

	private static final Set<String> WITH_VALUES = Set.of("select", "values", "insert", "replace");

	private static final Set<String> BEFORE_VALUES = Set.of("select", "values");

	private static final Set<String> AFTER_VALUES = Set.of("on", "returning");

	/**
	 * The words beside which a value may be calculated more than once, or never.
	 */
	private static final Set<String> UNCERTAIN = Set.of("select", "values", "from", "where", "group", "having", "order",
			"limit", "case", "and", "or", "in", "iif", "if", "coalesce", "ifnull", "exists");

	/**
	 * Run the calls of a statement, and then the rest of it. Any other statement is left
	 * as it is, for the rewriter to refuse its calls.
	 */
	void run(SqlText text, Rest rest) throws SQLException {
		List<Integer> calls = find(text);
		if (calls.isEmpty()) {
			rest.run(text);
			return;
		}
		Calls.requireNoBatch(this.rewriter.execution());
		VersionedConnection connection = this.rewriter.connection();
		List<List<@Nullable String>> arguments = new ArrayList<>();
		for (int call : calls) {
			arguments.add(connection.apart(() -> this.rewriter.arguments(text, call)));
		}
		// a statement that the engine can't prepare must change nothing
		connection.apart(() -> this.rewriter.rows("EXPLAIN " + replace(text, calls, List.of()).sql()));
		List<String> results = new ArrayList<>();
		try {
			for (int call : calls) {
				results.add(Literals.of(new Procedures(connection, this.rewriter.execution()).value(text.name(call),
						arguments.get(results.size()))));
			}
			rest.run(replace(text, calls, results));
		}
		catch (SQLException ex) {
			throw Calls.afterOthers(ex, calls.stream().limit(results.size()).map(text::name).toList());
		}
	}

	/**
	 * Return the tokens where the calls begin, or none if one of them is not certain.
	 */
	private static List<Integer> find(SqlText text) throws SQLException {
		List<Integer> calls = new ArrayList<>();
		int first = (text.isAny(0, WITH_VALUES) && hasCall(text, 0, text.size())) ? text.find(BEFORE_VALUES) + 1
				: text.size();
		for (int index = first; index < text.size() && !text.isAny(index, AFTER_VALUES); index++) {
			if (text.isAny(index, UNCERTAIN)) {
				return List.of();
			}
			if (hasCall(text, index, index + 1)) {
				calls.add(index);
				index = text.closing(index + 1);
			}
			else if (text.has(index, "(") && !hasCall(text, index, text.closing(index))) {
				index = text.closing(index);
			}
		}
		return calls;
	}

	private static boolean hasCall(SqlText text, int first, int end) {
		for (int index = first; index < end; index++) {
			if (text.has(index + 1, "(") && Procedures.changes(text.name(index))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Put results in the places of the calls, and a number for each that has none.
	 */
	private static SqlText replace(SqlText text, List<Integer> calls, List<String> results) throws SQLException {
		TextEdit edit = new TextEdit(text);
		for (int i = 0; i < calls.size(); i++) {
			edit.replace(calls.get(i), text.closing(calls.get(i) + 1), (i < results.size()) ? results.get(i) : "0");
		}
		return SqlText.parse(edit.result());
	}

	/**
	 * Runs a statement that has no calls left.
	 */
	@FunctionalInterface
	interface Rest {

		void run(SqlText text) throws SQLException;

	}

}
