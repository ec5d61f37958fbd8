package io.github.dqlite4j.oracle;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Runs the steps of a {@link Script} on one database. An answer has the labels, classes
 * and texts of all results, and after a commit those of each table or view that has
 * changed.
 */
final class ScriptSession implements AutoCloseable {

	/**
	 * The label of generated IDs. Their gaps may differ, so an answer only says whether
	 * one is new.
	 */
	static final String NEW_ID = "new_id";

	private static final Pattern PARAMETER = Pattern.compile("\\?\\{(\\w+) (.*?)}");

	private final Connection connection;

	private final List<String> relations;

	private final Map<String, List<List<String>>> content = new HashMap<>();

	private final Map<String, List<String>> columns = new TreeMap<>();

	private final Set<String> ids = new HashSet<>();

	ScriptSession(Database database, List<String> relations) throws SQLException {
		this.connection = database.connect();
		this.relations = relations;
	}

	Map<String, List<String>> columns() {
		return this.columns;
	}

	Answer answer(Step step) throws SQLException {
		return answer(step.statements(), step.commits());
	}

	/**
	 * Tell what PostgreSQL would answer to a step, and leave its tables as they are.
	 */
	Answer rehearse(Step step) throws SQLException {
		List<String> statements = new ArrayList<>(step.statements());
		if (step.commits()) {
			statements.add("set constraints all immediate");
		}
		return answer(statements, false);
	}

	/**
	 * Return whether one of the meanings of a step has an answer.
	 */
	boolean mayMean(Step step, Answer answer) throws SQLException {
		for (String meaning : step.meanings()) {
			if (answer(List.of(meaning), false).equals(answer)) {
				return true;
			}
		}
		return false;
	}

	private Answer answer(List<String> statements, boolean commits) throws SQLException {
		List<List<String>> rows = new ArrayList<>();
		try {
			for (String statement : statements) {
				if (!statement.equals(Step.ROLLBACK)) {
					rows.addAll(run(statement));
				}
			}
			if (commits) {
				this.connection.commit();
				rows.addAll(changes());
			}
			return Answer.of(rows, true);
		}
		catch (SQLException ex) {
			return Answer.of(ex);
		}
		finally {
			this.connection.rollback();
		}
	}

	private List<List<String>> changes() throws SQLException {
		List<List<String>> changes = new ArrayList<>();
		for (String relation : this.relations) {
			List<List<String>> rows = List.of();
			try {
				rows = run("select * from " + relation);
				this.columns.put(relation, rows.getFirst());
			}
			catch (SQLException ex) {
				this.columns.remove(relation);
				this.connection.rollback();
			}
			if (!rows.equals(this.content.getOrDefault(relation, List.of()))) {
				this.content.put(relation, rows);
				changes.add(List.of(relation + (rows.isEmpty() ? " is gone" : " has")));
				changes.addAll(rows);
			}
		}
		return changes;
	}

	private List<List<String>> run(String sql) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(PARAMETER.matcher(sql).replaceAll("?"))) {
			int index = 1;
			for (MatchResult parameter : PARAMETER.matcher(sql).results().toList()) {
				statement.setObject(index++, value(parameter.group(1), parameter.group(2)));
			}
			if (statement.execute()) {
				return read(statement.getResultSet());
			}
			return sql.matches("(insert|update|delete|with) .*")
					? List.of(List.of("changed " + statement.getUpdateCount())) : List.of();
		}
	}

	private static Object value(String type, String text) {
		return switch (type) {
			case "String" -> text;
			case "Integer" -> Integer.valueOf(text);
			case "Long" -> Long.valueOf(text);
			case "BigDecimal" -> new BigDecimal(text);
			case "Boolean" -> Boolean.valueOf(text);
			case "LocalDate" -> LocalDate.parse(text);
			case "LocalDateTime" -> LocalDateTime.parse(text);
			case "UUID" -> UUID.fromString(text);
			default -> throw new IllegalArgumentException("No parameter can be a " + type);
		};
	}

	/**
	 * Return the labels, and below them the rows in the order of their texts.
	 */
	private List<List<String>> read(ResultSet result) throws SQLException {
		List<String> labels = new ArrayList<>();
		for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
			labels.add(result.getMetaData().getColumnLabel(i));
		}
		List<List<String>> rows = new ArrayList<>();
		while (result.next()) {
			List<String> row = new ArrayList<>();
			for (String label : labels) {
				String cell = cell(result, row.size() + 1);
				row.add(!label.equals(NEW_ID) ? cell : this.ids.add(cell) ? "new" : "given twice");
			}
			rows.add(row);
		}
		rows.sort(Comparator.comparing(List::toString));
		rows.addFirst(labels);
		return rows;
	}

	private static String cell(ResultSet result, int index) throws SQLException {
		Object value = result.getObject(index);
		if (value == null) {
			return "null";
		}
		String text = result.getString(index);
		return (value instanceof Number || value instanceof Boolean) ? value.getClass().getSimpleName() + " " + text
				: "'" + text + "'";
	}

	@Override
	public void close() throws SQLException {
		this.connection.close();
	}

}
