package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.KnownTypes;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * What a change of type does to the values of a column.
 */
public final class TypeConversion {

	private static final Set<SqlType.Kind> SIZED = Set.of(SqlType.Kind.TEXT, SqlType.Kind.INTEGER,
			SqlType.Kind.DECIMAL);

	private static final Set<CatalogType> PADDED = EnumSet.of(CatalogType.CHAR, CatalogType.NCHAR);

	private TypeConversion() {
	}

	public static boolean isText(String declared) {
		return SqlType.declared(declared).kind() == SqlType.Kind.TEXT;
	}

	/**
	 * Return a type that CREATE TABLE takes without further steps.
	 */
	public static String plainType(ColumnDraft column) {
		TypeName type = TypeName.parse(column.type());
		if (KnownTypes.isUnknown(column.type())) {
			// an earlier release or verbatim SQL has accepted it
			return isText(column.type()) ? "TEXT" : "ANY";
		}
		return type.name().startsWith(EnumColumn.TYPE) ? "TEXT" : type.name().contains("SERIAL") ? "BIGINT"
				: column.form().repeated(JsonColumns.asStored(WideDecimals.notWidened(column.type())));
	}

	/**
	 * Return whether a change of type leaves every stored value as it is. That of an enum
	 * must still be among its labels.
	 * @param from the former type, {@linkplain ColumnDraft#markedType with its mark}
	 * @param to the new one, likewise
	 */
	public static boolean keepsValues(String from, String to) {
		SqlType former = SqlType.declared(from);
		boolean isSame = former.kind() != SqlType.Kind.UNKNOWN && former.equals(SqlType.declared(to))
				&& listed(from) != null && listed(from) == listed(to)
				&& SqlType.affinity(from).equals(SqlType.affinity(to));
		return isSame || isWider(from, to) || EnumColumn.name(from) != null && EnumColumn.name(to) != null;
	}

	/**
	 * Return whether a type only has room for more values than another, as a longer
	 * VARCHAR has. A CHAR has another meaning of blanks.
	 */
	public static boolean isWider(String from, String to) {
		SqlType former = SqlType.declared(from);
		SqlType next = SqlType.declared(to);
		boolean hasMoreRoom = former.size() >= 0 && (next.size() < 0 || next.size() > former.size());
		return SIZED.contains(next.kind()) && (hasMoreRoom || EnumColumn.name(from) != null && next.size() < 0)
				&& former.kind() == next.kind() && former.scale() == next.scale() && former.width() == next.width()
				&& former.form() == next.form() && !former.copied() && !next.copied()
				&& SqlType.affinity(from).equals(SqlType.affinity(to))
				&& !TypeName.parse(to).name().startsWith(EnumColumn.TYPE)
				&& Stream.of(from, to).map(TypeConversion::listed).noneMatch(PADDED::contains);
	}

	private static @Nullable CatalogType listed(String declared) {
		return CatalogType.named(TypeName.parse(declared).name());
	}

	/**
	 * Return the condition for the values that a narrower type has no room for, or
	 * {@code null} if it has no limit.
	 */
	public static @Nullable String overflow(String column, String declared) {
		SqlType type = SqlType.declared(declared);
		String name = Quoting.identifier(column);
		if (!SIZED.contains(type.kind()) || type.size() < 0) {
			return null;
		}
		if (type.kind() == SqlType.Kind.INTEGER) {
			long highest = Long.MAX_VALUE >> (Long.SIZE - type.size());
			return name + " NOT BETWEEN " + (-highest - 1) + " AND " + highest;
		}
		return (type.kind() == SqlType.Kind.TEXT) ? "length(" + name + ") > " + type.size()
				: "abs(CAST(" + name + " AS REAL)) >= 1e" + (type.size() - type.leastScale());
	}

	/**
	 * Return whether an expression is a column, or its cast to a type.
	 */
	public static boolean onlyCasts(Expression expression, String column, String type) {
		Expression operand = expression.bare();
		if (operand instanceof DialectExpression.Typed cast
				&& SqlType.declared(cast.type().place().text()).equals(SqlType.declared(type))) {
			operand = cast.operand().bare();
		}
		else if (operand instanceof Expression.Cast cast
				&& SqlType.declared(cast.type().text()).equals(SqlType.declared(type))) {
			operand = cast.operand().bare();
		}
		return operand instanceof Expression.Name name && name.name().equalsIgnoreCase(column);
	}

	/**
	 * Return the new value of a column without USING. Storing it converts it, except to a
	 * text, which is then written as PostgreSQL does.
	 */
	public static String value(ColumnDraft old, String newType) {
		String name = Quoting.identifier(old.name());
		if (old.form() == StoredForm.NONE && PADDED.contains(listed(old.type())) && isText(newType)
				&& !PADDED.contains(listed(newType))) {
			// the column may also hold bytes
			return "CASE WHEN typeof(%1$s) = 'text' THEN rtrim(%1$s) ELSE %1$s END".formatted(name);
		}
		return (isText(newType) && !isText(old.type())) ? "CAST(" + name + " AS TEXT)" : name;
	}

}
