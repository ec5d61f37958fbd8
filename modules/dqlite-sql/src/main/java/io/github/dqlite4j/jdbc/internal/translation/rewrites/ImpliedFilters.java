package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * Gives each table of a join the filter that an OR over several tables implies for it.
 * SQLite otherwise joins all their rows before it tests any.
 * <p>
 * {@code o.city = ? AND p.kind = ? OR o.city = ? AND p.age > ?} also gets
 * {@code (o.city = ? OR o.city = ?) AND (p.kind = ? OR p.age > ?)}.
 * <p>
 * The OR must be a test of WHERE, and each of its branches must test that table. Only
 * comparisons of its columns with given values count. They can't fail for the rows that
 * the OR itself would not have reached.
 */
final class ImpliedFilters {

	private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

	/**
	 * The engine limits the parameters and the depth of an expression.
	 */
	private static final int MOST_PARTS = 200;

	private final Draft draft;

	private final Edits edits;

	ImpliedFilters(Draft draft, Edits edits) {
		this.draft = draft;
		this.edits = edits;
	}

	void apply() throws SQLException {
		for (Block block : this.draft.reshapableBlocks()) {
			Expression where = block.select().where();
			if (where == null || block.sources().size() < 2 || !block.hasPlainJoins()) {
				continue;
			}
			for (Expression test : where.connectedBy("AND")) {
				List<String> filters = implied(block, test);
				if (!filters.isEmpty()) {
					this.edits.replace(test.place(),
							String.join(" AND ", filters) + " AND (" + this.edits.text(test.bare()) + ")");
				}
			}
		}
	}

	private List<String> implied(Block block, Expression test) {
		List<Expression> branches = test.connectedBy("OR");
		if (branches.size() < 2 || test.walk().size() > MOST_PARTS
				|| this.draft.within(test.place())
					.map(this.draft::sourceOf)
					.filter(block::has)
					.distinct()
					.count() < 2) {
			return List.of();
		}
		List<String> filters = new ArrayList<>();
		for (Query.Source source : block.sources()) {
			List<String> parts = branches.stream().map((branch) -> testsOf(block, source, branch)).toList();
			if (!parts.contains("")) {
				filters.add("(" + String.join(" OR ", parts) + ")");
			}
		}
		return filters;
	}

	private static String testsOf(Block block, Query.Source source, Expression branch) {
		return branch.connectedBy("AND")
			.stream()
			.filter((test) -> comparesColumn(block, source, test.bare()))
			.map((test) -> test.place().text())
			.collect(Collectors.joining(" AND "));
	}

	private static boolean comparesColumn(Block block, Query.Source source, Expression test) {
		List<Expression> operands = Expression.operands(test);
		boolean compares = test instanceof Expression.Binary binary && COMPARISONS.contains(binary.operator())
				|| test instanceof Expression.Between || test instanceof Expression.In in && in.query() == null;
		return compares && block.stored(operands.getFirst()) instanceof StoredColumn column && column.source() == source
				&& operands.stream()
					.skip(1)
					.allMatch((value) -> value instanceof Expression.Parameter || value instanceof Expression.Literal);
	}

}
