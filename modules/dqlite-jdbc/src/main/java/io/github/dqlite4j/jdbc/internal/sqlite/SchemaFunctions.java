package io.github.dqlite4j.jdbc.internal.sqlite;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.sqlite.Collation;
import org.sqlite.Function;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.RegexMatcher;
import io.github.dqlite4j.jdbc.internal.values.Cases;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.Digests;
import io.github.dqlite4j.jdbc.internal.values.JavaFunction;
import io.github.dqlite4j.jdbc.internal.values.JavaFunctions;
import io.github.dqlite4j.jdbc.internal.values.JsonContainment;
import io.github.dqlite4j.jdbc.internal.values.JsonbCollation;
import io.github.dqlite4j.jdbc.internal.values.LikePatterns;
import io.github.dqlite4j.jdbc.internal.values.Spellings;
import io.github.dqlite4j.jdbc.internal.values.TimeArithmetic;
import io.github.dqlite4j.jdbc.internal.values.UnicodeCollation;
import io.github.dqlite4j.jdbc.internal.values.Words;
import io.github.dqlite4j.jdbc.internal.values.Zones;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.sqlite.SQLiteOpenMode;

/**
 * The scalar functions and the collations whose answers depend only on their arguments,
 * so that an index or a generated column may use them. They are the same as in the
 * engine.
 */
public final class SchemaFunctions {

	/** SQLITE_INNOCUOUS, which admits a function to a schema that is not trusted. */
	private static final int INNOCUOUS = 0x200000;

	/** The flags of a function that a schema may call. */
	public static final int FLAGS = INNOCUOUS | Function.FLAG_DETERMINISTIC;

	private static final Map<String, Comparator<String>> COLLATIONS = Map.of("dqlite_decimal", SchemaFunctions::compare,
			"dqlite_unicode", UnicodeCollation::compare, "dqlite_jsonb", JsonbCollation::compare,
			"dqlite_unicode_nocase", UnicodeCollation::compareIgnoringCase, "dqlite_citext",
			(a, b) -> UnicodeCollation.compare(Cases.lower(a), Cases.lower(b)));

	private final SQLiteConnection connection;

	private SchemaFunctions(SQLiteConnection connection) {
		this.connection = connection;
	}

	/**
	 * Give a connection all of them.
	 */
	public static void addTo(SQLiteConnection connection) throws SQLException {
		new SchemaFunctions(connection).addAll();
	}

	/**
	 * Open a file for reading, with all that its indexes and generated columns need.
	 * SQLite then ignores every CHECK, so none asks for the clock or the zone of a
	 * writer.
	 */
	public static Connection openFile(Path file) throws SQLException {
		SQLiteConfig config = new SQLiteConfig();
		config.setReadOnly(true);
		// the driver already locks the connection for each call
		config.setOpenMode(SQLiteOpenMode.NOMUTEX);
		Connection connection = config.createConnection("jdbc:sqlite:" + file.toAbsolutePath().toUri());
		try {
			addTo(connection.unwrap(SQLiteConnection.class));
			return connection;
		}
		catch (SQLException ex) {
			connection.close();
			throw ex;
		}
	}

	/**
	 * Return the order of one of our collations, or {@code null} for another name.
	 */
	static @Nullable Comparator<String> collation(String name) {
		return COLLATIONS.get(name.toLowerCase(Locale.ROOT));
	}

	private void addAll() throws SQLException {
		for (Map.Entry<String, Comparator<String>> collation : COLLATIONS.entrySet()) {
			addCollation(collation.getKey(), collation.getValue());
		}
		addDecimals();
		addTexts();
		Function.create(this.connection, "dqlite_convert", new SqlFunction(3, new ConvertFunction(this.connection)), 4,
				FLAGS);
		add("shift", 3, (x) -> Zones.shift(x.value(0), x.value(1), x.text(2)));
		add("microseconds", 2, (x) -> TimeArithmetic.of(x.value(0), x.text(1)).microseconds());
		Function.create(this.connection, "dqlite_add_interval",
				new SqlFunction(5, (x) -> TimeArithmetic.of(x.value(0), x.text(1))
					.plus(x.integer(2), x.integer(3), x.bigint(4), x.valueOrNull(5))),
				6, FLAGS);
		Function.create(this.connection, "dqlite_fail", new SqlFunction(0, (x) -> {
			throw SqlExceptions.data(x.text(1), x.text(0));
		}), 2, FLAGS);
		for (JavaFunction function : JavaFunctions.all()) {
			Function.create(this.connection, function.name(),
					new SqlFunction(0, (x) -> function.call(x.values(function.arity()))), function.arity(), FLAGS);
		}
	}

	private void addDecimals() throws SQLException {
		add("decimal", 2, (x) -> Decimals.scaled(x.value(0), x.integer(1)));
		addOperation("add", (a, b) -> Decimals.checked(a.add(b)));
		addOperation("subtract", (a, b) -> Decimals.checked(a.subtract(b)));
		addOperation("multiply", (a, b) -> Decimals.checked(a.multiply(b)));
		addOperation("divide", (a, b) -> (b.signum() != 0) ? Decimals.divide(a, b) : null);
		addOperation("modulo", (a, b) -> (b.signum() != 0) ? Decimals.modulo(a, b) : null);
		add("round", 3, (x) -> Decimals.round(Decimals.of(x.value(0)), x.integer(1), Decimals.mode(x.text(2))));
		add("number", 1, (x) -> Decimals.number(Decimals.of(x.value(0))));
		add("divisor", 1, (x) -> divisor(x.value(0)));
		add("root", 1, (x) -> Decimals.root(Decimals.of(x.value(0))));
		add("bigint", 1, (x) -> Decimals.bigint(x.value(0)));
		Function.create(
				this.connection, "dqlite_fit", new SqlFunction(4, (x) -> Decimals
					.fit(Decimals.of(x.value(0), x.name(4)), x.integer(1), x.integer(2), x.text(3), x.name(4))),
				5, FLAGS);
	}

	private void addCollation(String name, Comparator<String> order) throws SQLException {
		Collation.create(this.connection, name, new Collation() {

			@Override
			protected int xCompare(String first, String second) {
				return order.compare(first, second);
			}

		});
	}

	private void addTexts() throws SQLException {
		add("lower", 1, (x) -> Cases.lower(x.text(0)));
		add("upper", 1, (x) -> Cases.upper(x.text(0)));
		add("spellings", 2, (x) -> new Spellings(x.text(0), x.text(1)).json());
		add("first_spelling", 2, (x) -> new Spellings(x.text(0), x.text(1)).bound(false));
		add("last_spelling", 2, (x) -> new Spellings(x.text(0), x.text(1)).bound(true));
		add("glob", 2, (x) -> LikePatterns.glob(x.text(0), x.text(1)));
		add("regexp_match", 2, (x) -> new RegexMatcher(x.text(0), x.value(1)).match());
		add("regexp_split", 2, (x) -> new RegexMatcher(x.text(0), x.value(1)).split());
		add("regexp_replace", 4, (x) -> new RegexMatcher(x.text(0), x.value(1)).replace(x.text(2), x.integer(3) != 0));
		add("regexp_like", 2, (x) -> new RegexMatcher(x.text(0), x.value(1)).hasMatch() ? 1L : 0L);
		add("initcap", 2, (x) -> Words.initcap(x.text(0), x.value(1)));
		add("reverse", 1, (x) -> new StringBuilder(x.text(0)).reverse().toString());
		add("json_contains", 2, (x) -> JsonContainment.test(x.value(0), x.value(1)));
		add("md5", 1, (x) -> Digests.md5((x.value(0) instanceof byte[] bytes) ? bytes : x.text(0)));
		add("sha256", 1, (x) -> Digests.sha256((x.value(0) instanceof byte[] bytes) ? bytes : x.text(0)));
	}

	private void addOperation(String name, Operation operation) throws SQLException {
		add(name, 4, (x) -> operation.apply(Decimals.scaled(x.value(0), x.integer(1)),
				Decimals.scaled(x.value(2), x.integer(3))));
	}

	private void add(String name, int arguments, SqlFunction.Body body) throws SQLException {
		Function.create(this.connection, "dqlite_" + name, new SqlFunction(arguments, body), arguments, FLAGS);
	}

	private static Object divisor(Object value) throws SQLException {
		BigDecimal written = (value instanceof String text) ? Decimals.parse(text) : null;
		if (written != null && written.signum() == 0 || value instanceof Number number && number.doubleValue() == 0) {
			throw SqlExceptions.data("division by zero", SqlState.DIVISION_BY_ZERO);
		}
		return value;
	}

	private static int compare(String first, String second) {
		BigDecimal a = Decimals.parse(first);
		BigDecimal b = Decimals.parse(second);
		if (a == null && b == null) {
			return Arrays.compareUnsigned(first.getBytes(StandardCharsets.UTF_8),
					second.getBytes(StandardCharsets.UTF_8));
		}
		return (a != null && b != null) ? a.compareTo(b) : Boolean.compare(a == null, b == null);
	}

	private interface Operation {

		@Nullable BigDecimal apply(BigDecimal first, BigDecimal second) throws SQLException;

	}

}
