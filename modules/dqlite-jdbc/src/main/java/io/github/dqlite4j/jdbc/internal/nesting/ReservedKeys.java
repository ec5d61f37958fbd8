package io.github.dqlite4j.jdbc.internal.nesting;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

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
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skipTo(Set.of("INTO"));
		tokens.next();
		String name = tokens.takeQualifiedName();
		Reservation highest = null;
		for (Reservation each : reservations) {
			if (each.table().id().name().equalsIgnoreCase(name) && (highest == null || each.key() > highest.key())) {
				highest = each;
			}
		}
		return (highest != null) ? withKey(sql, tokens, highest) : sql;
	}

	/**
	 * Give the first row a key after the reserved ones, if it has none. Further rows
	 * follow by themselves.
	 * @param tokens positioned after the name of the table
	 */
	private static String withKey(String sql, SqlTokens tokens, Reservation reservation) {
		String column = reservation.table().column(0);
		// an inner transaction may have taken a range of IDs for its branch
		String counted = "EXISTS (SELECT 1 FROM main.sqlite_schema WHERE name = "
				+ Quoting.literal(reservation.table().id().name()) + " AND instr(sql, " + Survey.BRANCH_COUNTER + "))";
		String next = "(SELECT iif(max(" + column + ") >= " + reservation.key() + " OR " + counted + ", NULL, "
				+ (reservation.key() + 1) + ") FROM " + reservation.table().quoted() + ")";
		if (tokens.skip("AS")) {
			tokens.next();
		}
		int list = tokens.start();
		if (tokens.skip("DEFAULT", "VALUES")) {
			return sql.substring(0, list) + "(" + column + ") VALUES (" + next + ")"
					+ sql.substring(tokens.previousEnd());
		}
		List<String> columns = new ArrayList<>(tokens.is('(') ? tokens.takeNames() : reservation.columns());
		List<String> names = IntStream.range(0, columns.size()).mapToObj((i) -> "c" + i).toList();
		List<String> values = new ArrayList<>(names);
		String key = "iif(row_number() OVER () = 1, " + next + ", NULL)";
		int position = columns.stream().map(Quoting::name).map(ReservedKeys::folded).toList().indexOf(folded(column));
		if (position >= 0) {
			values.set(position, "coalesce(c" + position + ", " + key + ")");
		}
		else {
			columns.add(reservation.table().columns().get(0));
			values.add(key);
		}
		int start = tokens.start();
		int end = start;
		while (!tokens.isAtEnd() && !tokens.skip("ON", "CONFLICT") && !tokens.skip("RETURNING")) {
			tokens.skipOne();
			end = tokens.previousEnd();
		}
		return sql.substring(0, list) + " (" + String.join(", ", columns.stream().map(Quoting::name).toList())
				+ ") WITH dqlite4j_rows (" + String.join(", ", names) + ") AS (" + sql.substring(start, end)
				+ ") SELECT " + String.join(", ", values) + " FROM dqlite4j_rows WHERE 1 " + sql.substring(end);
	}

	private static String folded(String name) {
		return name.toLowerCase(Locale.ROOT);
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
