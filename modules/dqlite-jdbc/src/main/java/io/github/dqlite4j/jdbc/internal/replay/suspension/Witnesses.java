package io.github.dqlite4j.jdbc.internal.replay.suspension;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Survey;
import io.github.dqlite4j.jdbc.internal.replay.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.protocol.Response;

/**
 * Rows that are read before a transaction is undone, because values from the clock or
 * from chance would be lost with it. Which rows it has changed is only known afterwards,
 * so these are the likely ones: the last rows of each table, and those that an index
 * finds by a value from the statements.
 */
final class Witnesses {

	private static final int LEAST_ROWS = 64;

	private static final int ROWS_PER_CHANGE = 4;

	private static final int MAX_VALUE_LENGTH = 200;

	/**
	 * The most characters of the values in one query.
	 */
	private static final int VALUES_LENGTH = 16 * 1024;

	private static final int MAX_IMAGE_LENGTH = 256 * 1024;

	private final Map<Table, List<String>> queries = new HashMap<>();

	private final Exchanges exchanges;

	private final Map<Row, List<String>> images;

	Witnesses(Survey survey, Exchanges exchanges) throws IOException, EngineException, NotRepeatableException {
		this.exchanges = exchanges;
		for (Table table : survey.tables()) {
			List<Step> writers = survey.uncertain()
				.stream()
				.filter((step) -> step.footprint().written().contains(table.id()))
				.toList();
			if (!writers.isEmpty()) {
				this.queries.put(table, queries(table, writers));
			}
		}
		this.images = read();
	}

	private static List<String> queries(Table table, List<Step> writers) {
		long most = LEAST_ROWS + ROWS_PER_CHANGE * writers.stream().mapToLong(Step::count).sum();
		String image = table.image("t");
		String select = "SELECT iif(length(image) <= " + MAX_IMAGE_LENGTH + ", image, NULL) FROM (SELECT " + image
				+ " AS image FROM " + table.quoted() + " t ";
		String key = table.column(table.key().get(0));
		List<String> queries = new ArrayList<>(List.of(select + "ORDER BY t." + key + " DESC LIMIT " + most + ")"));
		Set<String> indexed = new LinkedHashSet<>(List.of(key));
		table.indexes()
			.stream()
			.map((index) -> index.columns().get(0))
			.filter((column) -> !column.isEmpty())
			.forEach((column) -> indexed.add(Quoting.name(column)));
		for (String values : values(writers)) {
			for (String column : indexed) {
				long limit = column.equals(key) ? Recording.MAX_ROWS : most;
				queries.add(select + "WHERE t." + column + " IN (" + values + ") LIMIT " + limit + ")");
			}
		}
		return queries;
	}

	/**
	 * Return the parameters, literals and generated keys of statements as lists for IN.
	 */
	private static List<String> values(List<Step> steps) {
		Set<String> literals = new LinkedHashSet<>();
		for (Step step : steps) {
			Response.Result result = step.result();
			if (result != null) {
				literals.add(String.valueOf(result.lastInsertId()));
			}
			for (int i = 0; i < step.parameters().count(); i++) {
				Object value = step.parameters().value(i);
				if (value instanceof Long) {
					literals.add(value.toString());
				}
				else if (value instanceof String text && text.length() <= MAX_VALUE_LENGTH) {
					literals.add(Quoting.literal(text));
				}
				else if (value instanceof byte[] bytes && bytes.length <= MAX_VALUE_LENGTH) {
					literals.add("x'" + HexFormat.of().formatHex(bytes) + "'");
				}
			}
		}
		for (String sql : steps.stream().map((step) -> step.statement().sql()).collect(Collectors.toSet())) {
			for (SqlTokens tokens = new SqlTokens(sql); !tokens.isAtEnd(); tokens.next()) {
				if ((tokens.type() == SqlToken.Type.NUMBER && tokens.text().matches("\\d+")
						|| tokens.type() == SqlToken.Type.LITERAL) && tokens.text().length() <= MAX_VALUE_LENGTH) {
					literals.add(tokens.text());
				}
			}
		}
		List<StringBuilder> lists = new ArrayList<>();
		for (String literal : literals) {
			if (lists.isEmpty() || lists.get(lists.size() - 1).length() > VALUES_LENGTH) {
				lists.add(new StringBuilder(literal));
			}
			else {
				lists.get(lists.size() - 1).append(", ").append(literal);
			}
		}
		return lists.stream().map(StringBuilder::toString).toList();
	}

	/**
	 * Return the rows as the transaction had left them.
	 */
	Map<Row, List<String>> original() {
		return this.images;
	}

	/**
	 * Return the rows as they are now.
	 */
	Map<Row, List<String>> read() throws IOException, EngineException, NotRepeatableException {
		Map<Row, List<String>> found = new HashMap<>();
		for (Map.Entry<Table, List<String>> table : this.queries.entrySet()) {
			for (String query : table.getValue()) {
				for (String text : this.exchanges.column(query)) {
					if (!text.isEmpty()) {
						List<String> image = Table.parse(text);
						found.put(new Row(table.getKey().id(), table.getKey().keyOf(image)), image);
					}
				}
			}
		}
		return found;
	}

	/**
	 * The identity of a row.
	 *
	 * @param table the table
	 * @param key the literals of its key
	 */
	record Row(Table.Name table, List<String> key) {

	}

}
