package io.github.dqlite4j.oracle;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * A statement that is prepared once, and executed several times with other values.
 *
 * @param statement the value of each of its parameters is an {@link Argument}
 * @param ordered whether the order of the rows is part of the answer
 * @param picks whether it may return either of two equal values, such as 1.0 and 1.00
 * @param executions the numbers of the executions, which choose the values
 */
record QueryCase(Node statement, boolean ordered, boolean picks, List<Integer> executions) {

	static final int EXECUTIONS = 5;

	static QueryCase of(Node statement, boolean ordered, boolean picks) {
		return new QueryCase(statement, ordered, picks,
				IntStream.range(0, statement.parameters().isEmpty() ? 1 : EXECUTIONS).boxed().toList());
	}

	QueryCase with(Node statement) {
		return new QueryCase(statement, this.ordered, this.picks, this.executions);
	}

	QueryCase with(List<Integer> executions) {
		return new QueryCase(this.statement, this.ordered, this.picks, executions);
	}

	/**
	 * PostgreSQL needs to be told the type of a parameter that may be NULL.
	 */
	String sql(boolean postgreSql) {
		return this.statement
			.write((parameter) -> postgreSql ? "cast(? as " + ((Argument) parameter.value()).type().type() + ")" : "?");
	}

	boolean writes() {
		return sql(false).matches("(with .* )?(update|delete) .*");
	}

	void bind(PreparedStatement statement, int execution) throws SQLException {
		List<@Nullable Object> values = values(execution);
		for (int i = 0; i < values.size(); i++) {
			statement.setObject(i + 1, values.get(i));
		}
	}

	private List<@Nullable Object> values(int execution) {
		return this.statement.parameters()
			.stream()
			.map((parameter) -> ((Argument) parameter.value()).value(execution))
			.toList();
	}

	String describe() {
		return sql(false) + " -- with " + this.executions.stream().map(this::values).toList();
	}

	/**
	 * The values of a parameter, one for each execution.
	 */
	record Argument(QueryColumn type, List<@Nullable String> texts) {

		@Nullable Object value(int execution) {
			String text = this.texts.get(execution);
			return (text != null) ? this.type.parameter(text) : null;
		}

	}

}
