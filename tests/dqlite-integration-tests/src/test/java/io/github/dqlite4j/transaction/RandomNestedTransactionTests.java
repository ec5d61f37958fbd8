package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares random nested transactions under the whole lock with a model. In the model, a
 * transaction sees the committed rows with its own changes on top. It must fail if
 * another one has changed a row that it changes, and may fail only then, if it is
 * serializable, or if a savepoint could bring back a random value that it has removed.
 */
@Timeout(300)
@Tag("slow")
class RandomNestedTransactionTests {

	private static final int SEEDS = 2 * Integer.getInteger("dqlite.test.repetitions", 1)
			* Integer.getInteger("dqlite.test.repetitions", 1);

	private static final int LEVELS = 3;

	private static final int GROUPS = 4;

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String address;

	private final Map<Long, Row> committed = new TreeMap<>();

	private final List<Connection> connections = new ArrayList<>();

	private final Deque<Model> open = new ArrayDeque<>();

	private final List<String> history = new ArrayList<>();

	private Random random;

	/** Never repeats a value, so that a changed row can't look unchanged. */
	private long step;

	@BeforeAll
	static void startNode() {
		address = nodes.single().address();
	}

	static LongStream seeds() {
		long first = Long.getLong("dqlite.test.seed", 1);
		return LongStream.range(first, first + SEEDS);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void transactionsAgreeWithTheModel(long seed) throws SQLException {
		this.random = new Random(seed);
		String url = "jdbc:dqlite://" + address + "/db" + seed + "?rowLocks=false";
		try (Connection other = DriverManager.getConnection(url + "&applicationName=stranger")) {
			execute(other, "CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, grp, n, token DEFAULT (random()))");
			for (int i = 0; i < LEVELS; i++) {
				this.connections.add(DriverManager.getConnection(url));
			}
			for (int i = 0; i < 8; i++) {
				transaction(0);
				assertThat(rows(other, "SELECT * FROM t")).isEqualTo(text(this.committed));
			}
		}
		catch (AssertionError | SQLException ex) {
			throw new AssertionError("Seed " + seed + ":\n" + String.join("\n", this.history), ex);
		}
		finally {
			for (Connection connection : this.connections) {
				connection.close();
			}
		}
	}

	private void transaction(int level) throws SQLException {
		Connection connection = this.connections.get(level);
		Model model = new Model(connection, this.random.nextInt(5) == 0);
		connection.setAutoCommit(false);
		connection.setTransactionIsolation(
				model.serializable ? Connection.TRANSACTION_SERIALIZABLE : Connection.TRANSACTION_READ_COMMITTED);
		this.open.push(model);
		log("serializable: " + model.serializable);
		try {
			for (int i = 2 + this.random.nextInt(8 - 2 * level); i > 0; i--) {
				operation(model, level);
			}
			if (this.random.nextInt(5) > 0) {
				log("COMMIT");
				connection.commit();
				model.wentOn();
				commit(model.changes);
			}
		}
		catch (SQLException ex) {
			log(ex.getMessage());
			assertThat(ex.getSQLState()).isIn("40001", "25P02");
			assertThat(model.mayFail || model.hidesRandomValue).as("a reason to fail").isTrue();
		}
		finally {
			log("end");
			connection.rollback();
			this.open.pop();
		}
	}

	private void operation(Model model, int level) throws SQLException {
		int group = this.random.nextInt(GROUPS);
		long amount = ++this.step;
		switch (this.random.nextInt(12)) {
			case 0, 1, 2 -> insert(model, group);
			case 3 -> change(model, "UPDATE t SET n = n + " + amount + " WHERE grp = " + group,
					(id, row) -> row.group() == group, (row) -> new Row(row.group(), row.n() + amount, row.token()));
			case 4 -> {
				long last = model.view().keySet().stream().mapToLong(Long::longValue).max().orElse(0);
				long chosen = last - this.random.nextInt(3);
				change(model, "DELETE FROM t WHERE id = " + chosen, (id, row) -> id == chosen, (row) -> null);
			}
			case 5, 6 -> {
				assertThat(run(model, "SELECT * FROM t")).isEqualTo(text(model.view()));
				model.hasRead = true;
			}
			case 7 -> savepoint(model);
			default -> {
				if (level + 1 < LEVELS) {
					transaction(level + 1);
				}
			}
		}
	}

	private void insert(Model model, int group) throws SQLException {
		String[] told = run(model, "INSERT INTO t (grp, n) VALUES (" + group + ", 0) RETURNING id, token").get(0)
			.split("\\|");
		long id = Long.parseLong(told[0]);
		requireUnused(id);
		model.changes.put(id, new Row(group, 0, told[1]));
		model.touched.add(id);
	}

	private void requireUnused(long id) {
		assertThat(this.committed).doesNotContainKey(id);
		for (Model model : this.open) {
			if (model.changes.containsKey(id)) {
				// only a transaction that is already lost reserves nothing
				assertThat(model.hidesRandomValue).as("a reason to lose the key " + id).isTrue();
				model.mustFail = true;
			}
		}
	}

	private void change(Model model, String sql, BiPredicate<Long, Row> condition, UnaryOperator<Row> change)
			throws SQLException {
		List<String> told = run(model, sql + " RETURNING id");
		List<String> expected = new ArrayList<>();
		model.view().forEach((id, row) -> {
			if (condition.test(id, row)) {
				expected.add(id.toString());
				model.changes.put(id, change.apply(row));
				model.hasDeletedOwnRow |= model.changes.get(id) == null && !this.committed.containsKey(id);
				model.hasChangedSavedRow |= model.savepoint != null && model.saved.containsKey(id);
				model.hidesRandomValue |= model.hasDeletedOwnRow && model.hasChangedSavedRow;
				model.touched.add(id);
			}
		});
		assertThat(told).containsExactlyInAnyOrderElementsOf(expected);
	}

	private void savepoint(Model model) throws SQLException {
		if (model.savepoint == null) {
			log("SAVEPOINT");
			model.savepoint = model.connection.setSavepoint();
			model.saved = new HashMap<>(model.changes);
			model.wentOn();
			return;
		}
		run(model, "SELECT 1");
		log("ROLLBACK TO");
		model.connection.rollback(model.savepoint);
		model.changes = new HashMap<>(model.saved);
		model.hidesRandomValue |= model.serializable;
	}

	private void commit(Map<Long, Row> changes) {
		Map<Long, Row> before = new HashMap<>(this.committed);
		apply(changes, this.committed);
		for (Model model : this.open) {
			boolean conflict = changes.keySet().stream().anyMatch(model.touched::contains);
			model.mayFail |= conflict || model.serializable && !changes.isEmpty();
			model.mustFail |= changes.keySet().stream().anyMatch(model.changes::containsKey)
					|| model.hasRead && model.serializable && !before.equals(this.committed);
		}
	}

	private List<String> run(Model model, String sql) throws SQLException {
		log(sql);
		List<String> rows = rows(model.connection, sql);
		model.wentOn();
		return rows;
	}

	private void log(String text) {
		this.history.add("  ".repeat(this.open.size()) + text);
	}

	private static void apply(Map<Long, Row> changes, Map<Long, Row> rows) {
		rows.putAll(changes);
		rows.values().removeIf(Objects::isNull);
	}

	private static List<String> text(Map<Long, Row> rows) {
		List<String> lines = new ArrayList<>();
		rows.forEach((id, row) -> lines.add(id + "|" + row.group() + "|" + row.n() + "|" + row.token()));
		return lines;
	}

	private record Row(int group, long n, String token) {

	}

	/**
	 * One open transaction.
	 */
	private final class Model {

		private final Connection connection;

		private final boolean serializable;

		/** The rows that it has changed; {@code null} for a deleted one. */
		private Map<Long, Row> changes = new HashMap<>();

		/** Also has the rows whose change was rolled back to a savepoint. */
		private final Set<Long> touched = new HashSet<>();

		private Savepoint savepoint;

		private Map<Long, Row> saved;

		private boolean hasRead;

		private boolean hasDeletedOwnRow;

		private boolean hasChangedSavedRow;

		private boolean hidesRandomValue;

		private boolean mayFail;

		private boolean mustFail;

		private Model(Connection connection, boolean serializable) {
			this.connection = connection;
			this.serializable = serializable;
		}

		private Map<Long, Row> view() {
			Map<Long, Row> view = new TreeMap<>(RandomNestedTransactionTests.this.committed);
			apply(this.changes, view);
			return view;
		}

		private void wentOn() {
			assertThat(this.mustFail).as("a reason to fail").isFalse();
			this.mayFail = false;
		}

	}

}
