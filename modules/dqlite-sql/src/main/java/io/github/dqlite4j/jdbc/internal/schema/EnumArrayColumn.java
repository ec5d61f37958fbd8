package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition.Column;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * How an array of an enum is stored: as an array of texts, with a CHECK that has the name
 * of the enum and its labels.
 * <p>
 * A CHECK can't take JSON apart, so it counts. In {@code ["ok","bad"]}, replacing
 * {@code "ok"} with {@code ok} removes two of four quotes. An array is valid if the
 * labels account for all of its quotes.
 */
public final class EnumArrayColumn {

	private static final String BRACKETS = "[]";

	private EnumArrayColumn() {
	}

	/**
	 * Return the enum that a type such as {@code public.mood[]} may name, or {@code null}
	 * if it can't be one.
	 */
	public static @Nullable String elementName(String written) {
		TypeName type = TypeName.parse(ArrayType.withoutBrackets(written));
		boolean custom = !type.array() && !type.hasSize() && type.words().size() == 1
				&& ArrayType.ofElements(type.name()) == null;
		return custom ? type.words().get(0).name() : null;
	}

	/**
	 * Refuse the labels with which the CHECK would miscount.
	 */
	public static void requireCountable(String name, List<String> labels) throws SQLException {
		for (String label : labels) {
			if (label.contains("\"") || label.startsWith(",")) {
				throw Unsupported.of("An array of the enum " + name + " with the label " + Quoting.literal(label),
						"Use no double quote or leading comma in a label, or declare the column as text[]");
			}
		}
	}

	/**
	 * Return the constraint, which must be the last one of its column.
	 */
	public static String check(String name, String column, List<String> labels) {
		String array = Quoting.identifier(column);
		StringJoiner quotes = new StringJoiner(" + ");
		for (String label : labels) {
			String json = ArrayText.quoted(label);
			quotes.add(removed(array, json, json.substring(1, json.length() - 1)));
		}
		return "CONSTRAINT " + Quoting.name(EnumColumn.CHECK + name + BRACKETS) + " CHECK (" + quotes + " = "
				+ removed(array, "\"", "") + ")";
	}

	private static String removed(String array, String text, String replacement) {
		return "(length(%1$s) - length(replace(%1$s, %2$s, %3$s)))".formatted(array, Quoting.literal(text),
				Quoting.literal(replacement));
	}

	/**
	 * Return the name of the enum, or {@code null} if a column is no array of one.
	 */
	public static @Nullable String name(Column column) {
		Constraint check = checkOf(column);
		String name = (check != null) ? check.name() : null;
		return (name != null) ? ArrayType.withoutBrackets(name.substring(EnumColumn.CHECK.length())) : null;
	}

	/**
	 * Return the labels in their order; none if a column is no array of an enum.
	 */
	public static List<String> labels(Column column) {
		Constraint check = checkOf(column);
		if (check == null) {
			return List.of();
		}
		String json = SqlTokens.all(check.place().text())
			.stream()
			.filter((token) -> token.text().startsWith("'\"") && !token.text().equals("'\"'"))
			.map((token) -> Identifier.parse(token.text()).text())
			.collect(Collectors.joining(",", "[", "]"));
		try {
			return ArrayText.parse(json).stream().map(String::valueOf).toList();
		}
		catch (SQLException ex) {
			// somebody else has written a CHECK with this name
			return List.of();
		}
	}

	/**
	 * Return the stored constraint, or {@code null} if a column is no array of an enum.
	 */
	public static @Nullable Constraint checkOf(Column column) {
		return !column.declaredType().startsWith(ArrayType.PREFIX) ? null
				: column.constraints().stream().filter(EnumColumn::isCheck).findFirst().orElse(null);
	}

}
