package io.github.dqlite4j.jdbc.internal.definitions;

import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.functions.TextSql;
import io.github.dqlite4j.jdbc.internal.stored.StoredDefault;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Translates default values. SQLite needs parentheses around all but literals, and takes
 * a word that it does not know for a text.
 */
final class Defaults {

	/**
	 * What {@code current_user} is, as there are no users.
	 */
	private static final String USER = "'dqlite'";

	private static final Set<String> NATIVE_CLOCKS = Set.of("CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");

	private static final Set<String> USERS = Set.of("CURRENT_USER", "SESSION_USER", "CURRENT_ROLE", "SYSTEM_USER",
			"USER");

	private static final Set<String> RANDOM_UUIDS = Set.of("GEN_RANDOM_UUID", "UUID_GENERATE_V4", "UUIDV4",
			"RANDOM_UUID", "UUID", "NEWID", "UUID_GENERATE_V1", "UUID_GENERATE_V1MC");

	private static final Set<String> ORDERED_UUIDS = Set.of("UUIDV7", "UUID_GENERATE_V7");

	private static final Set<String> LITERAL_PREFIXES = Set.of("N", "_UTF8", "_UTF8MB3", "_UTF8MB4", "DATE", "TIME",
			"TIMESTAMP", "TIMESTAMPTZ", "JSON", "UUID", "INTERVAL");

	private Defaults() {
	}

	/**
	 * Take the expression behind DEFAULT or ON UPDATE, up to the next clause.
	 */
	static String take(SqlTokens tokens) {
		int start = tokens.start();
		int cases = 0;
		boolean needsOperand = true;
		while (!tokens.isAtEnd() && (needsOperand || cases > 0 || !ColumnType.isAtClause(tokens))) {
			if (Casts.skip(tokens).isEmpty()) {
				cases += tokens.isAt("CASE") ? 1 : (cases > 0 && tokens.isAt("END")) ? -1 : 0;
				needsOperand = tokens.type() == SqlToken.Type.SYMBOL && !tokens.is('(') && !tokens.is(']');
				tokens.skipOne();
			}
		}
		return tokens.since(start);
	}

	/**
	 * Return what follows DEFAULT in the schema.
	 * @param written the expression
	 * @param type the type of its column
	 */
	static String stored(String written, ColumnType type) {
		String bare = Casts.withoutParentheses(written);
		if (NATIVE_CLOCKS.contains(bare.toUpperCase(Locale.ROOT))) {
			return written;
		}
		Clock clock = Clock.of(bare);
		if (clock != null) {
			return StoredDefault.of(clock.original(), clock.portable(type.listed()));
		}
		String simple = simple(bare, true);
		if (simple != null) {
			return simple.equals(bare) ? written : simple;
		}
		return (bare.equals(written) && SqlTokens.all(bare).size() > 1) ? "(" + written + ")" : written;
	}

	/**
	 * Translate a literal, or a function that gives a value by itself.
	 * @return the default, or {@code null} for any other expression
	 */
	private static @Nullable String simple(String expression, boolean mayNest) {
		SqlTokens tokens = new SqlTokens(expression);
		String value;
		if (tokens.is('(')) {
			List<String> items = tokens.takeItems();
			value = (mayNest && items.size() == 1) ? simple(items.get(0), false) : null;
		}
		else {
			value = (tokens.type() == SqlToken.Type.WORD) ? takeNamed(tokens) : takeLiteral(tokens);
		}
		for (ColumnType cast : Casts.skip(tokens)) {
			value = (value != null && keepsValue(cast, value)) ? value : null;
		}
		return tokens.isAtEnd() ? value : null;
	}

	/**
	 * Return whether the column makes of a value what the cast would.
	 */
	private static boolean keepsValue(ColumnType cast, String value) {
		boolean fraction = !value.startsWith("'") && !value.startsWith("(") && value.contains(".");
		return value.equalsIgnoreCase("NULL") || !cast.hasSize() && !(fraction && cast.name().contains("INT"));
	}

	private static @Nullable String takeLiteral(SqlTokens tokens) {
		int start = tokens.start();
		if (!tokens.skip('-')) {
			tokens.skip('+');
		}
		if (tokens.type() != SqlToken.Type.NUMBER && tokens.type() != SqlToken.Type.LITERAL) {
			return null;
		}
		tokens.next();
		return tokens.since(start);
	}

	private static @Nullable String takeNamed(SqlTokens tokens) {
		if (tokens.skip("NEXT", "VALUE", "FOR")) {
			return nextValue(tokens.takeQualifiedName());
		}
		String first = tokens.text();
		String name = tokens.takeQualifiedName().toUpperCase(Locale.ROOT);
		if (tokens.type() == SqlToken.Type.LITERAL) {
			String literal = tokens.text();
			String bits = tokens.takeName();
			return (name.equals("B") && bits.matches("[01]{1,63}")) ? Long.toString(Long.parseLong(bits, 2))
					: LITERAL_PREFIXES.contains(name) ? literal : null;
		}
		boolean called = tokens.is('(');
		List<String> arguments = tokens.takeItems();
		if (name.equals("NEXTVAL")) {
			String sequence = !called ? first : (arguments.size() == 1) ? Casts.text(arguments.get(0)) : null;
			return (sequence != null) ? nextValue(new SqlTokens(sequence).takeQualifiedName()) : null;
		}
		if (name.equals("UUID_TO_BIN") && !arguments.isEmpty()
				&& arguments.get(0).replace(" ", "").equalsIgnoreCase("uuid()")
				|| called && arguments.isEmpty() && RANDOM_UUIDS.contains(name)) {
			return StoredDefault.of("gen_random_uuid()", TextSql.RANDOM_UUID);
		}
		if (called && arguments.isEmpty() && ORDERED_UUIDS.contains(name)) {
			return "(" + TextSql.ORDERED_UUID + ")";
		}
		if (arguments.isEmpty() && USERS.contains(name) && (called || !name.equals("USER"))) {
			return USER;
		}
		return (!called && Set.of("NULL", "TRUE", "FALSE").contains(name)) ? first : null;
	}

	/**
	 * Return the default that takes a value of a sequence.
	 */
	static String nextValue(String sequence) {
		String name = sequence.matches("[A-Za-z_][A-Za-z_0-9]*") ? sequence : Quoting.name(sequence);
		return "(nextval(" + Quoting.literal(name) + "))";
	}

}
