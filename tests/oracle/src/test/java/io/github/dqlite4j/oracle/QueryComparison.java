package io.github.dqlite4j.oracle;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;

import org.jspecify.annotations.Nullable;

/**
 * Creates a schema, and asks its cases with all optimizations, without each one, with
 * none, and on PostgreSQL. The first has a connection of its own, which keeps
 * translations and plans as that of an application does.
 */
final class QueryComparison implements AutoCloseable {

	private final QuerySession product;

	private final QuerySession varied;

	private final @Nullable QuerySession oracle;

	private final List<Optimization> all;

	QueryComparison(QuerySchema schema, Database dqlite, @Nullable Database postgreSql) throws SQLException {
		TimeZone.setDefault(TimeZone.getTimeZone(schema.zone()));
		schema.create(dqlite);
		if (postgreSql != null) {
			schema.create(postgreSql);
		}
		this.all = Optimization.all(dqlite);
		this.product = new QuerySession(dqlite.connect(), false);
		this.varied = new QuerySession(dqlite.connect(), false);
		this.oracle = (postgreSql != null) ? new QuerySession(postgreSql.connect(), true) : null;
	}

	Result ask(QueryCase question) throws SQLException {
		List<Answer> actual = this.product.answers(question);
		Set<Optimization> passes = this.product.lastPasses();
		return new Result(actual, passes, mismatch(question, actual, passes));
	}

	private @Nullable Mismatch mismatch(QueryCase question, List<Answer> actual, Set<Optimization> passes)
			throws SQLException {
		Map<String, List<Optimization>> variants = new LinkedHashMap<>();
		for (Optimization one : this.all) {
			if (one instanceof Optimization.Edit || passes.contains(one)) {
				variants.put("without " + one.name(), one.removedFrom(this.all));
			}
		}
		variants.put("without any optimization", List.of());
		for (Map.Entry<String, List<Optimization>> variant : variants.entrySet()) {
			this.varied.use(variant.getValue());
			Mismatch mismatch = Mismatch.find(variant.getKey(), question, this.varied.answers(question), actual);
			if (mismatch != null) {
				return mismatch;
			}
		}
		return (this.oracle == null) ? null : Mismatch.find("PostgreSQL", question,
				withoutKnownDifferences(this.oracle.answers(question)), withoutKnownDifferences(actual));
	}

	/**
	 * A calculated text or label has the type {@code text}, and an identity keeps its
	 * type in a view or subquery.
	 */
	private static List<Answer> withoutKnownDifferences(List<Answer> answers) {
		return answers.stream().map((answer) -> {
			if (answer.isRefusal()) {
				return answer;
			}
			List<List<String>> rows = new ArrayList<>(answer.rows());
			rows.set(0, rows.getFirst().stream().map(QueryComparison::withPlainType).toList());
			return Answer.of(rows, true);
		}).toList();
	}

	private static String withPlainType(String heading) {
		return heading.replaceFirst(" (varchar|citext|bpchar|mood)$", " text").replace(" bigserial", " int8");
	}

	@Override
	public void close() throws SQLException {
		this.product.close();
		this.varied.close();
		if (this.oracle != null) {
			this.oracle.close();
		}
	}

	/**
	 * What became of a case.
	 *
	 * @param answers those of the product
	 * @param passes the rewrites that changed one of its executions
	 * @param mismatch the first answer that differs, or {@code null}
	 */
	record Result(List<Answer> answers, Set<Optimization> passes, @Nullable Mismatch mismatch) {
	}

	/**
	 * An answer that is not the product's, or a refusal: all cases are meant to be valid.
	 *
	 * @param who the session that gave it
	 */
	record Mismatch(String who, int execution, Answer expected, Answer actual) {

		static @Nullable Mismatch find(String who, QueryCase question, List<Answer> expected, List<Answer> actual) {
			for (int i = 0; i < actual.size(); i++) {
				if (actual.get(i).isRefusal() || !expected.get(i).equals(actual.get(i))) {
					return new Mismatch(who, question.executions().get(i), expected.get(i), actual.get(i));
				}
			}
			return null;
		}

		/**
		 * Return what a smaller case must keep.
		 */
		String kind() {
			if (this.expected.isRefusal() || this.actual.isRefusal()) {
				return this.who + ": SQLState " + this.expected.state() + ", and the product " + this.actual.state();
			}
			return this.who + (this.expected.rows().getFirst().equals(this.actual.rows().getFirst()) ? ": other rows"
					: ": other labels or types");
		}

	}

}
