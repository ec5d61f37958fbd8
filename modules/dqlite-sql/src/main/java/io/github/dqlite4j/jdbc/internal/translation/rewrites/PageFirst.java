package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Chooses the rows of a page before it joins and counts their children. SQLite would do
 * that for all rows, and then sort them.
 * <p>
 * {@code SELECT o.name, count(p.id) FROM owner o LEFT JOIN pet p ON … WHERE o.active GROUP BY o.id ORDER BY o.name LIMIT 20}
 * loses its LIMIT, and gets
 * {@code WHERE o.id IN (SELECT o.id FROM owner AS o WHERE o.active ORDER BY o.name LIMIT 20)}.
 * <p>
 * Each row of the first table must give exactly one row of the result. So all joins are
 * left joins, and either the groups are those of its key, or each join has at most one
 * partner. WHERE and ORDER BY may use no other table.
 */
final class PageFirst {

	private final Draft draft;

	private final Edits edits;

	PageFirst(Draft draft, Edits edits) {
		this.draft = draft;
		this.edits = edits;
	}

	void apply() throws SQLException {
		for (Block block : this.draft.reshapableBlocks()) {
			Query.Select select = block.select();
			if (block.query().limit().isEmpty() || block.order().isEmpty() || block.sources().isEmpty()
					|| select.distinct() || select.having() != null || !block.hasPlainJoins()) {
				continue;
			}
			Query.Source first = block.sources().getFirst();
			StoredColumn key = block.key(first);
			if (key != null && pays(block, key) && keepsRows(block, key)
					&& (select.where() == null || usesOnly(block, first, select.where()))
					&& block.order()
						.stream()
						.map(block::meant)
						.allMatch((term) -> usesOnly(block, first, term)
								&& term.walk().stream().anyMatch((part) -> block.stored(part) != null))) {
				rewrite(block, key);
			}
		}
	}

	/**
	 * SQLite stops at the LIMIT by itself where an index gives it the order. For groups,
	 * that must be the order of their key, and it still forms those before an OFFSET.
	 */
	private boolean pays(Block block, StoredColumn key) {
		StoredColumn sorted = block.stored(block.meant(block.order().getFirst()));
		if (block.isGrouped()) {
			return block.sources().size() > 1
					&& (!key.isSame(sorted) || block.order().size() > 1 || block.query().limit().size() > 1);
		}
		boolean hasWork = block.sources().size() > 1
				|| block.results().anyMatch((result) -> this.draft.analysis().of(result).has(Facts.Trait.SUBQUERY));
		return hasWork && sorted != null && sorted.column().use() == Table.Use.NONE;
	}

	private boolean keepsRows(Block block, StoredColumn key) {
		Joins joins = new Joins(block);
		if (!joins.joined().stream().allMatch(Joins::isLeft) || block.expandsRows()
				|| block.results().anyMatch((result) -> this.draft.analysis().of(result).has(Facts.Trait.WINDOW))) {
			return false;
		}
		if (!block.isGrouped()) {
			return joins.joined().stream().allMatch(joins::isToOne);
		}
		List<Expression> groups = block.select().groups().stream().map(block::meant).toList();
		return groups.stream().anyMatch((term) -> key.isSame(block.stored(term))) && groups.stream()
			.allMatch((term) -> block.stored(term) instanceof StoredColumn column && column.source() == key.source());
	}

	private boolean usesOnly(Block block, Query.Source first, Expression part) {
		return !this.draft.analysis().of(part).has(Facts.Trait.AGGREGATE) && this.draft.canDrop(part.place())
				&& this.draft.within(part.place())
					.map(this.draft::sourceOf)
					.noneMatch((source) -> source != first && block.has(source));
	}

	private void rewrite(Block block, StoredColumn key) throws SQLException {
		Query.Select select = block.select();
		String alias = Quoting.identifier(key.source().aliasOrName());
		String id = alias + "." + Quoting.identifier(key.column().name());
		List<String> order = new ArrayList<>();
		for (Expression term : block.order()) {
			order.add(this.edits.text(block.meant(term)) + Query.direction(term));
		}
		Place limit = block.query().locking().limit();
		String page = " WHERE " + id + " IN (SELECT " + id + " FROM " + key.source().place().text() + " AS " + alias
				+ ((select.where() != null) ? " WHERE " + this.edits.text(select.where()) : "") + " ORDER BY "
				+ String.join(", ", order) + " " + this.edits.text(limit) + ")";
		Place from = select.behindFrom();
		this.edits.replace((select.where() != null) ? from.part(from.end(), select.where().place().end()) : from, page);
		this.edits.replace(limit, "");
	}

}
