package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition.Column;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;

/**
 * How a column of an enum is stored: with the type {@code ENUM_TEXT "mood"}, or
 * {@code ENUM_TEXT} if the enum has no name, and a CHECK that lists the labels.
 */
public final class EnumColumn {

	/**
	 * The first word of the type.
	 */
	public static final String TYPE = "ENUM_TEXT";

	/**
	 * Breaks the letters INT in the name of an enum, which would make SQLite store the
	 * label {@code '01'} as a number.
	 */
	public static final String BREAK = "|";

	private static final Pattern IN_INT = Pattern.compile("(?<=in)(?=t)", Pattern.CASE_INSENSITIVE);

	static final String CHECK = "values of the enum ";

	private EnumColumn() {
	}

	/**
	 * Return the declared type.
	 * @param name the name of the enum, or {@code null} if the column lists the labels
	 */
	public static String type(@Nullable String name) {
		return (name != null) ? TYPE + " " + Quoting.name(IN_INT.matcher(name).replaceAll(BREAK)) : TYPE;
	}

	/**
	 * Return the constraint, which must be the last one of its column.
	 * @param name what an error calls the enum
	 * @param column the name of the column
	 * @param labels the labels in their order
	 */
	public static String check(String name, String column, List<String> labels) {
		return "CONSTRAINT " + Quoting.name(CHECK + name) + " CHECK (" + Quoting.identifier(column) + " IN ("
				+ labels.stream().map(Quoting::literal).collect(Collectors.joining(", ")) + "))";
	}

	/**
	 * Return whether a constraint belongs to the type of its column.
	 */
	public static boolean isCheck(Constraint constraint) {
		String name = constraint.name();
		return constraint.kind() == Constraint.Kind.CHECK && name != null && name.startsWith(CHECK);
	}

	/**
	 * Return the name of the enum in a declared type, or {@code null} if there is none.
	 */
	public static @Nullable String name(String declaredType) {
		List<SqlToken> words = TypeName.parse(declaredType).words();
		return (words.size() > 1 && words.get(0).is(TYPE)) ? words.get(1).name().replace(BREAK, "") : null;
	}

	/**
	 * Return the labels of a column in their order; none if it is not of an enum.
	 */
	public static List<String> labels(Column column) {
		return column.constraints()
			.stream()
			.map(EnumColumn::labels)
			.filter((labels) -> !labels.isEmpty())
			.findFirst()
			.orElse(List.of());
	}

	/**
	 * Return the labels that the check of an enum lists; none for another constraint.
	 */
	public static List<String> labels(Constraint constraint) {
		return (isCheck(constraint) && constraint.expression() instanceof Expression.In list)
				? list.items().stream().map((label) -> Identifier.parse(label.place().text()).text()).toList()
				: List.of();
	}

	/**
	 * Return whether a constraint or generated column of a table has a label as a text.
	 */
	public static boolean isNamedIn(TableDefinition table, String label) {
		return table.items()
			.stream()
			.flatMap((item) -> item.constraints().stream())
			.anyMatch((each) -> !isCheck(each) && each.kind() != Constraint.Kind.DEFAULT
					&& each.place().text().contains(Quoting.literal(label)));
	}

}
