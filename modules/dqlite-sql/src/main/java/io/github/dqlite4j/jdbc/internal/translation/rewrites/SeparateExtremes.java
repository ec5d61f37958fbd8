package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.ColumnLabels;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * Gives each {@code min} and {@code max} of a table its own query. SQLite takes such a
 * value from the end of an index only if it is the only aggregate.
 * <p>
 * {@code SELECT min(made), max(made) FROM t} becomes
 * {@code SELECT (SELECT min(made) FROM t), (SELECT max(made) FROM t)}.
 * <p>
 * The query must have nothing but these results and one table, and an index must have the
 * order of each column. Otherwise each of the queries would read all rows. The order of a
 * text may be another than that of its index.
 */
final class SeparateExtremes {

	private final Draft draft;

	private final Edits edits;

	SeparateExtremes(Draft draft, Edits edits) {
		this.draft = draft;
		this.edits = edits;
	}

	void apply() throws SQLException {
		for (Block block : this.draft.reshapableBlocks()) {
			Query.Select select = block.select();
			if (select.items().size() < 2 || block.sources().size() != 1 || select.where() != null
					|| !select.groups().isEmpty() || select.having() != null || !block.query().order().isEmpty()
					|| !select.items().stream().allMatch((item) -> isIndexedExtreme(block, item.expression()))) {
				continue;
			}
			Place from = block.fromClause();
			for (Query.Item item : select.items()) {
				Expression extreme = Objects.requireNonNull(item.expression());
				this.edits.replace(extreme.place(), "(SELECT " + extreme.place().text() + " " + from.text() + ")"
						+ ((item.name() == null) ? " AS " + ColumnLabels.of(extreme) : ""));
			}
			this.edits.replace(from, " ");
		}
	}

	private static boolean isIndexedExtreme(Block block, @Nullable Expression item) {
		return item instanceof Expression.Call call && Set.of("MIN", "MAX").contains(call.name())
				&& call.arguments().size() == 1 && call.filter() == null && call.window() == null
				&& block.stored(call.arguments().getFirst()) instanceof StoredColumn column && column.leadsIndex()
				&& (column.column().type().kind().isTemporal()
						|| column.column().type().kind().isNumber() && !column.column().type().keepsText());
	}

}
