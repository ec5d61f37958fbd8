package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * What the joins of a SELECT do to the rows of its first table. It must have
 * {@linkplain Block#hasPlainJoins() plain joins}.
 *
 * @param block the SELECT
 */
record Joins(Block block) {

	static boolean isLeft(Query.Source source) {
		return source.join().words().contains("LEFT");
	}

	/**
	 * Return the sources behind the first one.
	 */
	List<Query.Source> joined() {
		return this.block.sources().subList(1, this.block.sources().size());
	}

	/**
	 * Return the condition behind the ON of a source, or {@code null}.
	 */
	@Nullable Expression on(Query.Source source) {
		int next = this.block.sources()
			.stream()
			.mapToInt((each) -> each.place().start())
			.filter((start) -> start > source.place().start())
			.min()
			.orElse(Integer.MAX_VALUE);
		return this.block.select()
			.from()
			.conditions()
			.stream()
			.filter((on) -> on.place().start() > source.place().start() && on.place().start() < next)
			.findAny()
			.orElse(null);
	}

	/**
	 * Return whether each row of the earlier tables has at most one partner in a source,
	 * because its ON compares all columns of a unique key with theirs.
	 */
	boolean isToOne(Query.Source source) {
		if (!(on(source) instanceof Expression on) || !(this.block.table(source) instanceof Table table)) {
			return false;
		}
		List<StoredColumn> given = new ArrayList<>();
		for (Expression test : on.connectedBy("AND")) {
			for (Equality equality : Equality.bothWays(test)) {
				if (this.block.stored(equality.one()) instanceof StoredColumn own && own.source() == source
						&& this.block.stored(equality.other()) instanceof StoredColumn other
						&& other.source().place().start() < source.place().start() && own.comparesExactlyWith(other)) {
					given.add(own);
				}
			}
		}
		return table.keys().stream().anyMatch((key) -> StoredColumn.cover(given, key));
	}

}
