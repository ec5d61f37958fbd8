package io.github.dqlite4j.jdbc.internal.definitions.clauses;

import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;

/**
 * Writes the COLLATE of a column or an index for SQLite.
 * <p>
 * {@code COLLATE utf8mb4_general_ci} becomes {@code COLLATE dqlite_citext} for a column.
 */
public final class Collations {

	public static final String IGNORING_CASE = "COLLATE NOCASE";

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
	 * Return the built-in collation of a locale, such as {@code de-x-icu} or {@code C}.
	 */
	public static String ofLocale(String locale) {
		return CollationNames.isByCodePoint(locale) ? locale : locale + "-x-icu";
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
	 * Return the clause of a new column that ignores the case.
	 * @param ofAllLetters whether every member of the cluster knows more than ASCII
	 */
	public static String ignoringCase(boolean ofAllLetters) {
		return ofAllLetters ? "COLLATE " + CitextColumn.COLLATION : IGNORING_CASE;
	}

	/**
	 * Return the clause for SQLite; empty for the order of the database.
	 * @throws SQLException if it names an order that the engine lacks
	 */
	public static String stored(Constraint.Collation collation) throws SQLException {
		String name = collation.name();
		if (CollationNames.isDefault(name)) {
			return "";
		}
		if (CollationNames.ignoresCase(name)) {
			return IGNORING_CASE;
		}
		String known = CollationNames.ofEngine(name);
		return (known == null) ? collation.place().text()
				: known.equals(CollationNames.ALPHABETICAL) ? DatabaseOrder.chosen(name) : "COLLATE " + known;
	}

}
