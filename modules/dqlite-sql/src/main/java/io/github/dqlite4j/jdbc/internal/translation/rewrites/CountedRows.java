package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;

/**
 * Counts rows instead of values that every row has. SQLite then reads no column, and
 * counts a whole table by the entries of its pages.
 * <p>
 * {@code count(a.id)} and {@code count(1)} become {@code count(*)}.
 * <p>
 * The column must be NOT NULL, of a table in the same FROM, and not on the side of an
 * outer join that may lack a row. With DISTINCT, it must be a key that no join repeats.
 */
final class CountedRows {

	private final Draft draft;

	private final Edits edits;

	CountedRows(Draft draft, Edits edits) {
		this.draft = draft;
		this.edits = edits;
	}

	void apply() throws SQLException {
		for (Block block : this.draft.reshapableBlocks()) {
			for (Expression.Call call : block.aggregates().toList()) {
				if (call.name().equals("COUNT") && call.arguments().size() == 1 && call.order().isEmpty()
						&& call.filter() == null && countsRows(block, call)) {
					this.edits.replace(call.place().part(call.place().start(), call.argumentsEnd()), "count(*)");
				}
			}
		}
	}

	private boolean countsRows(Block block, Expression.Call count) {
		Expression value = count.arguments().getFirst();
		if (value instanceof Expression.Literal literal) {
			return literal.value().equals("1") && !count.distinct();
		}
		return block.stored(value) instanceof StoredColumn column && column.isRequired() && !column.outerJoined()
				&& (!count.distinct() || block.isIdentifiedBy(column)) && this.draft.canDrop(value.place());
	}

}
