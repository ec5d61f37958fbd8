package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import org.jspecify.annotations.Nullable;

/**
 * Tells what the name of a collation means. Those of PostgreSQL only sort: equal texts
 * are the same under each. Those of MySQL that end with {@code _ci} ignore the case.
 * <p>
 * {@code "en-x-icu"} is {@code dqlite_unicode}, {@code "C"} is {@code BINARY}, and
 * {@code "sv-x-icu"} is refused.
 */
public final class CollationNames {

	/**
	 * The engine's collation of the alphabetical order.
	 */
	public static final String ALPHABETICAL = "dqlite_unicode";

	/**
	 * The engine's collation of code points.
	 */
	public static final String BINARY = "BINARY";

	private static final Pattern OF_ENGINE = Pattern.compile("(?i)BINARY|NOCASE|RTRIM|dqlite_\\w+");

	private static final Pattern FOREIGN = Pattern.compile("(?i)DEFAULT|C|POSIX|UNICODE|.*[-_.].*");

	private static final Pattern BY_CODE_POINT = Pattern
		.compile("(?i)BINARY|POSIX|UCS_BASIC|PG_C_UTF8|PG_UNICODE_FAST|C(\\..*)?|.*_BIN");

	/**
	 * The languages for which CLDR has no rules of their own, with or without a region.
	 * Canadian French compares accents from the end.
	 */
	private static final Pattern ROOT_LOCALE = Pattern.compile("(?i)(?!fr[-_]CA)"
			+ "(und|ca|de|en|eu|fr|ga|id|it|lb|ms|nl|pt|sw|xh|zu)([-_]([a-z]{2}|\\d{3}))?(\\.[\\w-]+)?(@euro)?(-x-icu)?");

	private static final Set<String> OTHER_ALPHABETICAL = Set.of(ALPHABETICAL, "unicode", "utf8mb4_0900_as_cs",
			"latin1_general_cs");

	private CollationNames() {
	}

	/**
	 * Return whether a collation sorts by code point.
	 */
	public static boolean isByCodePoint(@Nullable String name) {
		return name != null && BY_CODE_POINT.matcher(name).matches();
	}

	/**
	 * Return whether a collation has the alphabetical order.
	 */
	public static boolean isAlphabetical(@Nullable String name) {
		return name != null
				&& (OTHER_ALPHABETICAL.contains(name.toLowerCase(Locale.ROOT)) || ROOT_LOCALE.matcher(name).matches());
	}

	/**
	 * Return whether only the same texts are equal under a collation.
	 * @param name its name, or {@code null} for none
	 */
	public static boolean hasExactEquality(@Nullable String name) {
		return name == null || isByCodePoint(name) || isAlphabetical(name);
	}

	/**
	 * Return whether a name stands for the order of the database.
	 */
	public static boolean isDefault(String name) {
		return name.equalsIgnoreCase("default");
	}

	/**
	 * Return whether it is one of MySQL's collations that ignore the case.
	 */
	public static boolean ignoresCase(String name) {
		return name.toLowerCase(Locale.ROOT).endsWith("_ci");
	}

	/**
	 * Return whether a name is taken by the engine or by MySQL, or is a locale without a
	 * language.
	 */
	public static boolean isReserved(String name) {
		return OF_ENGINE.matcher(name).matches() || ignoresCase(name) || isDefault(name) || isByCodePoint(name);
	}

	/**
	 * Return whether a name has the form of a built-in collation of another database.
	 */
	public static boolean isForeign(String name) {
		return FOREIGN.matcher(name).matches() && !OF_ENGINE.matcher(name).matches();
	}

	/**
	 * Return the engine's collation for a name, or {@code null} if the name is for the
	 * engine to know or to refuse.
	 * @throws SQLException if it is an order that the engine lacks
	 */
	public static @Nullable String ofEngine(String name) throws SQLException {
		if (!isForeign(name)) {
			return null;
		}
		if (isByCodePoint(name)) {
			return BINARY;
		}
		if (isAlphabetical(name)) {
			return ALPHABETICAL;
		}
		throw Unsupported.of("The collation " + name, "Texts can't be sorted by the rules of this language. "
				+ "Remove COLLATE, or write \"und-x-icu\" for the alphabetical order or \"C\" for code points");
	}

}
