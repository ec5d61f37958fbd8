package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each commit keeps its rows, whatever keys a table has, and however clients
 * of any kind end their collisions. In the SQL here, {@code {a|b}} is a random choice.
 */
@Tag("slow")
class RandomWriteTests {

	private static final int STEPS = 60;

	private static final Pattern CHOICE = Pattern.compile("\\{([^{}]*)}");

	private static final String POLICY = "{|| ON CONFLICT REPLACE| ON CONFLICT IGNORE}";

	private static final String TABLE = "CREATE TABLE t (id {INTEGER PRIMARY KEY$|INT NOT NULL DEFAULT 2 PRIMARY KEY$|INT}, "
			+ "n TEXT{| COLLATE NOCASE}{| NOT NULL ON CONFLICT REPLACE DEFAULT 'a'| NOT NULL DEFAULT 'B'}{|| UNIQUE$}, "
			+ "k INT, parent INT REFERENCES parent ON DELETE {CASCADE|SET NULL} ON UPDATE CASCADE, "
			+ "g AS ({upper(n)|id + k}){|| UNIQUE$})";

	private static final String INDEX = "CREATE UNIQUE INDEX u ON t ({lower(n)|k, trim(n)|n COLLATE NOCASE|n COLLATE RTRIM, k"
			+ "|id % 4|coalesce(k, 0), parent|CASE WHEN k = '1' THEN n END|g, k}){|| WHERE k > 1| WHERE t.id <> 2}";

	private static final String ID = "{1|2|3|4|5|6}";

	private static final String NAME = "{'a'|'A'|'a '|'b'|'B'|'c'|'d'|NULL}";

	private static final String NUMBER = "{1|2|3|NULL}";

	private static final String OR = "{|OR REPLACE|OR REPLACE|OR IGNORE|OR FAIL}";

	private static final String ROW = "(" + String.join(", ", ID, NAME, NUMBER, NUMBER) + ")";

	private static final List<String> WRITES = List.of("INSERT " + OR + " INTO t VALUES " + ROW,
			"INSERT " + OR + " INTO t VALUES " + ROW + ", " + ROW + ", " + ROW,
			"INSERT INTO t VALUES " + ROW + " ON CONFLICT DO {NOTHING|UPDATE SET k = excluded.k}",
			"REPLACE INTO t (n, k) VALUES (" + NAME + ", " + NUMBER + ")",
			"REPLACE INTO t (id, n, k) SELECT id + 1, upper(n), k FROM t WHERE id = " + ID,
			"UPDATE " + OR + " t SET {id|id|rowid} = " + ID + " WHERE id = " + ID,
			"UPDATE " + OR + " t SET n = " + NAME + " WHERE id {=|>} " + ID,
			"UPDATE " + OR + " t SET k = " + NUMBER + " WHERE id {=|<} " + ID,
			"{DELETE FROM t WHERE id = " + ID + "|DELETE FROM t WHERE id = 1|TRUNCATE t}",
			"INSERT " + OR + " INTO entry VALUES (" + ID + ", " + NAME + ")",
			"REPLACE INTO parent VALUES ({1|2|3}, {1|2|3|4|5|6})",
			"UPDATE " + OR + " parent SET id = {1|2|3} WHERE id = {1|2|3}");

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void commitsKeepTheirRows() {
		node.repeat(8, this::check);
	}

	private void check(Random random) throws SQLException {
		Connection versioned = node.connect();
		Connection verbatim = node.connect("?verbatim=true");
		List<Connection> clients = List.of(versioned, verbatim, verbatim, node.connect(""));
		List<String> told = new ArrayList<>(List.of("CREATE TABLE parent (id INTEGER PRIMARY KEY, code INT UNIQUE)",
				"INSERT INTO parent VALUES (1, 1), (2, 2), (3, 3)", choose(TABLE.replace("$", POLICY), random),
				choose(INDEX, random), "CREATE TABLE entry (id INT, n TEXT)",
				choose("CREATE TRIGGER enter {BEFORE|AFTER} INSERT ON entry BEGIN INSERT " + OR
						+ " INTO t (id, n) VALUES (new.id, new.n); END", random)));
		run(verbatim, told.toArray(String[]::new));
		Map<String, List<String>> states = new LinkedHashMap<>();
		for (int step = 0; step < STEPS; step++) {
			if (step % 4 == 0) {
				String hash = query(versioned, "CALL dolt_commit('-Am', 'step', '--allow-empty')").getFirst();
				states.put(hash, rows(versioned, ""));
				told.add("-- commit");
			}
			told.add(choose(WRITES.get(random.nextInt(WRITES.size())), random));
			Connection client = clients.get(random.nextInt(clients.size()));
			attempt(told.getLast().startsWith("TRUNCATE") ? versioned : client, told.getLast());
		}
		for (Map.Entry<String, List<String>> state : states.entrySet()) {
			assertThat(rows(versioned, "AS OF '" + state.getKey() + "'")).as(() -> String.join(";\n", told))
				.isEqualTo(state.getValue());
		}
		String target = List.copyOf(states.keySet()).get(random.nextInt(states.size()));
		versioned.unwrap(Versions.class).reset(target);
		assertThat(rows(versioned, "")).as(() -> String.join(";\n", told)).isEqualTo(states.get(target));
	}

	/**
	 * A write may violate a constraint, and the driver refuses some of SQLite's.
	 */
	private static void attempt(Connection client, String write) {
		try {
			run(client, write);
		}
		catch (SQLException ex) {
			assertThat(ex.getSQLState()).as("%s: %s", write, ex.getMessage()).matches("23...|0A...");
		}
	}

	private static List<String> rows(Connection connection, String state) throws SQLException {
		return query(connection, "SELECT id, quote(n), k, parent FROM t " + state).stream().sorted().toList();
	}

	private static String choose(String template, Random random) {
		String chosen = CHOICE.matcher(template).replaceAll((choice) -> {
			String[] options = choice.group(1).split("\\|", -1);
			return Matcher.quoteReplacement(options[random.nextInt(options.length)]);
		});
		return chosen.equals(template) ? chosen : choose(chosen, random);
	}

}
