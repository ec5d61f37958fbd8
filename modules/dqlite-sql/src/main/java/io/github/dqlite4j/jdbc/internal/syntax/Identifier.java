package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlToken;

/**
 * A name in a definition.
 *
 * @param place the text
 * @param parts the name, behind those of its schema; none if it is missing
 */
public record Identifier(Place place, List<SqlToken> parts) {

	/**
	 * The words that SQLite reserves and PostgreSQL allows as names.
	 */
	private static final Set<String> RESERVED = Set.of("INDEX", "TRANSACTION", "COMMIT", "AUTOINCREMENT", "ADD",
			"ALTER", "DROP", "NOTHING", "ESCAPE", "EXISTS", "BETWEEN", "DELETE", "INSERT", "UPDATE", "SET", "VALUES");

	/**
	 * Read the name at the beginning of a text.
	 */
	public static Identifier parse(String text) {
		return new Cursor(text, false).identifier();
	}

	/**
	 * Return the name without its schema and quotes; empty if it is missing.
	 */
	public String text() {
		return this.parts.isEmpty() ? "" : this.parts.get(this.parts.size() - 1).name();
	}

	/**
	 * Return the name as a result shows it: in lower case, unless it has quotes. The
	 * backticks around a word that only SQLite reserves are the driver's own.
	 */
	public String label() {
		boolean ownQuotes = this.place.text().endsWith("`") && RESERVED.contains(text().toUpperCase(Locale.ROOT));
		return (ownQuotes || this.parts.isEmpty()) ? ColumnLabels.folded(text())
				: ColumnLabels.ofName(text(), this.place);
	}

	/**
	 * Return the schema in lower case; empty if there is none.
	 */
	public String schema() {
		return isQualified() ? this.parts.get(0).name().toLowerCase(Locale.ROOT) : "";
	}

	/**
	 * Return whether it has a schema.
	 */
	public boolean isQualified() {
		return this.parts.size() > 1;
	}

	/**
	 * Return the place of the name without its schema.
	 */
	public Place last() {
		return isQualified() ? this.place.part(this.parts.get(this.parts.size() - 1).start(), this.place.end())
				: this.place;
	}

	/**
	 * Return whether only SQLite needs quotes around it.
	 */
	public boolean isReserved() {
		return RESERVED.contains(last().text().toUpperCase(Locale.ROOT));
	}

}
