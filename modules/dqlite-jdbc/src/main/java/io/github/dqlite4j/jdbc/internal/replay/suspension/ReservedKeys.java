package io.github.dqlite4j.jdbc.internal.replay.suspension;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.InsertText;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Step;
import io.github.dqlite4j.jdbc.internal.replay.Survey;
import io.github.dqlite4j.jdbc.internal.replay.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Keeps inner transactions from generating the keys of one that has stepped aside.
 * <p>
 * A table with AUTOINCREMENT has a counter, which is raised for all clients. Without it,
 * the next key follows the highest one in the table, and nothing in the database can
 * change that. The inner transactions then name the key in their INSERT.
 */
public final class ReservedKeys {

	/**
	 * Higher keys were chosen by the application. A counter that is raised to one of them
	 * could soon be at its end.
	 */
	private static final long MAX_KEY = Long.MAX_VALUE / 2;

	private final List<Reservation> own = new ArrayList<>();

	ReservedKeys() {
	}

	/**
	 * Reserve the keys in a transaction that has changed nothing.
	 * @return whether it has raised a counter, and must be committed
	 */
	boolean reserve(Survey survey, Exchanges exchanges) throws IOException, EngineException, NotRepeatableException {
		boolean raised = false;
		for (Table table : survey.tables()) {
			if (table.rowid() != Table.Rowid.KEY && table.rowid() != Table.Rowid.COUNTED
					|| !table.id().schema().equals("main")) {
				continue;
			}
			OptionalLong highest = survey.steps()
				.stream()
				.map(Step::effect)
				.filter(Objects::nonNull)
				.flatMapToLong((effect) -> effect.insertedKeys(table.id()))
				.filter((key) -> key <= MAX_KEY)
				.max();
			if (highest.isEmpty()) {
				continue;
			}
			List<String> columns = exchanges
				.column("SELECT name FROM pragma_table_info(" + Quoting.literal(table.id().name()) + ", 'main')");
			// the table is missing if the transaction has created it
			if (!columns.isEmpty() && table.rowid() == Table.Rowid.COUNTED) {
				raised |= raiseCounter(table, highest.getAsLong(), exchanges);
			}
			else if (!columns.isEmpty()) {
				this.own.add(new Reservation(table, columns, highest.getAsLong()));
			}
		}
		return raised;
	}

	private static boolean raiseCounter(Table table, long key, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		String name = Quoting.literal(table.id().name());
		List<String> counter = exchanges
			.column("SELECT seq < " + key + " FROM main.sqlite_sequence WHERE name = " + name);
		if (counter.contains("0")) {
			return false;
		}
		exchanges.run(counter.isEmpty() ? "INSERT INTO main.sqlite_sequence VALUES (" + name + ", " + key + ")"
				: "UPDATE main.sqlite_sequence SET seq = " + key + " WHERE name = " + name);
		return true;
	}

	/**
	 * Return a statement that generates no reserved key.
	 * @param reserved the keys of the outer transactions
	 * @param sql a statement that writes
	 * @return the text to send, usually the same one
	 */
	public static String avoid(List<ReservedKeys> reserved, String sql) {
		List<Reservation> reservations = reserved.stream().flatMap((keys) -> keys.own.stream()).toList();
		if (reservations.isEmpty()) {
			return sql;
		}
		String name = InsertText.target(sql);
		Reservation highest = null;
		for (Reservation each : reservations) {
			if (each.table().id().name().equalsIgnoreCase(name) && (highest == null || each.key() > highest.key())) {
				highest = each;
			}
		}
		return (highest != null) ? withKey(sql, highest) : sql;
	}

	/**
	 * Give the first row a key after the reserved ones, if it has none. Further rows
	 * follow by themselves.
	 */
	private static String withKey(String sql, Reservation reservation) {
		String column = reservation.table().column(0);
		// an inner transaction may have taken a range of IDs for its branch
		String counted = ObjectQueries.definitionContains(reservation.table().id().name(), Survey.BRANCH_COUNTER);
		String next = "(SELECT iif(max(" + column + ") >= " + reservation.key() + " OR " + counted + ", NULL, "
				+ (reservation.key() + 1) + ") FROM " + reservation.table().quoted() + ")";
		return InsertText.withValues(sql, reservation.columns(), Map.of(reservation.table().columns().get(0),
				InsertText.unlessGiven("iif(row_number() OVER () = 1, " + next + ", NULL)")));
	}

	/**
	 * The keys of one table that has no counter.
	 *
	 * @param table the table
	 * @param columns the columns of an INSERT that names none
	 * @param key the highest reserved key
	 */
	private record Reservation(Table table, List<String> columns, long key) {

	}

}
