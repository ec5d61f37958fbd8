package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TableSize;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * Estimates from the planner's statistics how many rows of each table a SELECT reads. It
 * follows the equalities on indexed columns: from a given value to its rows, and from
 * those to their partners in a join.
 */
final class RowEstimates {

	/**
	 * The statistics give a column with few values at least 32, and may be off by a
	 * factor of two. So below this number, a value may be in most rows or in hardly any.
	 */
	private static final int LEAST_VALUES = 64;

	/**
	 * A table without statistics. They give none fewer rows either, so it may have only a
	 * few.
	 */
	static final TableSize SMALL = new TableSize(1000, Map.of());

	/**
	 * How many rows a scan reads in the time of finding one by an index.
	 */
	static final int LOOKUP = 4;

	private final Draft draft;

	private final Block block;

	private final Map<Query.Source, TableSize> sizes = new IdentityHashMap<>();

	private final Map<Query.Source, Double> rows = new IdentityHashMap<>();

	private RowEstimates(Draft draft, Block block) {
		this.draft = draft;
		this.block = block;
	}

	/**
	 * Estimate the rows of all sources.
	 * @param tests those that all rows pass
	 */
	static RowEstimates of(Draft draft, Block block, List<Expression> tests) throws SQLException {
		RowEstimates estimates = new RowEstimates(draft, block);
		for (Query.Source source : block.sources()) {
			TableSize size = (block.table(source) instanceof Table table
					&& draft.catalog().size(table) instanceof TableSize measured) ? measured : SMALL;
			estimates.sizes.put(source, size);
			estimates.rows.put(source, (double) size.rows());
		}
		// each round goes one join further
		for (int round = 0; round < block.sources().size(); round++) {
			tests.stream().flatMap((test) -> Equality.bothWays(test).stream()).forEach(estimates::narrow);
		}
		return estimates;
	}

	private void narrow(Equality equality) {
		if (!(this.block.stored(equality.one()) instanceof StoredColumn column) || !column.leadsIndex()) {
			return;
		}
		double each = rowsPerValue(column);
		if (isGiven(equality.other())) {
			this.rows.merge(column.source(), each, Math::min);
		}
		else if (this.block.stored(equality.other()) instanceof StoredColumn other) {
			this.rows.merge(column.source(), each * read(other.source()), Math::min);
		}
	}

	/**
	 * Return how many rows share a value of a column; all if that is uncertain.
	 */
	double rowsPerValue(StoredColumn column) {
		TableSize size = Objects.requireNonNull(this.sizes.get(column.source()));
		long each = column.isUnique() ? 1 : size.rowsPerValue(column.column());
		return (each * LEAST_VALUES > size.rows()) ? size.rows() : each;
	}

	private static boolean isGiven(Expression value) {
		return value.walk()
			.stream()
			.allMatch((part) -> part instanceof Expression.Parameter || part instanceof Expression.Literal
					|| part instanceof Expression.Group || part.castType() != null);
	}

	/**
	 * Return a low guess of the share of the estimated rows that pass a test. It is
	 * lowest where an index may serve the test in another way, such as for a range.
	 */
	double share(Expression test) {
		boolean followed = Equality.bothWays(test)
			.stream()
			.anyMatch((equality) -> this.block.stored(equality.one()) instanceof StoredColumn column
					&& column.leadsIndex() && (isGiven(equality.other()) && rowsPerValue(column) < all(column.source())
							|| this.block.stored(equality.other()) != null));
		if (followed) {
			return 1;
		}
		return this.draft.within(test.place())
			.anyMatch((part) -> this.block.stored(part) instanceof StoredColumn column && column.mayBeInIndex()) ? 0.01
					: 0.25;
	}

	/**
	 * Return whether a test looks up a value in an index that has no figure, as those of
	 * small tables have not.
	 */
	boolean isUnmeasured(Expression test) {
		return Equality.bothWays(test)
			.stream()
			.anyMatch((equality) -> this.block.stored(equality.one()) instanceof StoredColumn column
					&& column.leadsIndex() && isGiven(equality.other())
					&& !Objects.requireNonNull(this.sizes.get(column.source())).hasFigure(column.column()));
	}

	double read(Query.Source source) {
		return Objects.requireNonNull(this.rows.get(source));
	}

	double all(Query.Source source) {
		return Objects.requireNonNull(this.sizes.get(source)).rows();
	}

	/**
	 * Return the cost of reading all tables, in rows of a scan.
	 */
	double cost() {
		return this.rows.keySet()
			.stream()
			.mapToDouble((source) -> read(source) * ((read(source) < all(source) || this.rows.size() > 1) ? LOOKUP : 1))
			.sum();
	}

}
