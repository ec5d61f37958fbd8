package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.dispatch.RewriteSwitch;
import io.github.dqlite4j.jdbc.internal.translation.rewrites.Rewrite;
import io.github.dqlite4j.testing.Sql;

/**
 * A connection that answers {@link QueryCase cases}: of PostgreSQL, or of the engine
 * without some optimizations.
 */
final class QuerySession implements AutoCloseable {

	private final Connection connection;

	private final boolean postgreSql;

	private final Set<Optimization> lastPasses = new HashSet<>();

	private Set<Rewrite> leftOut = Set.of();

	QuerySession(Connection connection, boolean postgreSql) {
		this.connection = connection;
		this.postgreSql = postgreSql;
	}

	/**
	 * From now on, use only some optimizations.
	 */
	void use(List<Optimization> used) throws SQLException {
		Set<Rewrite> leftOut = Stream.of(Rewrite.values())
			.filter((rewrite) -> !used.contains(new Optimization.Pass(rewrite)))
			.collect(Collectors.toSet());
		// this makes the connection forget its translations
		if (!leftOut.equals(this.leftOut)) {
			this.connection.unwrap(RewriteSwitch.class).leaveOut(leftOut);
			this.leftOut = leftOut;
		}
		this.connection.setAutoCommit(true);
		Sql.rows(this.connection,
				used.stream()
					.filter(Optimization.Edit.class::isInstance)
					.map(Optimization::name)
					.collect(Collectors.joining(",", QuerySchema.VERBATIM + "select dqlite_planner_edits('", "')")));
	}

	/**
	 * Return the opcodes that an {@code EXPLAIN} lists for a case, with their first
	 * operands.
	 */
	List<String> explain(String prefix, QueryCase question) throws SQLException {
		List<String> steps = new ArrayList<>();
		try (PreparedStatement statement = this.connection.prepareStatement(prefix + question.sql(false))) {
			question.bind(statement, question.executions().getFirst());
			try (ResultSet result = statement.executeQuery()) {
				while (result.next()) {
					steps.add(result.getString(2) + " " + result.getString(3));
				}
			}
		}
		return steps;
	}

	/**
	 * Return the rewrites that changed an execution of the last case.
	 */
	Set<Optimization> lastPasses() {
		return Set.copyOf(this.lastPasses);
	}

	/**
	 * Return the answer of each execution. Its first row has the labels and the types,
	 * and each other one all its values in one text.
	 */
	List<Answer> answers(QueryCase question) throws SQLException {
		List<Answer> answers = new ArrayList<>();
		this.lastPasses.clear();
		boolean writes = question.writes();
		this.connection.setAutoCommit(!writes);
		try (PreparedStatement statement = this.connection.prepareStatement(question.sql(this.postgreSql))) {
			for (int execution : question.executions()) {
				try {
					question.bind(statement, execution);
					answers.add(answer(statement, question));
				}
				catch (SQLException ex) {
					answers.add(Answer.of(ex));
				}
				if (!this.postgreSql) {
					this.connection.unwrap(RewriteSwitch.class)
						.lastRewrites()
						.forEach((rewrite) -> this.lastPasses.add(new Optimization.Pass(rewrite)));
				}
				if (writes) {
					this.connection.rollback();
				}
			}
		}
		return answers;
	}

	private static Answer answer(PreparedStatement statement, QueryCase question) throws SQLException {
		try (ResultSet result = statement.executeQuery()) {
			ResultSetMetaData columns = result.getMetaData();
			List<String> head = new ArrayList<>();
			List<String> types = new ArrayList<>();
			for (int i = 1; i <= columns.getColumnCount(); i++) {
				types.add(columns.getColumnTypeName(i));
				head.add(columns.getColumnLabel(i) + " " + types.getLast());
			}
			List<List<String>> rows = new ArrayList<>();
			while (result.next()) {
				List<String> row = new ArrayList<>();
				for (int i = 1; i <= head.size(); i++) {
					String text = text(result, i, types.get(i - 1));
					row.add(question.picks() ? withoutLook(text) : text);
				}
				rows.add(List.of(String.join(" | ", row)));
			}
			if (!question.ordered()) {
				rows.sort(Comparator.comparing(List::getFirst));
			}
			rows.addFirst(head);
			return Answer.of(rows, true);
		}
	}

	/**
	 * The text of a {@code timestamp} or an older document is its stored spelling, and a
	 * column stores -0 as 0.
	 */
	private static String text(ResultSet result, int column, String type) throws SQLException {
		Object value = switch (type) {
			case "timestamp" -> result.getObject(column, LocalDateTime.class);
			case "jsonb" -> (result.getString(column) != null) ? "a document" : null;
			default -> result.getString(column);
		};
		return (value == null) ? "NULL" : value.equals("-0") ? "0" : value.toString();
	}

	/**
	 * Return the same text for 1.0 and 1.00, and for two cases of a word.
	 */
	private static String withoutLook(String text) {
		return Answer.isNumber(text) ? Answer.number(text).stripTrailingZeros().toPlainString()
				: text.toLowerCase(Locale.ROOT);
	}

	@Override
	public void close() throws SQLException {
		this.connection.close();
	}

}
