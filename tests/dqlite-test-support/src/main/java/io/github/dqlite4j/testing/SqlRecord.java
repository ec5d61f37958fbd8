package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Writes down what the driver sends, refuses and stores for statements, and compares that
 * with a file. It sees only JDBC and the bytes for the node. See "The record of SQL" in
 * {@code docs/project/tests.md}.
 */
public final class SqlRecord implements AutoCloseable {

	private static final String REWRITE = "mvn test -pl :dqlite-integration-tests,:oracle-tests -am"
			+ " -Dtest='*RecordTests' -Dsurefire.failIfNoSpecifiedTests=false -Dsql.record=true";

	private static final String SCHEMA = """
			/* verbatim */ select sql from (select '' as place, * from sqlite_schema
			union all select 'temp', * from sqlite_temp_schema) where sql is not null order by place, name""";

	private static final String DEFINITIONS = """
			/* verbatim */ select 'dqlite_definition', * from dqlite_definition order by kind, name""";

	/**
	 * The driver's own transactions, its reading of the schema, and what it asks a new
	 * connection.
	 */
	private static final Pattern HOUSEKEEPING = Pattern.compile(
			"""
					(BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE)\\b[^;]*\
					|(SELECT|with objects)\\b.*\\b(sqlite_schema|sqlite_master|pragma_\\w+|main\\.dqlite_(definition|sequence))\\b.*\
					|SELECT (1|zeroblob\\(8192\\)|sqlite_version\\(\\))|PRAGMA busy_timeout\
					|CREATE TABLE IF NOT EXISTS main\\.dqlite_(definition|sequence) .*""",
			Pattern.DOTALL);

	/**
	 * The random generation of a sequence, in the name of its table or as a text.
	 */
	private static final Pattern GENERATION = Pattern.compile("(?<=counter_|, ')[0-9a-f]{32}\\b");

	/**
	 * A time, which may be that of the transaction.
	 */
	private static final Pattern TIME = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d\\.\\d{9})(Z?)");

	/**
	 * A UUID of version 4, which one part of a WITH may have generated for the next.
	 */
	private static final Pattern RANDOM_UUID = Pattern.compile("\\w{8}-\\w{4}-4\\w{3}-\\w{4}-\\w{12}");

	private static final Pattern DATA = Pattern.compile("(?i)(select|insert|update|delete|with|values)\\b");

	private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Z}&&[^ \\n\\t]]");

	private static final Pattern ENTRY = Pattern.compile("\n(?=\\S)");

	private final Queue<String> sent = new ConcurrentLinkedQueue<>();

	private final Relay<StatementTap> relay;

	private final Instant started = Instant.now();

	private final StringBuilder text = new StringBuilder();

	/** Is written with the first entry below it. */
	private String heading = "";

	private List<String> stored = List.of();

	/** The entries of the case's first run. */
	private final List<String> firstRun = new ArrayList<>();

	private boolean repeats;

	private int position;

	private @Nullable Connection connection;

	private volatile @Nullable String statement;

	private int databases;

	/**
	 * Start to listen in front of a node.
	 * @param node the {@code host:port} of the node
	 * @throws IOException if there is no free port
	 */
	public SqlRecord(String node) throws IOException {
		this.relay = Relay.to(node, () -> new StatementTap(this::sent));
	}

	private void sent(String sql, List<String> values) {
		boolean same = sql.equals(this.statement);
		if (same || !HOUSEKEEPING.matcher(sql).matches()) {
			String lines = line(">", same ? "the same" : sql)
					+ (values.isEmpty() ? "" : line("?", withoutClock(sql, String.join(", ", values))));
			boolean sequence = sql.contains("counter_") || sql.contains("dqlite_sequence");
			this.sent.add(sequence ? GENERATION.matcher(lines).replaceAll("<random>") : lines);
		}
	}

	/**
	 * The driver binds the offset that the JVM's zone has now in place of
	 * {@code 'localtime'}, and the time of the transaction.
	 */
	private String withoutClock(String sql, String values) {
		String offset = "'" + ZonedDateTime.now().getOffset().getTotalSeconds() + " seconds'";
		String fixed = (sql.contains("dqlite_now()") || sql.contains("dqlite_kept"))
				? TIME.matcher(values).replaceAll((found) -> {
					Instant time = LocalDateTime.parse(found.group(1) + "T" + found.group(2))
						.atZone(found.group(3).isEmpty() ? ZoneId.systemDefault() : ZoneOffset.UTC)
						.toInstant();
					return (time.isAfter(this.started) && time.isBefore(Instant.now().plusSeconds(1))) ? "<now>"
							: found.group();
				}) : values;
		fixed = sql.contains("dqlite_kept") ? RANDOM_UUID.matcher(fixed).replaceAll("<random>") : fixed;
		return sql.contains("'now', ?") ? fixed.replace(offset, "<the current offset>") : fixed;
	}

	/**
	 * Return the URL of an empty database. Further options can follow after {@code &}.
	 */
	public String createDatabase() {
		return "jdbc:dqlite://" + this.relay.address() + "/db" + ++this.databases + "?statementCacheSize=0";
	}

	/**
	 * Begin a case. What was sent and stored before is not part of it.
	 * @param title the first line of the case, which starts with {@code #}
	 * @param connection the connection of its statements
	 */
	public void begin(String title, Connection connection) throws SQLException {
		this.firstRun.clear();
		repeat(title, connection);
		this.repeats = false;
	}

	/**
	 * Begin another run of the last case. Only the entries that differ are kept.
	 * @param title tells how this run differs
	 * @param connection the connection of its statements
	 */
	public void repeat(String title, Connection connection) throws SQLException {
		this.heading = "\n" + title + "\n";
		this.connection = connection;
		this.stored = stored(connection);
		this.sent.clear();
		this.repeats = true;
		this.position = 0;
	}

	/**
	 * Run a statement, and write its entry.
	 * @param statement the statement as the case has it
	 * @param action runs it
	 */
	public void run(String statement, Action action) throws SQLException {
		announce(statement);
		try {
			action.run();
		}
		catch (SQLException ex) {
			refused(ex.getSQLState(), ex.getMessage());
		}
		end();
	}

	/**
	 * Begin the entry of a statement that is about to run.
	 * @param statement the statement as the case has it
	 */
	public void announce(String statement) throws SQLException {
		end();
		this.statement = statement;
	}

	/**
	 * Note that the announced statement has failed.
	 * @param state the SQLState
	 * @param message the message
	 */
	public void refused(@Nullable String state, @Nullable String message) {
		this.sent.add(line("!", state + " " + message));
	}

	/**
	 * End the entry of the announced statement, if there is one.
	 */
	public void end() throws SQLException {
		String text = this.statement;
		if (text == null || this.connection == null) {
			return;
		}
		StringBuilder entry = new StringBuilder(escape(text) + "\n" + String.join("", this.sent));
		if (!DATA.matcher(text).lookingAt()) {
			List<String> before = this.stored;
			List<String> after = storedUnlessAborted(this.connection);
			before.stream().filter((row) -> !after.contains(row)).forEach((row) -> entry.append(line("-", row)));
			after.stream().filter((row) -> !before.contains(row)).forEach((row) -> entry.append(line("+", row)));
			this.stored = after;
		}
		this.sent.clear();
		this.statement = null;
		if (!this.repeats) {
			this.firstRun.add(entry.toString());
		}
		if (!this.repeats || !this.firstRun.get(this.position++).contentEquals(entry)) {
			this.text.append(this.heading).append(entry);
			this.heading = "";
		}
	}

	/**
	 * A transaction that has failed answers no query until its rollback.
	 */
	private List<String> storedUnlessAborted(Connection connection) throws SQLException {
		try {
			return stored(connection);
		}
		catch (SQLException ex) {
			if ("25P02".equals(ex.getSQLState())) {
				return this.stored;
			}
			throw ex;
		}
	}

	private static List<String> stored(Connection connection) throws SQLException {
		List<String> rows = new ArrayList<>(Sql.rows(connection, SCHEMA));
		if (rows.stream().anyMatch((row) -> row.startsWith("CREATE TABLE dqlite_definition"))) {
			rows.addAll(Sql.rows(connection, DEFINITIONS));
		}
		return rows;
	}

	private static String line(String sign, String text) {
		return "  " + sign + " " + escape(text) + "\n";
	}

	private static String escape(String text) {
		return INVISIBLE.matcher(text)
			.replaceAll((found) -> "<U+%04X>".formatted((int) found.group().charAt(0)))
			.replace("\n", "\n    ");
	}

	/**
	 * Compare the entries with a file, or write it if the property {@code sql.record} is
	 * set.
	 * @param name the path of the file below {@code src/test/record}
	 */
	public void check(String name) throws IOException {
		Path file = Path.of("src", "test", "record", name);
		String text = this.text.toString().stripLeading();
		if (Boolean.getBoolean("sql.record")) {
			Files.createDirectories(file.getParent());
			Files.writeString(file, text);
		}
		String[] recorded = ENTRY.split((Files.exists(file) ? Files.readString(file) : "") + "(the end)");
		String[] actual = ENTRY.split(text + "(the end)");
		int at = Arrays.mismatch(recorded, actual);
		if (at >= 0) {
			String title = Arrays.stream(actual, 0, at + 1)
				.reduce("", (last, entry) -> entry.startsWith("#") ? entry.strip() : last);
			int line = Arrays.mismatch(recorded[at].split("\n"), actual[at].split("\n")) + 1;
			throw new AssertionError("""
					%s differs. The first difference is in line %d of this statement, below "%s".
					Recorded:
					%s
					Now:
					%s
					Write the files anew, and read all changes with git diff:
					%s""".formatted(file, line, title, recorded[at], actual[at], REWRITE));
		}
	}

	@Override
	public void close() throws IOException {
		this.relay.close();
	}

	/**
	 * Runs a statement.
	 */
	@FunctionalInterface
	public interface Action {

		/**
		 * Run the statement, and read its result.
		 */
		void run() throws SQLException;

	}

}
