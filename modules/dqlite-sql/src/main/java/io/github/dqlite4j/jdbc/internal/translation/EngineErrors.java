package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.BatchUpdateException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.InvisibleCharacters;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.text.Remedies;
import io.github.dqlite4j.jdbc.internal.translation.backend.Backend;
import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Says what to write instead when the engine has refused a statement. The advice follows
 * from the engine's message, so it is about the part that has failed.
 */
public final class EngineErrors {

	private static final Pattern SYNTAX = Pattern.compile("near \"(?!CALL\")|unrecognized token|incomplete input");

	/**
	 * How the engine reports {@link Backend#failure} without its functions.
	 */
	private static final Pattern RAISED = Pattern
		.compile("(?:bad JSON path:|JSON path error near) '!(\\w{5}) ((?:[^']|'')*+)'");

	/** How nodes of any release, and the driver, refuse a value for a narrow decimal. */
	private static final Pattern NARROW = Pattern
		.compile("(The value of (.+)\\.(.+) has more than the 15 digits that its column keeps: round it) or ");

	private static final Pattern FUNCTION = Pattern.compile("no such function: (\\w+)");

	/**
	 * The beginning of a message, and the advice. {@code CALL} stands for a missing
	 * function, which the engine takes for a table in FROM.
	 */
	private static final Remedies ADVICE = new Remedies(EngineErrors::start,
			"""
					unknown database => a schema is not understood here: write the name without it
					CALL unnest\\b => put it into FROM
					no such function: (\\w*to_ts|ts_) => search words in a table of FTS5: CREATE VIRTUAL TABLE name USING fts5(column)
					no such function: (array_|\\w+_to_array|cardinality) => use unnest and array_agg, or another function for arrays of docs/definitions.md
					no such function: enum_(range|first|last)\\b => read the labels: SELECT enumlabel FROM pg_enum JOIN pg_type t ON t.oid = enumtypid WHERE typname = 'name' ORDER BY enumsortorder
					no such function: date_bin\\b => count whole steps from the origin: origin + floor(extract(epoch FROM time - origin) / 900) * interval '900 seconds'
					no such function: make_timestamp\\b => write make_date(year, month, day) + hour * interval '1 hour' + minute * interval '1 minute' + second * interval '1 second'
					no such function: (rollup|cube|grouping)\\b => write a query for each grouping, and connect them with UNION ALL
					no such function: row\\b => write (a, b) in a comparison, and json_object('a', a) for a value
					no such function: (covar_|corr\\b|regr_) => calculate it from count, sum(x) and sum(x * x)
					no such function: pg_try_advisory_xact => this connection has one lock for all keys, as on another engine, the development node or with rowLocks=false, so none can be tested: wait with pg_advisory_xact_lock, or use @LeaderOnly
					no such function: pg_try_advisory => a lock ends with its transaction: run SELECT pg_try_advisory_xact_lock(key) in one, or use @LeaderOnly
					no such function: pg_advisory => a lock ends with its transaction: run SELECT pg_advisory_xact_lock(key) in one, or use @LeaderOnly
					no such function: pg_notify => events take the place of notifications: see docs/events.md
					no such function: set_config => select it alone, with literals or parameters, or write SET
					no such function: (int[248]|float[48]|text|bool|numeric|timestamptz|interval|to_number)\\b => write a cast: value::type
					no such function: (unhex|concat|concat_ws|string_agg)\\b|parser stack overflow => the leader's SQLite is too old: the driver needs 3.46 or later
					no such function: dqlite_(regexp_|md5|sha256) => the leader is another engine, which lacks this function: calculate it in the application
					no such (function|table: regexp_) => use one of docs/functions.md, or calculate in the application
					wrong number of arguments => the function has other forms than in PostgreSQL: see docs/functions.md
					no such table: (pg_|information_schema\\.) => ask DatabaseMetaData, sqlite_schema or pragma_table_info('name') about the schema
					no such table: (main\\.)?only\\b => no table inherits from another: remove ONLY
					no such column: unknown\\b => write IS NULL for IS UNKNOWN
					no such column: (\\w+\\.)?xmax\\b => rows have no system columns but the ctid of a table. To tell whether an upsert has inserted a row, count its updates in a column with DEFAULT 0: DO UPDATE SET updates = t.updates + 1 RETURNING updates = 0
					no such column: (\\w+\\.)?(tableoid|ctid|[xc]m(in|ax))\\b => rows have no system columns but the ctid of a table: use the key, or a column for the version
					no such column: current_(schema|catalog)\\b => ask Connection.getSchema or Connection.getCatalog
					no such column: U \\( => write the characters of U&'…' themselves, or use E'…'
					ambiguous column name => write its table before it, also in ON, which sees all tables of FROM
					table \\S+ has \\d+ columns but => list the columns that get the values
					near "DEFAULT" => DEFAULT stands only for a column of a table: leave the column out
					cannot UPDATE generated column => leave it out: it is always calculated
					frame (starting|ending) offset => give the distance as a constant number, and order times by extract(epoch FROM time)
					argument of ntile|second argument to nth_value => give a number above zero, which is not NULL
					bad JSON path => a key can't be empty or begin with $: write a path such as '$."key"'
					json_object\\(\\) labels => cast the keys to text
					no such collation sequence: dqlite_unicode => the alphabetical order needs the bundled engine on the leader: remove unicodeOrder or COLLATE
					no such collation sequence => write COLLATE "und-x-icu" for the alphabetical order, or COLLATE "C" for code points
					(table|index|view) \\W?(vc|dolt)_\\S+ already exists => versions and events use names that begin with vc_ or dolt_: choose another one
					(table|index|view) \\S+ already exists|duplicate column name => names are equal in any case, also in double quotes: choose another one, or drop the old one first
					generated columns cannot be part of the PRIMARY KEY => declare the key as UNIQUE, and its columns as NOT NULL
					cannot modify \\S+ because it is a view => change its table, or create a trigger with INSTEAD OF
					circular reference => a query of WITH hides a table of its name, and reads itself only behind UNION: give it another name
					RETURNING may not use => write RETURNING * or list the columns
					HAVING clause on a non-aggregate => add GROUP BY, or select an aggregate
					ON CONFLICT clause does not match => list the columns and the condition exactly as the key or unique index has them
					misuse of (aggregate|window) => calculate it in a subquery of FROM, and use that column
					integer overflow => the result has more than 64 bits: cast the argument of sum or abs to numeric
					row value misused => a row can only be compared with a row of the same size: name its columns
					""");

	private EngineErrors() {
	}

	private static Pattern start(String regex) {
		return Pattern.compile("^(?:" + regex.replace("CALL", "no such (function|table):") + ")",
				Pattern.CASE_INSENSITIVE);
	}

	/**
	 * Return a failure with advice, or as it is if there is none.
	 * @param statement the statement of the application
	 */
	public static SQLException explain(SQLException failure, SqlStatement statement) {
		String message = String.valueOf(failure.getMessage());
		Matcher raised = RAISED.matcher(message);
		if (raised.lookingAt() && !(failure instanceof BatchUpdateException)) {
			String text = raised.group(2).replace("''", "'");
			return raised.group(1).equals(SqlState.NOT_NULL_VIOLATION)
					? new SQLIntegrityConstraintViolationException(text, raised.group(1), failure.getErrorCode(),
							failure.getCause())
					: new SQLDataException(text, raised.group(1), failure.getErrorCode(), failure.getCause());
		}
		if (statement.words().indexOf("VACUUM") == 0 && SqlState.DISK_FULL.equals(failure.getSQLState())
				&& !message.contains("a temporary file in the data directory has failed")) {
			return new SQLNonTransientException(
					"VACUUM needs room for a copy of all rows. Delete more rows first, or give the nodes more room. "
							+ "New rows reuse free space without VACUUM. The node says: " + message,
					failure.getSQLState(), failure.getErrorCode(), failure.getCause());
		}
		boolean data = failure instanceof SQLDataException;
		Matcher narrow = NARROW.matcher(message);
		if (data && narrow.lookingAt()) {
			return new SQLDataException(
					narrow.group(1) + ", or widen the column: ALTER TABLE " + Quoting.name(narrow.group(2))
							+ " ALTER COLUMN " + Quoting.name(narrow.group(3))
							+ " TYPE NUMERIC, adding its precision and scale if it has any",
					failure.getSQLState(), failure.getErrorCode(), failure.getCause());
		}
		if (!data && !(failure instanceof SQLSyntaxErrorException) || failure.getErrorCode() == 0
				|| DialectAdvice.isIn(message)) {
			return failure;
		}
		String explained = SYNTAX.matcher(message).lookingAt() ? ofSyntax(message, statement)
				: withAdvice(message, statement);
		if (explained.equals(message)) {
			return failure;
		}
		return data ? new SQLDataException(explained, failure.getSQLState(), failure.getErrorCode(), failure.getCause())
				: new SQLSyntaxErrorException(explained, failure.getSQLState(), failure.getErrorCode(),
						failure.getCause());
	}

	/**
	 * A statement without a tree is sent as it is, so the engine may stop earlier, at
	 * what the driver could have translated.
	 */
	private static String ofSyntax(String message, SqlStatement statement) {

		if (statement.has(SqlStatement.Trait.VERBATIM)) {
			return message;
		}
		try {
			Doubt doubt = StatementParser.read(statement.sql()).doubt();
			return (doubt != null) ? doubt.message() : withAdvice(message, statement);
		}
		catch (SQLException ex) {
			return String.valueOf(ex.getMessage());
		}
	}

	private static String withAdvice(String message, SqlStatement statement) {
		boolean misread = message.startsWith("no such") || message.contains("has no column")
				|| SYNTAX.matcher(message).lookingAt();
		Doubt invisible = misread ? InvisibleCharacters.in(statement.sql()) : null;
		if (invisible != null) {
			return message + ". " + invisible.message();
		}
		String advice = advice(message, statement);
		return (advice != null) ? message + ". " + DialectAdvice.sentence(advice) : message;
	}

	private static @Nullable String advice(String message, SqlStatement statement) {
		Matcher function = FUNCTION.matcher(message);
		String arity = function.lookingAt() ? DialectCalls.arity(function.group(1).toUpperCase(Locale.ROOT)) : null;
		if (arity != null) {
			String remedy = function.group(1).equalsIgnoreCase("date_trunc")
					? "for a zone, write date_trunc('day', time AT TIME ZONE 'Asia/Manila') AT TIME ZONE 'Asia/Manila'"
					: "see docs/functions.md";
			return statement.has(SqlStatement.Trait.VERBATIM)
					? "a verbatim statement lacks this function: remove that comment"
					: "this function is only known with " + arity + " argument(s): " + remedy;
		}
		if (message.startsWith("subqueries prohibited")) {
			return subqueryIn(statement)
					+ " can't be stored there: calculate it in the statement or in a trigger. A trigger that checks other rows must lock them, as with FOR SHARE: see docs/definitions.md";
		}
		return ADVICE.find(message);
	}

	/**
	 * Name the function that the driver has written as a subquery, if there is one.
	 */
	private static String subqueryIn(SqlStatement statement) {
		for (SqlToken token : SqlTokens.all(statement.sql())) {
			if (Signatures.has(token.text().toUpperCase(Locale.ROOT), SqlFunction.Trait.SUBQUERY)) {
				return token.text();
			}
		}
		return "a subquery, initcap, regexp_replace of a class, or a search in JSON or an array";
	}

}
