package io.github.dqlite4j.jdbc.internal.replay.failover;

import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.replay.Bookkeeping;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.InsertText;
import io.github.dqlite4j.jdbc.internal.replay.KeyLookup;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.RowsDigest;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Table;
import io.github.dqlite4j.jdbc.internal.text.CounterQueries;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * Lets the inserts of a {@link FailoverReplay} keep the keys that the application was
 * told. An ID is only taken if nobody else has had it: the last leader has reserved it,
 * or the counter has not reached it.
 * <p>
 * The ID of an upsert is doubtful. If it has updated its row, the engine has reported the
 * last ID of the session, which may be of another table. So it only keeps a reserved ID,
 * which moves no counter. Otherwise the counter generates the same ID anyway.
 */
final class ReplayedKeys {

	private final Exchanges exchanges;

	private final Map<String, Optional<Target>> targets = new HashMap<>();

	/**
	 * The highest ID of each table before one of its inserts ran without a kept ID. If
	 * that has added a row, the transaction's later rows belong above it.
	 */
	private final Map<Table.Name, Long> newIdsAbove = new HashMap<>();

	/**
	 * The highest ID that an upsert has kept in each table, to which the same applies.
	 */
	private final Map<Table.Name, Long> highestDoubtful = new HashMap<>();

	private final KeyOrder order;

	private final Map<Step, KeyLookup> lookups;

	/**
	 * Whether the last leader has reserved the IDs, and the present one respects that.
	 */
	private final boolean reserves;

	ReplayedKeys(Exchanges exchanges, KeyOrder order, Map<Step, KeyLookup> lookups, boolean reserves) {
		this.reserves = reserves;
		this.order = order;
		this.lookups = lookups;
		this.exchanges = exchanges;
	}

	/**
	 * Give an INSERT that has added rows the generated values that it can keep.
	 * @param keepsHidden whether that includes a rowid that is no column
	 */
	void keep(Step step, String name, boolean keepsHidden) throws IOException, EngineException, NotRepeatableException {
		String sql = step.statement().sql();
		Target target = target(name);
		if (target == null) {
			return;
		}
		Table table = target.table();
		Map<String, UnaryOperator<String>> values = new LinkedHashMap<>();
		Long first = (keepsHidden || target.columns().contains(table.columns().get(0))) ? firstId(step, table) : null;
		boolean doubtful = step.result() != null && InsertText.mayUpdate(sql);
		if (first != null && InsertText.hasFixedRows(sql, step.rows() != null || step.isKeyRead())
				&& (!doubtful || isReserved(table, first)) && areFree(table, first, first + step.count() - 1)) {
			values.put(table.columns().get(0), InsertText.unlessGiven("row_number() OVER () - 1 + " + first));
			step.replayedKey(first + step.count() - 1);
			if (doubtful) {
				this.highestDoubtful.merge(table.id(), first, Math::max);
			}
		}
		else if (table.rowid() != Table.Rowid.NONE && !this.newIdsAbove.containsKey(table.id())) {
			String highest = "SELECT ifnull(max(" + table.column(0) + "), 0) FROM " + table.quoted();
			this.newIdsAbove.put(table.id(), Long.valueOf(this.exchanges.column(highest).get(0)));
		}
		if (step.count() == 1 && !InsertText.readsRows(sql)) {
			// a default such as gen_random_uuid() or now()
			for (int column : table.varying()) {
				Object value = returned(step, table.columns().get(column));
				if (value != null) {
					values.put(table.columns().get(column), (written) -> literal(value));
				}
			}
		}
		if (!values.isEmpty()) {
			step.rewrite(InsertText.withValues(sql, target.columns(), values));
		}
	}

	/**
	 * Return whether an INSERT has taken IDs from a counter without reporting them, as
	 * one that returns other columns does.
	 */
	boolean hasUnknownIds(Step step, String name) throws IOException, EngineException, NotRepeatableException {
		Target target = target(name);
		return target != null && target.table().rowid() == Table.Rowid.COUNTED && firstId(step, target.table()) == null;
	}

	private @Nullable Long firstId(Step step, Table table) {
		Response.Result result = step.result();
		if (table.rowid() == Table.Rowid.NONE) {
			return null;
		}
		if (result != null) {
			return result.lastInsertId() - step.count() + 1;
		}
		return (returned(step, table.columns().get(0)) instanceof Long id) ? id : null;
	}

	private @Nullable Object returned(Step step, String column) {
		KeyLookup lookup = this.lookups.get(step);
		if (lookup != null) {
			return lookup.value(step, column);
		}
		RowsDigest rows = step.rows();
		return (rows != null) ? rows.value(0, InsertText.returnedAt(step.statement().sql(), rows.labels(), column))
				: null;
	}

	static String literal(Object value) {
		if (value instanceof byte[] bytes) {
			return "x'" + HexFormat.of().formatHex(bytes) + "'";
		}
		return (value instanceof String text) ? Quoting.literal(text) : value.toString();
	}

	private boolean areFree(Table table, long first, long last)
			throws IOException, EngineException, NotRepeatableException {
		String name = table.id().name();
		String neverGiven = (table.rowid() != Table.Rowid.COUNTED) ? "1"
				: CounterQueries.last("main", name, this.exchanges.session().knowsGivenIds()) + " < " + first + " OR "
						+ reserved(name, last);
		long end = this.order.matters(name) ? Long.MAX_VALUE
				: Math.max(last, this.highestDoubtful.getOrDefault(table.id(), last));
		Long above = this.newIdsAbove.get(table.id());
		String noRow = " AND NOT EXISTS (SELECT 1 FROM " + table.quoted() + " WHERE " + table.column(0);
		return first > 0 && holds("(" + neverGiven + ")" + noRow + " BETWEEN " + first + " AND " + end + ")"
				+ ((above != null) ? noRow + " > " + Math.max(above, last) + ")" : ""));
	}

	private boolean isReserved(Table table, long id) throws IOException, EngineException, NotRepeatableException {
		return table.rowid() == Table.Rowid.COUNTED && holds(reserved(table.id().name(), id));
	}

	/**
	 * Return a condition that holds unless the counter was restarted since.
	 */
	private String reserved(String table, long id) {
		return this.reserves ? CounterQueries.givenId(table) + " >= " + id : "0";
	}

	/**
	 * Take the IDs again that {@code nextval} has taken from the counter of a table.
	 */
	void retake(Bookkeeping taking) throws IOException, EngineException, NotRepeatableException {
		Target target = target(taking.table());
		if (target == null || !areFree(target.table(), taking.firstId(), taking.lastId())) {
			throw new NotRepeatableException(
					"it can't keep its IDs of " + taking.table() + ", into which another transaction has inserted");
		}
		if (holds(CounterQueries.stored("main", target.table().id().name()) + " < " + taking.firstId())) {
			taking.repeat(this.exchanges);
		}
		else {
			taking.skip();
		}
	}

	private boolean holds(String condition) throws IOException, EngineException, NotRepeatableException {
		return !this.exchanges.rows("SELECT 1 WHERE " + condition).isEmpty();
	}

	/**
	 * Return a table, or {@code null} for a view or a virtual table.
	 */
	private @Nullable Target target(String name) throws IOException, EngineException, NotRepeatableException {
		Optional<Target> target = this.targets.get(name);
		if (target == null) {
			String literal = Quoting.literal(name);
			List<String> stored = this.exchanges
				.column(ObjectQueries.ORDINARY_TABLES + " AND name = " + literal + " COLLATE NOCASE");
			target = stored.isEmpty() ? Optional.empty()
					: Optional.of(new Target(Table.read(new Table.Name("main", stored.get(0)), true, this.exchanges),
							this.exchanges.column("SELECT name FROM pragma_table_info(" + literal + ", 'main')")));
			this.targets.put(name, target);
		}
		return target.orElse(null);
	}

	private record Target(Table table, List<String> columns) {
	}

}
