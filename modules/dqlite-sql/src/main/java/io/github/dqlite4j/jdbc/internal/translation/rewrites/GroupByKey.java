package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;

/**
 * Drops the columns from GROUP BY that the primary key of their table determines. SQLite
 * can then form the groups while it reads by that key, and stop at a LIMIT.
 * <p>
 * {@code GROUP BY a.id, a.name ORDER BY a.id} becomes
 * {@code GROUP BY a.id ORDER BY a.id}.
 * <p>
 * No row of the table may have NULL in the key. The rows that an outer join adds have
 * NULL in all its columns, so they stay one group. If ORDER BY begins with an indexed
 * column that would be dropped, nothing is, because one index may serve both clauses.
 */
final class GroupByKey {

	private final Draft draft;

	private final Edits edits;

	GroupByKey(Draft draft, Edits edits) {
		this.draft = draft;
		this.edits = edits;
	}

	void apply() throws SQLException {
		for (Block block : this.draft.reshapableBlocks()) {
			List<Expression> groups = block.select().groups();
			if (groups.size() < 2 || block.sources().stream().anyMatch((source) -> source.join().keepsRight())) {
				continue;
			}
			List<StoredColumn> columns = groups.stream()
				.flatMap((term) -> Stream.ofNullable(block.stored(block.meant(term))))
				.toList();
			List<Expression> kept = groups.stream()
				.filter((term) -> !isDetermined(block.stored(block.meant(term)), columns)
						|| !this.draft.canDrop(block.meant(term).place()))
				.toList();
			StoredColumn sorted = block.order().isEmpty() ? null : block.stored(block.meant(block.order().getFirst()));
			boolean sorts = sorted != null && sorted.column().use() != Table.Use.NONE && isDetermined(sorted, columns);
			if (kept.size() < groups.size() && !sorts) {
				List<String> terms = new ArrayList<>();
				for (Expression term : kept) {
					terms.add(this.edits.text(term));
				}
				Place first = groups.getFirst().place();
				this.edits.replace(first.part(first.start(), groups.getLast().place().end()), String.join(", ", terms));
			}
		}
	}

	private static boolean isDetermined(@Nullable StoredColumn column, List<StoredColumn> grouped) {
		return column != null && column.table().key(null).stream().noneMatch(column.column().name()::equalsIgnoreCase)
				&& StoredColumn.havePrimaryKey(grouped, column.source());
	}

}
