package io.github.dqlite4j.jdbc.internal.schema;

import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * The declaration of a {@code NUMERIC} column that allows more digits than a number of
 * SQLite has. Such a column is <em>wide</em> if it stores texts, and <em>narrow</em> if
 * it stores numbers and refuses what does not fit. On the bundled engine, a new one is
 * wide: {@code numeric(38,2)} is stored as {@code Decimal_Text(38,2)}.
 */
public final class WideDecimals {

	/**
	 * The stored type. Earlier drivers ignore its case, and use the column as a
	 * {@code DECIMAL_TEXT}. The case tells this driver that the application has written
	 * {@code NUMERIC}, so that columns declared as {@code DECIMAL_TEXT} keep their
	 * metadata and their keys.
	 */
	public static final String TYPE = "Decimal_Text";

	/** The name of the CHECK of a {@linkplain SqlType.Width#TRIMMED trimmed} column. */
	private static final String TRIM_CHECK = "no trailing zeros in a decimal key";

	/** Liquibase writes {@code NUMBER} for a {@code numeric}. */
	private static final Set<String> NAMES = Set.of("NUMERIC", "DECIMAL", "DEC", "NUMBER");

	/** A spelling that no script for PostgreSQL has. */
	private static final String NOT_WIDENED = "`NUMBER`";

	private static final int LONG_DIGITS = 18;

	private WideDecimals() {
	}

	/**
	 * Return whether a column that is stored with this type is narrow.
	 */
	public static boolean isNarrow(String declared) {
		SqlType type = SqlType.declared(declared);
		if (type.kind() != SqlType.Kind.DECIMAL || declared.startsWith(NOT_WIDENED)) {
			return false;
		}
		TypeName name = TypeName.parse(declared);
		return NAMES.contains(name.name())
				&& (!name.hasSize() || type.size() > ((type.scale() == 0) ? LONG_DIGITS : Decimals.DOUBLE_DIGITS));
	}

	/**
	 * Return the wide type for a narrow one, and any other type as it is.
	 */
	public static String widened(String declared) {
		return renamed(declared, TYPE);
	}

	/**
	 * Return a type for DDL that repeats a stored column, and must not widen it.
	 */
	public static String notWidened(String declared) {
		return renamed(declared, NOT_WIDENED);
	}

	private static String renamed(String declared, String name) {
		SqlType type = SqlType.declared(declared);
		return !isNarrow(declared) ? declared
				: (type.size() < 0) ? name : name + "(" + type.size() + "," + type.scale() + ")";
	}

	/**
	 * Return the constraint that makes a column trimmed.
	 */
	public static String trimCheck(String column) {
		return "CONSTRAINT " + Quoting.name(TRIM_CHECK) + " CHECK (" + Quoting.identifier(column) + " NOT GLOB '*.*0')";
	}

	/**
	 * Return whether a constraint is the {@link #trimCheck} of a column.
	 */
	public static boolean isTrimCheck(Constraint constraint, String column) {
		Expression condition = constraint.expression();
		return isTrimCheck(constraint) && condition != null && condition.uses(column);
	}

	/**
	 * Return whether a constraint is the {@link #trimCheck} of any column.
	 */
	public static boolean isTrimCheck(Constraint constraint) {
		return TRIM_CHECK.equals(constraint.name());
	}

	/**
	 * Return the type of a column, which is trimmed if its table says so.
	 */
	public static SqlType type(TableDefinition table, TableDefinition.Column column) {
		SqlType type = SqlType.declared(column.declaredType());
		boolean trimmed = type.isWide() && table.constraints(Constraint.Kind.CHECK)
			.stream()
			.anyMatch((check) -> isTrimCheck(check, column.name()));
		return trimmed ? type.withWidth(SqlType.Width.TRIMMED) : type;
	}

	/**
	 * Return whether two types of decimal texts always spell equal values alike.
	 */
	public static boolean areSpelledAlike(SqlType one, SqlType other) {
		return (one.isTrimmed() || other.isTrimmed()) ? lacksTrailingZeros(one) && lacksTrailingZeros(other)
				: one.scale() >= 0 && one.scale() == other.scale();
	}

	/**
	 * Return whether no stored fraction ends with a zero.
	 */
	public static boolean lacksTrailingZeros(SqlType type) {
		return type.isTrimmed() || type.scale() == 0;
	}

}
