package io.github.dqlite4j.compatibility.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.compatibility.sql.Script.Kind;
import io.github.dqlite4j.compatibility.sql.Script.Step;
import org.jspecify.annotations.Nullable;

/**
 * Turns the JDBC calls of a JVM into one script for each database. Refused statements are
 * kept too, because the other setting of {@code strict} may accept them. The class is
 * public for the code that {@link CaptureMain} adds to the driver.
 */
public final class Capture {

	/**
	 * How often a database keeps a statement that differs only in numbers and parameters.
	 */
	private static final int REPETITIONS = 25;

	private static final int LONGEST = 50_000;

	private static final Pattern NUMBER = Pattern.compile("\\d+");

	/** Statements that are meant to take much time or memory, or never end. */
	private static final Pattern LOAD = Pattern.compile(
			"(?is)recursive.*<=? ?\\d{5}|union all select \\w+ \\+ 1 from \\w+\\)(?!.*limit)|(zero|random)blob\\((\\d{6}|\\?)");

	private static final Pattern OPTION = Pattern.compile("(?<=[?&])(versions|declaredTypeGuard)=\\w+");

	private static final ThreadLocal<Integer> depth = ThreadLocal.withInitial(() -> 0);

	private static final ReentrantLock lock = new ReentrantLock();

	private static final Map<String, Database> databases = new LinkedHashMap<>();

	private static final Map<Connection, String> urls = new WeakHashMap<>();

	private static final Map<Object, Prepared> prepared = new WeakHashMap<>();

	private static volatile String test = "";

	private Capture() {
	}

	static void begin(String name) {
		test = name;
	}

	static List<Script> scripts() {
		lock.lock();
		try {
			return databases.values()
				.stream()
				.map((database) -> new Script(database.firstTest, database.options, List.copyOf(database.steps)))
				.toList();
		}
		finally {
			lock.unlock();
		}
	}

	/**
	 * Note that a method of the driver begins.
	 */
	public static void enter() {
		depth.set(depth.get() + 1);
	}

	/**
	 * Note a call that has ended, unless the driver has made it itself.
	 */
	public static void exit(Object target, String method, @Nullable Object[] arguments, @Nullable Object result,
			@Nullable Throwable failure) {
		lock.lock();
		try {
			if (depth.get() == 1 && !(failure instanceof SQLTimeoutException)) {
				note(target, method, arguments, result);
			}
		}
		catch (SQLException ex) {
			// the statement or its connection was closed, so nothing has run
		}
		finally {
			lock.unlock();
			depth.set(depth.get() - 1);
		}
	}

	private static void note(Object target, String method, @Nullable Object[] arguments, @Nullable Object result)
			throws SQLException {
		Object first = (arguments.length > 0) ? arguments[0] : null;
		Prepared known = prepared.get(target);
		if (result instanceof PreparedStatement && first instanceof String sql) {
			prepared.put(result, new Prepared(sql, new TreeMap<>()));
		}
		else if (known != null && method.startsWith("set") && arguments.length > 1 && first instanceof Integer index) {
			known.bindings.put(index, Bindings.write(method.equals("setNull") ? null : arguments[1]));
		}
		else if (target instanceof Statement statement && method.matches("execute(Query|(Large)?Update)?|addBatch")
				&& !isFromVersions()) {
			Connection connection = statement.getConnection();
			if (first instanceof String sql) {
				database(connection).add(connection, new Step(Kind.PLAIN, sql, List.of()));
			}
			else if (known != null) {
				database(connection).add(connection,
						new Step(Kind.PREPARED, known.sql, List.copyOf(known.bindings.values())));
			}
		}
		else if (target instanceof Connection connection && urls.containsKey(connection)) {
			if (method.equals("commit") || method.equals("setAutoCommit") && Boolean.TRUE.equals(first)) {
				database(connection).end(connection, Kind.COMMIT);
			}
			else if (method.equals("close") || method.equals("rollback") && first == null) {
				database(connection).end(connection, Kind.ROLLBACK);
			}
		}
	}

	/**
	 * The statements behind the Java API of versions are no SQL of users.
	 */
	private static boolean isFromVersions() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.limit(8)
				.map(StackWalker.StackFrame::getClassName)
				.anyMatch((name) -> name.startsWith("io.github.dqlite4j.versions.") && name.split("\\.").length > 5));
	}

	private static Database database(Connection connection) throws SQLException {
		if (!urls.containsKey(connection)) {
			urls.put(connection, connection.getMetaData().getURL());
		}
		String url = urls.get(connection);
		Database database = databases.computeIfAbsent(url.split("\\?")[0], (name) -> new Database());
		if (database.options.isEmpty()) {
			database.options = OPTION.matcher(url).results().map(MatchResult::group).collect(Collectors.joining("&"));
		}
		return database;
	}

	private record Prepared(String sql, Map<Integer, String> bindings) {

	}

	/**
	 * A script has one connection, so the statements of others join an open transaction.
	 */
	private static final class Database {

		private final String firstTest = test;

		private final List<Step> steps = new ArrayList<>();

		private final Map<String, Integer> counts = new HashMap<>();

		private String options = "";

		private @Nullable Connection inTransaction;

		void add(Connection connection, Step step) throws SQLException {
			if (step.toString().length() > LONGEST || LOAD.matcher(step.sql()).find()
					|| this.counts.merge(NUMBER.matcher(step.sql()).replaceAll("0"), 1, Integer::sum) > REPETITIONS) {
				return;
			}
			if (this.inTransaction == null && !connection.getAutoCommit()) {
				this.inTransaction = connection;
				this.steps.add(new Step(Kind.BEGIN, "", List.of()));
			}
			this.steps.add(step);
		}

		void end(Connection connection, Kind kind) {
			if (this.inTransaction == connection) {
				this.inTransaction = null;
				this.steps.add(new Step(kind, "", List.of()));
			}
		}

	}

}
