package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Drops a left join that changes no aggregate. SQLite does that only in queries without
 * aggregates, and so not in the count that belongs to a page.
 * <p>
 * {@code SELECT count(*) FROM pet p LEFT JOIN owner o ON o.id = p.owner} becomes
 * {@code SELECT count(*) FROM pet p}.
 * <p>
 * Nothing outside its ON may use the table. It must have at most one partner for each
 * row, unless no aggregate notices a repeated row, as {@code count(DISTINCT p.id)} does
 * not.
 */
final class UnusedJoins {

	private final Draft draft;

	private final Edits edits;

	UnusedJoins(Draft draft, Edits edits) {
		this.draft = draft;
		this.edits = edits;
	}

	void apply() throws SQLException {
		for (Block block : this.draft.reshapableBlocks()) {
			if (block.sources().size() < 2 || !block.isGrouped() || !block.hasPlainJoins() || block.hasStar()
					|| this.draft.analysis().hasWholeRow()) {
				continue;
			}
			Joins joins = new Joins(block);
			List<Place> dropped = new ArrayList<>();
			// a table may only be used to join a later one
			for (Query.Source source : joins.joined().reversed()) {
				if (Joins.isLeft(source) && block.table(source) != null && joins.on(source) instanceof Expression on
						&& (joins.isToOne(source) || ignoresRepeatedRows(block)) && this.draft.canDrop(on.place())
						&& isUnused(block, source, on, dropped)) {
					dropped.add(on.place().part(startOfJoin(block, source), on.place().end()));
					this.edits.replace(dropped.getLast(), "");
				}
			}
		}
	}

	private boolean ignoresRepeatedRows(Block block) {
		return block.select().windows().isEmpty()
				&& block.results()
					.map(this.draft.analysis()::of)
					.noneMatch((facts) -> facts.has(Facts.Trait.SUBQUERY) || facts.has(Facts.Trait.WINDOW))
				&& block.aggregates()
					.allMatch((call) -> call.distinct() || call.name().equals("MIN") || call.name().equals("MAX"));
	}

	/**
	 * A name that is not understood may be one of its columns. One that it makes
	 * ambiguous must still be refused.
	 */
	private boolean isUnused(Block block, Query.Source source, Expression on, List<Place> dropped) {
		return this.draft.within(block.query().place())
			.filter((node) -> node instanceof Expression.Name && !Draft.contains(on.place(), node.place())
					&& dropped.stream().noneMatch((place) -> Draft.contains(place, node.place())))
			.allMatch((name) -> this.draft.analysis().binding(name) instanceof Binding.ResultColumn
					|| this.draft.canDrop(name.place()) && this.draft.sourceOf(name) != source);
	}

	private static int startOfJoin(Block block, Query.Source source) {
		int from = block.sources().getFirst().place().end();
		return from + SqlTokens.all(source.place().part(from, source.place().start()).text())
			.reversed()
			.stream()
			.filter((token) -> token.is("LEFT"))
			.findFirst()
			.orElseThrow()
			.start();
	}

}
