package io.github.dqlite4j.jdbc.internal.schema;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The declaration of a {@code JSON} or {@code JSONB} column. SQLite gives those names
 * numeric affinity, and would store the document {@code 19.90} as the double 19.9. So a
 * new column is stored as {@code JSON_TEXT}, which keeps its text.
 * <p>
 * Earlier drivers know that type in any case, while they would take {@code JSONB_TEXT}
 * for a plain text. So only the case tells which name the application has written.
 */
public final class JsonColumns {

	/** The stored type of a {@code json}. */
	public static final String JSON = "Json_Text";

	/** The stored type of a {@code jsonb}. */
	public static final String JSONB = "JSON_Text";

	private static final Pattern WRITTEN = Pattern.compile("(?i)\"?JSON(B)?\"?");

	private JsonColumns() {
	}

	/**
	 * Return the type to store for {@code json} or {@code jsonb}, and any other type as
	 * it is.
	 */
	public static String keepingText(String declared) {
		Matcher name = WRITTEN.matcher(declared);
		return name.matches() ? ((name.group(1) != null) ? JSONB : JSON) : declared;
	}

	/**
	 * Return a type for DDL that repeats a stored column, and must not change its
	 * affinity. No script for PostgreSQL has these quotes.
	 */
	public static String asStored(String declared) {
		return WRITTEN.matcher(declared).matches() ? "`" + declared.replace("\"", "") + "`" : declared;
	}

	/**
	 * Return whether a type of JSON, as it is written or stored, means {@code jsonb}.
	 */
	static boolean isJsonb(String declared) {
		return SqlType.withoutCopied(declared).equals(JSONB) || declared.toUpperCase(Locale.ROOT).contains("JSONB");
	}

	/**
	 * Return whether a column is a {@code jsonb} that holds its documents as they were
	 * written, until a change to its own type gives them their {@link StoredForm}.
	 */
	public static boolean lacksForm(Table.Column column) {
		return column.type().isJsonb() && column.type().form() != StoredForm.JSONB;
	}

	/**
	 * Return the name that a result of {@link #keepingText} stands for, also in a copy,
	 * or {@code null} for any other type.
	 */
	public static @Nullable String writtenName(String stored) {
		return switch (SqlType.withoutCopied(stored)) {
			case JSON -> "json";
			case JSONB -> "jsonb";
			default -> null;
		};
	}

}
