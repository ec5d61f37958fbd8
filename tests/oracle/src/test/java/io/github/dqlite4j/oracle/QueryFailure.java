package io.github.dqlite4j.oracle;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.github.dqlite4j.oracle.QueryComparison.Mismatch;
import org.jspecify.annotations.Nullable;

/**
 * A failed case, which is made smaller as long as it fails in the same way.
 */
final class QueryFailure {

	private static final Node TRUE = Node.text("true");

	private QuerySchema schema;

	private QueryCase question;

	private Mismatch mismatch;

	QueryFailure(QuerySchema schema, QueryCase question, Mismatch mismatch) {
		this.schema = schema;
		this.question = question;
		this.mismatch = mismatch;
	}

	/**
	 * Leave out executions and conditions.
	 */
	void shrinkQuery(QueryComparison comparison) throws SQLException {
		if (!keepsFailing(comparison, this.question.with(List.of(this.mismatch.execution())))) {
			keepsFailing(comparison, this.question
				.with(this.question.executions().stream().filter((n) -> n <= this.mismatch.execution()).toList()));
		}
		List<Node> candidates = smaller(this.question.statement());
		while (!candidates.isEmpty()) {
			if (keepsFailing(comparison, this.question.with(candidates.removeFirst()))) {
				candidates = smaller(this.question.statement());
			}
		}
	}

	private static List<Node> smaller(Node node) {
		List<Node> smaller = new ArrayList<>();
		if (node.type() == Type.BOOLEAN) {
			smaller.add(TRUE);
			node.children().stream().filter((child) -> child.type() == Type.BOOLEAN).forEach(smaller::add);
		}
		for (int i = 0; i < node.children().size(); i++) {
			for (Node child : smaller(node.children().get(i))) {
				smaller.add(node.withChild(i, child));
			}
		}
		return smaller;
	}

	/**
	 * Leave out indexes and rows. Each attempt creates the tables anew, so they end after
	 * a while.
	 */
	void shrinkSchema(Database dqlite, @Nullable Database postgreSql) throws SQLException {
		Instant end = Instant.now().plusSeconds(30);
		for (QueryTable table : this.schema.tables()) {
			List<QueryTable> candidates = smaller(table);
			while (!candidates.isEmpty() && Instant.now().isBefore(end)) {
				QueryTable candidate = candidates.removeFirst();
				try (QueryComparison comparison = new QueryComparison(this.schema.with(candidate), dqlite,
						postgreSql)) {
					if (keepsFailing(comparison, this.question)) {
						this.schema = this.schema.with(candidate);
						candidates = smaller(candidate);
					}
				}
			}
		}
	}

	/**
	 * Return the table without all, a half or a quarter of its rows, or without an index.
	 */
	private static List<QueryTable> smaller(QueryTable table) {
		List<QueryTable> smaller = new ArrayList<>();
		int size = table.rows().size();
		for (int parts = 1; parts <= Math.min(4, size); parts = (parts == 2 && size == 3) ? 3 : parts * 2) {
			for (int part = 0; part < parts; part++) {
				List<Map<QueryColumn, String>> rows = new ArrayList<>(table.rows());
				rows.subList(size * part / parts, size * (part + 1) / parts).clear();
				smaller.add(table.withRows(rows));
			}
		}
		for (String index : table.indexes()) {
			smaller.add(table.withIndexes(table.indexes().stream().filter(Predicate.not(index::equals)).toList()));
		}
		return smaller;
	}

	private boolean keepsFailing(QueryComparison comparison, QueryCase candidate) throws SQLException {
		Mismatch found = comparison.ask(candidate).mismatch();
		if (found == null || !found.kind().equals(this.mismatch.kind())) {
			return false;
		}
		this.question = candidate;
		this.mismatch = found;
		return true;
	}

	int length() {
		return this.question.describe().length();
	}

	String script() {
		return String.join(";\n", this.schema.script(false));
	}

	/**
	 * Describe the case, and both answers from the first row that differs.
	 */
	String describe(long seed) {
		List<List<String>> expected = this.mismatch.expected().rows();
		List<List<String>> actual = this.mismatch.actual().rows();
		int same = 0;
		while (same < Math.min(expected.size(), actual.size()) && expected.get(same).equals(actual.get(same))) {
			same++;
		}
		return "seed " + seed + ", scenario " + this.schema.number() + ", " + this.schema.zone() + ": "
				+ this.mismatch.kind() + "\n  " + this.question.describe() + "\n  the product: "
				+ describe(this.mismatch.actual(), same) + "\n  " + this.mismatch.who() + ": "
				+ describe(this.mismatch.expected(), same);
	}

	private static String describe(Answer answer, int from) {
		return answer.isRefusal() ? answer.format() : answer.rows()
			.stream()
			.skip(from)
			.limit(2)
			.map(List::toString)
			.collect(Collectors.joining(" ", (answer.rows().size() - 1) + " rows, from row " + from + ": ", ""));
	}

}
