package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Guarantee;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.testing.Sql;

/**
 * The operations of {@link ShopWorkload}. Each purchase has a unique token, but no
 * constraint on it, so that duplicates are not rejected but found. Each client has an
 * account of its own, and all share one more.
 */
enum ShopOperation {

	/** Inserts a purchase and reads its generated key. */
	INSERT(Mode.AUTOCOMMIT, Guarantee.OWN_ROWS, 1),

	/** Adds one to the visits of the own account. */
	INCREMENT(Mode.AUTOCOMMIT, Guarantee.OWN_ROWS, 0),

	/** Inserts two purchases with {@code RETURNING}. */
	RETURNING(Mode.AUTOCOMMIT, Guarantee.OWN_ROWS, 2),

	/** Inserts a batch of purchases. */
	BATCH(Mode.AUTOCOMMIT, Guarantee.OWN_ROWS, 3),

	/** Inserts a purchase, and a batch of items that refer to its generated key. */
	PARENT_AND_CHILDREN(Mode.READ_COMMITTED, Guarantee.OWN_ROWS, 1),

	/** Reads the own account, writes the next number, and inserts a purchase with it. */
	OWN_COUNTER(Mode.READ_COMMITTED, Guarantee.OWN_ROWS, 1),

	/**
	 * Increments the shared account, reads it, and inserts a purchase with the number.
	 */
	SHARED_COUNTER(Mode.READ_COMMITTED, Guarantee.SHARED_ROWS, 1),

	/** As {@link #OWN_COUNTER}, on the shared account under {@code FOR UPDATE}. */
	LOCKED_COUNTER(Mode.READ_COMMITTED, Guarantee.SHARED_ROWS, 1),

	/** Reads the own account, and then counts its purchases. Both must be equal. */
	OWN_READ(Mode.READ_ONLY, Guarantee.OWN_ROWS, 0),

	/** The same for the shared account. */
	SHARED_READ(Mode.READ_ONLY, Guarantee.SHARED_ROWS, 0);

	static final int SHARED_ACCOUNT = 0;

	static final int ITEMS = 2;

	private static final String INSERT_PURCHASE = "INSERT INTO purchase (token, items) VALUES (?, ?)";

	private static final long THINKING_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

	private final Mode mode;

	private final Guarantee guarantee;

	private final int purchases;

	ShopOperation(Mode mode, Guarantee guarantee, int purchases) {
		this.mode = mode;
		this.guarantee = guarantee;
		this.purchases = purchases;
	}

	Mode mode() {
		return this.mode;
	}

	Guarantee guarantee() {
		return this.guarantee;
	}

	int purchases() {
		return this.purchases;
	}

	/**
	 * Run the statements.
	 * @param own the account of the client
	 * @param tokens one for each purchase
	 * @param pause runs between two writes of a transaction
	 * @return the keys that the client was told, by token
	 * @throws ViolationException if a result is wrong
	 */
	Map<Long, Long> run(Connection connection, int own, List<Long> tokens, Runnable pause) throws SQLException {
		Map<Long, Long> keys = new HashMap<>();
		switch (this) {
			case INSERT -> keys.put(tokens.get(0), insert(connection, tokens.get(0), 0));
			case INCREMENT -> update(connection, "UPDATE account SET visits = visits + 1 WHERE id = ?", own);
			case RETURNING -> keys.putAll(insertReturning(connection, tokens));
			case BATCH -> batch(connection, INSERT_PURCHASE, tokens, 0);
			case PARENT_AND_CHILDREN -> {
				long key = insert(connection, tokens.get(0), ITEMS);
				think();
				pause.run();
				batch(connection, "INSERT INTO item (token, purchase_id) VALUES (?, ?)",
						Collections.nCopies(ITEMS, tokens.get(0)), key);
				keys.put(tokens.get(0), key);
			}
			case OWN_COUNTER -> readAndWrite(connection, own, "", tokens.get(0), pause);
			case SHARED_COUNTER -> {
				update(connection, "UPDATE account SET purchases = purchases + 1 WHERE id = ?", SHARED_ACCOUNT);
				pause.run();
				insertNumbered(connection, tokens.get(0), SHARED_ACCOUNT, counter(connection, SHARED_ACCOUNT, ""));
			}
			case LOCKED_COUNTER -> readAndWrite(connection, SHARED_ACCOUNT, " FOR UPDATE", tokens.get(0), pause);
			case OWN_READ -> audit(connection, own);
			case SHARED_READ -> audit(connection, SHARED_ACCOUNT);
		}
		return keys;
	}

	private static long insert(Connection connection, long token, int items) throws SQLException {
		try (PreparedStatement insert = connection.prepareStatement(INSERT_PURCHASE, new String[] { "id" })) {
			bind(insert, token, items);
			expect("inserted rows", 1, insert.executeUpdate());
			try (ResultSet keys = insert.getGeneratedKeys()) {
				keys.next();
				return keys.getLong(1);
			}
		}
	}

	private static Map<Long, Long> insertReturning(Connection connection, List<Long> tokens) throws SQLException {
		Map<Long, Long> keys = pairs(connection, "INSERT INTO purchase (token) VALUES (?), (?) RETURNING token, id",
				tokens.get(0), tokens.get(1));
		expect("returned tokens", Set.copyOf(tokens), keys.keySet());
		return keys;
	}

	private static void batch(Connection connection, String sql, List<Long> tokens, long value) throws SQLException {
		try (PreparedStatement insert = connection.prepareStatement(sql)) {
			for (long token : tokens) {
				bind(insert, token, value);
				insert.addBatch();
			}
			expect("counts of a batch", Collections.nCopies(tokens.size(), 1),
					Arrays.stream(insert.executeBatch()).boxed().toList());
		}
	}

	private static void readAndWrite(Connection connection, int account, String lock, long token, Runnable pause)
			throws SQLException {
		long number = counter(connection, account, lock) + 1;
		update(connection, "UPDATE account SET purchases = ? WHERE id = ?", number, account);
		pause.run();
		insertNumbered(connection, token, account, number);
	}

	private static void insertNumbered(Connection connection, long token, int account, long number)
			throws SQLException {
		think();
		update(connection, "INSERT INTO purchase (token, account_id, number) VALUES (?, ?, ?)", token, account, number);
	}

	private static void audit(Connection connection, int account) throws SQLException {
		long counter = counter(connection, account, "");
		think();
		expect("purchases of account " + account + " in one snapshot", counter,
				Sql.number(connection, "SELECT count(*) FROM purchase WHERE account_id = " + account));
	}

	private static long counter(Connection connection, int account, String lock) throws SQLException {
		return Sql.number(connection, "SELECT purchases FROM account WHERE id = " + account + lock);
	}

	/**
	 * Return the second column of a result by its first.
	 */
	static Map<Long, Long> pairs(Connection connection, String sql, long... values) throws SQLException {
		Map<Long, Long> pairs = new HashMap<>();
		try (PreparedStatement query = connection.prepareStatement(sql)) {
			bind(query, values);
			try (ResultSet rows = query.executeQuery()) {
				while (rows.next()) {
					pairs.put(rows.getLong(1), rows.getLong(2));
				}
			}
		}
		return pairs;
	}

	private static void update(Connection connection, String sql, long... values) throws SQLException {
		try (PreparedStatement update = connection.prepareStatement(sql)) {
			bind(update, values);
			expect("rows of " + sql, 1, update.executeUpdate());
		}
	}

	private static void bind(PreparedStatement statement, long... values) throws SQLException {
		for (int i = 0; i < values.length; i++) {
			statement.setLong(i + 1, values[i]);
		}
	}

	/**
	 * Keep the transaction open, so that faults and other writers meet it.
	 */
	private static void think() {
		LockSupport.parkNanos(THINKING_NANOS);
	}

	private static void expect(String what, Object expected, Object actual) {
		if (!expected.equals(actual)) {
			throw new ViolationException(Anomaly.WRONG_RESULT, what + ": " + actual + " instead of " + expected);
		}
	}

}
