package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The order of the texts that name no collation. The columns of a database tell it, so it
 * moves with them into backups, branches and earlier commits.
 * <p>
 * {@code name text} is stored as {@code name text COLLATE dqlite_unicode} in a database
 * with the alphabetical order. A column that has asked for that order has the name that
 * it wrote in a comment, and says nothing of the other columns:
 * {@code name text COLLATE /* en-x-icu *}{@code / dqlite_unicode}.
 */
public enum DatabaseOrder {

	/**
	 * A column has the {@link #MARK}.
	 */
	ALPHABETICAL,

	/**
	 * It has columns of texts without a collation, and none has the mark.
	 */
	CODE_POINTS,

	/**
	 * No column tells yet.
	 */
	OPEN;

	/**
	 * The clause of a column that has the alphabetical order by default.
	 */
	public static final String MARK = "COLLATE " + CollationNames.ALPHABETICAL;

	private static final Set<CatalogType> TEXTS = Set.of(CatalogType.CHAR, CatalogType.NCHAR, CatalogType.VARCHAR,
			CatalogType.NVARCHAR, CatalogType.LONGVARCHAR);

	private static final Set<String> WITH_OWN_ORDER = Set.of("CITEXT", "VARCHAR_IGNORECASE", "INET", "CIDR", "MACADDR");

	/**
	 * Columns that tell the tables of Flyway and Liquibase, whose names can be chosen.
	 */
	private static final List<List<String>> MIGRATION_HISTORIES = List.of(List.of("installed_rank", "installed_by"),
			List.of("dateexecuted", "orderexecuted"), List.of("lockgranted", "lockedby"));

	/**
	 * Return the order of a database.
	 * @param tables the definitions of its lasting tables that are not virtual
	 */
	public static DatabaseOrder of(List<String> tables) {
		if (tables.stream()
			.filter((sql) -> sql.contains(MARK))
			.map(TableDefinition::parse)
			.anyMatch(DatabaseOrder::isMarked)) {
			return ALPHABETICAL;
		}
		return tables.stream().map(TableDefinition::parse).anyMatch((table) -> !unmarkedColumns(table).isEmpty())
				? CODE_POINTS : OPEN;
	}

	private static boolean isMarked(TableDefinition table) {
		return isOfApplication(table) && table.constraints(Constraint.Kind.COLLATE)
			.stream()
			.anyMatch((clause) -> clause.main().text().equals(MARK));
	}

	/**
	 * Return the columns of a stored table that lack the mark, although a new database
	 * would give it to them.
	 */
	public static List<TableDefinition.Column> unmarkedColumns(TableDefinition table) {
		return !isOfApplication(table) ? List.of()
				: table.columns()
					.stream()
					.filter((column) -> appliesTo(column.type()) && !column.has(Constraint.Kind.COLLATE)
							&& EnumColumn.labels(column).isEmpty())
					.toList();
	}

	/**
	 * Return the action of ALTER TABLE that gives one of these columns the mark, whatever
	 * the order of its database is.
	 */
	public static String conversion(TableDefinition.Column column) {
		return "ALTER COLUMN " + Quoting.name(column.name()) + " TYPE " + column.type().place().text() + " " + MARK;
	}

	/**
	 * Return the clause of a column that has asked for the alphabetical order.
	 * @param collation the name that it wrote
	 */
	public static String chosen(String collation) {
		return "COLLATE /* " + collation + " */ " + CollationNames.ALPHABETICAL;
	}

	/**
	 * Return whether the values of a type are texts that sort as such.
	 */
	public static boolean appliesTo(TypeName type) {
		CatalogType listed = CatalogType.named(type.name());
		return listed != null && TEXTS.contains(listed) && !type.array() && !WITH_OWN_ORDER.contains(type.name());
	}

	/**
	 * Return whether a table counts. Ours and those of migrations exist before the first
	 * table of an application, and neither get the mark nor tell the order.
	 */
	public static boolean isOfApplication(TableDefinition table) {
		List<String> names = table.columns().stream().map((column) -> column.name().toLowerCase(Locale.ROOT)).toList();
		return !table.isVirtual() && !table.name().matches("(?i)(dqlite|sqlite)_.*")
				&& MIGRATION_HISTORIES.stream().noneMatch(names::containsAll)
				&& !SystemTables.isDefinedBy(table.place().text());
	}

	/**
	 * Return whether texts without a collation are sorted alphabetically.
	 * @param ifOpen whether they are if no column tells
	 */
	public boolean isAlphabetical(boolean ifOpen) {
		return this == ALPHABETICAL || this == OPEN && ifOpen;
	}

}
