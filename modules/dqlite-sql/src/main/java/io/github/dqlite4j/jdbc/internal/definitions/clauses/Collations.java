package io.github.dqlite4j.jdbc.internal.definitions.clauses;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates the names of collations. Those of PostgreSQL only sort: equal texts are the
 * same under each. Those of MySQL that end with {@code _ci} ignore the case.
 * <p>
 * {@code COLLATE utf8mb4_general_ci} becomes {@code COLLATE NOCASE}.
 */
public final class Collations {

	public static final String IGNORING_CASE = "COLLATE NOCASE";

	private static final Set<String> NATIVE = Set.of("BINARY", "NOCASE", "RTRIM");

	private static final Pattern FOREIGN = Pattern.compile("DEFAULT|C|POSIX|UNICODE|.*[-_.].*");

	private static final Pattern BY_CODE_POINT = Pattern.compile("DEFAULT|POSIX|UCS_BASIC|PG_C_UTF8|C(\\..*)?|.*_BIN");

	private static final Logger logger = LoggerFactory.getLogger(Collations.class);

	private static final Set<String> warned = ConcurrentHashMap.newKeySet();

	private Collations() {
	}

	/**
	 * Return whether a type holds texts, and so can have a collation.
	 */
	public static boolean isText(TypeName type) {
		CatalogType listed = CatalogType.named(type.name());
		return listed != null && listed.isCharacter() && listed != CatalogType.JSON;
	}

	/**
	 * Return whether a name says by itself how texts compare here.
	 */
	public static boolean hasMeaning(String written) {
		String name = written.toUpperCase(Locale.ROOT);
		return NATIVE.contains(name) || name.endsWith("_CI") || BY_CODE_POINT.matcher(name).matches();
	}

	/**
	 * Return whether a name has the form of a built-in collation of another database.
	 */
	public static boolean isForeign(String name) {
		return FOREIGN.matcher(name.toUpperCase(Locale.ROOT)).matches();
	}

	/**
	 * Return the built-in collation of a locale, such as {@code de-x-icu} or {@code C}.
	 */
	public static String ofLocale(String locale) {
		return BY_CODE_POINT.matcher(locale.toUpperCase(Locale.ROOT)).matches() ? locale : locale + "-x-icu";
	}

	/**
	 * Warn once of a collation of a language, whose order is lost.
	 */
	public static void warnOfOrder(String column, Constraint.Collation collation) {
		if (stored(collation).isEmpty() && !BY_CODE_POINT.matcher(collation.name().toUpperCase(Locale.ROOT)).matches()
				&& warned.add(collation.name())) {
			logger.warn(
					"The collation {} of the column {} has no effect: texts are sorted by code point, so Z comes "
							+ "before a. With unicodeOrder=true, all are in one alphabetical order",
					collation.name(), column);
		}
	}

	/**
	 * Warn once of a table of MySQL whose texts would ignore the case there, but not
	 * here.
	 */
	public static void warnOfCase(TableDefinition table) {
		boolean ofMySql = table.options()
			.stream()
			.anyMatch((option) -> option.place().text().matches("(?is)(DEFAULT\\s+)?(ENGINE|CHAR).*"))
				|| table.columns()
					.stream()
					.map(TableDefinition.Column::identity)
					.anyMatch((identity) -> identity != null
							&& identity.place().text().equalsIgnoreCase("AUTO_INCREMENT"));
		if (ofMySql && !table.has(TableDefinition.Option.Kind.COLLATE)
				&& table.columns()
					.stream()
					.anyMatch((column) -> isText(column.type()) && !column.has(Constraint.Kind.COLLATE))
				&& warned.add("case of MySQL")) {
			logger.warn(
					"Unlike in MySQL, texts such as those of {} are case-sensitive, and a backslash in a literal is no escape. {}",
					table.name(), DialectAdvice.MYSQL_SCRIPTS);
		}
	}

	/**
	 * Return the clause for SQLite; empty if the collation changes nothing.
	 */
	public static String stored(Constraint.Collation collation) {
		String name = collation.name().toUpperCase(Locale.ROOT);
		if (NATIVE.contains(name) || !isForeign(name)) {
			return collation.place().text();
		}
		return name.endsWith("_CI") ? IGNORING_CASE : "";
	}

	/**
	 * Like {@link #stored}, for a column of texts. {@code COLLATE "C"} becomes
	 * {@code COLLATE BINARY}. That is SQLite's default, but it exempts the column from
	 * {@code unicodeOrder}.
	 */
	public static String ofColumn(Constraint.Collation collation) {
		return Set.of("C", "POSIX", "ucs_basic").contains(collation.name()) ? "COLLATE BINARY" : stored(collation);
	}

}
