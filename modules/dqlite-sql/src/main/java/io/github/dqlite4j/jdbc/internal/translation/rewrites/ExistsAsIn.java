package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * Runs the query of an EXISTS once, as that of an IN. SQLite otherwise runs it for each
 * outer row, however few rows it can find.
 * <p>
 * {@code EXISTS (SELECT 1 FROM pet p WHERE p.owner = o.id AND p.vet = ?)} becomes
 * {@code o.id IN (SELECT p.owner FROM pet p WHERE p.vet = ?)}. NOT EXISTS becomes NOT IN,
 * whose query leaves out NULL.
 * <p>
 * It must be a test of the outermost WHERE, where NULL counts as false. One equality must
 * be all that it has to do with the outer row, and for NOT IN the outer column must never
 * be NULL. Either form can be a thousand times as fast as the other, so the
 * {@link RowEstimates} must show that IN is the cheaper one.
 */
final class ExistsAsIn {

	/**
	 * The rows that a LIMIT is taken to ask for.
	 */
	private static final int PAGE = 20;

	private final Draft draft;

	private final Edits edits;

	ExistsAsIn(Draft draft, Edits edits) {
		this.draft = draft;
		this.edits = edits;
	}

	void apply() throws SQLException {
		for (Block outer : this.draft.reshapableBlocks()) {
			Expression where = outer.select().where();
			if (where == null || outer.query() != this.draft.tree() || !outer.hasPlainJoins()) {
				continue;
			}
			for (Expression test : where.connectedBy("AND")) {
				if (find(outer, test) instanceof SemiJoin join && pays(join)) {
					this.edits.replace(test.place(), asIn(join));
				}
			}
		}
	}

	private @Nullable SemiJoin find(Block outer, Expression test) {
		Expression positive = (test.bare() instanceof Expression.Unary not && not.operator().equals("NOT"))
				? not.operand().bare() : test.bare();
		boolean negated = positive != test.bare();
		Block inner = (positive instanceof Expression.Subquery exists && exists.exists())
				? this.draft.blocks().stream().filter((block) -> block.query() == exists.query()).findAny().orElse(null)
				: null;
		if (inner == null || !(inner.select().where() instanceof Expression where) || inner.isGrouped()
				|| inner.expandsRows() || !inner.query().limit().isEmpty() || !this.draft.canDrop(test.place())
				|| this.draft.within(test.place())
					.filter((part) -> outer.has(this.draft.sourceOf(part)))
					.count() != 1) {
			return null;
		}
		for (Expression link : where.connectedBy("AND")) {
			for (Equality columns : Equality.bothWays(link)) {
				if (outer.stored(columns.one()) instanceof StoredColumn key && !key.outerJoined()
						&& (!negated || key.isRequired()) && inner.stored(columns.other()) instanceof StoredColumn value
						&& key.comparesExactlyWith(value)) {
					return new SemiJoin(outer, test, negated, inner, link, columns, key, value);
				}
			}
		}
		return null;
	}

	/**
	 * Compare the costs. A run of EXISTS is a search in an index, and with further tests
	 * also the lookup of a row or more. Without an index, it reads a good part of what IN
	 * reads. Under a LIMIT, the runs end as soon as enough rows have passed. IN reads its
	 * query, and may then look up all outer rows that pass.
	 */
	private boolean pays(SemiJoin join) throws SQLException {
		List<Expression> innerTests = testsBeside(join.inner(), join.link());
		List<Expression> outerTests = testsBeside(join.outer(), join.test());
		RowEstimates inner = RowEstimates.of(this.draft, join.inner(), innerTests);
		RowEstimates outer = RowEstimates.of(this.draft, join.outer(), outerTests);
		Query.Source source = join.key().source();
		boolean searches = join.value().mayBeInIndex();
		if (searches && outer.all(source) <= RowEstimates.SMALL.rows()) {
			return false;
		}
		double passing = Math.min(outer.all(source),
				inner.read(join.value().source()) * outer.rowsPerValue(join.key()));
		double runs = outer.read(source) * outerTests.stream().mapToDouble(outer::share).min().orElse(1);
		if (!join.outer().query().limit().isEmpty() && !join.outer().isGrouped()) {
			double fewest = passing
					* innerTests.stream().filter(inner::isUnmeasured).mapToDouble(inner::share).min().orElse(1);
			runs = Math.min(runs, join.negated() ? PAGE : PAGE * outer.all(source) / fewest);
		}
		// the values of IN are sorted, so it finds the rows of a key in their order
		double lookups = join.negated() ? 0 : passing * (join.key().isUnique() ? 1 : 2 * RowEstimates.LOOKUP);
		double run = !searches ? inner.cost() / RowEstimates.LOOKUP
				: innerTests.isEmpty() ? 1 : 2 * RowEstimates.LOOKUP;
		return inner.cost() + lookups < runs * run;
	}

	private static List<Expression> testsBeside(Block block, Expression one) {
		return Stream.concat(block.select().from().conditions().stream(), Stream.ofNullable(block.select().where()))
			.flatMap((filter) -> filter.connectedBy("AND").stream())
			.filter((test) -> test != one)
			.toList();
	}

	private static String asIn(SemiJoin join) {
		Query.Select select = join.inner().select();
		String value = join.columns().other().place().text();
		List<String> tests = new ArrayList<>();
		for (Expression test : Objects.requireNonNull(select.where()).connectedBy("AND")) {
			if (test != join.link()) {
				tests.add(test.place().text());
			}
		}
		if (join.negated() && (!join.value().isRequired() || join.value().outerJoined())) {
			tests.add(value + " IS NOT NULL");
		}
		return join.columns().one().place().text() + (join.negated() ? " NOT" : "") + " IN (SELECT " + value + " "
				+ join.inner().fromClause().text().stripLeading()
				+ (tests.isEmpty() ? "" : " WHERE " + String.join(" AND ", tests)) + ")";
	}

	/**
	 * An EXISTS or NOT EXISTS that has the form for IN.
	 *
	 * @param outer the SELECT that it filters
	 * @param test the whole test
	 * @param negated whether it has NOT
	 * @param inner its own SELECT
	 * @param link the equality between both
	 * @param columns its operands, the outer one first
	 * @param key the outer column
	 * @param value the inner column
	 */
	private record SemiJoin(Block outer, Expression test, boolean negated, Block inner, Expression link,
			Equality columns, StoredColumn key, StoredColumn value) {
	}

}
