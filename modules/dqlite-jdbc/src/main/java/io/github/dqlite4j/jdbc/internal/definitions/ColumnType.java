package io.github.dqlite4j.jdbc.internal.definitions;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.metadata.CatalogType;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * The type of a column, as another database writes it.
 */
final class ColumnType {

	private static final Set<String> CLAUSES = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "NOT", "NULL",
			"DEFAULT", "COLLATE", "REFERENCES", "GENERATED", "AS", "ON", "DEFERRABLE", "AUTOINCREMENT");

	/**
	 * Words that begin a clause elsewhere, and are names of types for SQLite.
	 */
	private static final Set<String> FOREIGN_CLAUSES = Set.of("COMMENT", "AUTO_INCREMENT", "IDENTITY", "CHARSET", "KEY",
			"VISIBLE", "INVISIBLE", "COMPRESSION", "STORAGE", "SELECTIVITY");

	private static final Set<String> SIGNS = Set.of("UNSIGNED", "SIGNED", "ZEROFILL");

	/**
	 * Types that hold any text. SQLite must see TEXT or BLOB in their names, or it stores
	 * {@code '007'} as 7.
	 */
	private static final Map<String, String> STORED_NAMES = Map.of("OID", "OID_BLOB", "XML", "XML_TEXT");

	private static final Pattern SIZE = Pattern.compile("(\\d++)\\s*+([KMG])?+\\s*+(?:CHAR|CHARACTERS|BYTE|OCTETS)?+",
			Pattern.CASE_INSENSITIVE);

	private final List<String> words = new ArrayList<>();

	private List<String> arguments = List.of();

	private String written = "";

	/**
	 * Whether SQLite can't read it as it is written.
	 */
	private boolean irregular;

	private boolean unsigned;

	private boolean array;

	private ColumnType() {
	}

	/**
	 * Take the type behind the name of a column, or behind {@code ::}.
	 */
	static ColumnType take(SqlTokens tokens) {
		ColumnType type = new ColumnType();
		int start = tokens.start();
		while (type.takePart(tokens)) {
			type.written = tokens.since(start);
		}
		return type;
	}

	/**
	 * Return whether the next word begins a clause of a column, such as NOT NULL.
	 */
	static boolean isAtClause(SqlTokens tokens) {
		return tokens.isAny(CLAUSES) || tokens.isAny(FOREIGN_CLAUSES) || tokens.isAt("CHARACTER", "SET");
	}

	private boolean takePart(SqlTokens tokens) {
		boolean first = this.words.isEmpty();
		if (first ? tokens.isAny(CLAUSES) || tokens.isAt("AUTO_INCREMENT") : isAtClause(tokens)) {
			return false;
		}
		if (!first && tokens.is('(')) {
			this.arguments = tokens.takeItems();
			return true;
		}
		if (!first && tokens.skip('.')) {
			this.words.clear();
			this.irregular = true;
			return true;
		}
		if (!first && (tokens.text().matches("(?i)(ARRAY\\s*)?\\[\\s*\\d*\\s*]?") || tokens.isAt("ARRAY"))) {
			this.array = true;
		}
		else if (tokens.type() != SqlToken.Type.WORD && tokens.type() != SqlToken.Type.QUOTED_NAME) {
			return false;
		}
		this.irregular |= !this.arguments.isEmpty();
		this.unsigned |= !first && (tokens.isAt("UNSIGNED") || tokens.isAt("ZEROFILL"));
		this.words.add(tokens.text());
		tokens.next();
		return true;
	}

	/**
	 * Return the name in upper case, without size, sign and quotes.
	 */
	String name() {
		return this.words.stream()
			.map((word) -> new SqlTokens(word).takeName().toUpperCase(Locale.ROOT))
			.filter((word) -> !SIGNS.contains(word))
			.collect(Collectors.joining(" "));
	}

	@Nullable CatalogType listed() {
		return CatalogType.named(name());
	}

	boolean isText() {
		CatalogType listed = listed();
		return listed != null && listed.isCharacter() && !name().startsWith("JSON");
	}

	boolean ignoresCase() {
		return name().equals("CITEXT") || name().equals("VARCHAR_IGNORECASE");
	}

	boolean isUnsigned() {
		return this.unsigned;
	}

	boolean isIrregular() {
		return this.irregular;
	}

	boolean hasSize() {
		return !this.arguments.isEmpty();
	}

	/**
	 * Return the labels of {@code ENUM('a', 'b')}; none for other types.
	 */
	List<String> labels() {
		return name().equals("ENUM") ? this.arguments.stream().map((label) -> new SqlTokens(label).takeName()).toList()
				: List.of();
	}

	/**
	 * Return the name if only CREATE TYPE can have defined it, or else {@code null}.
	 */
	@Nullable String customName() {
		boolean custom = this.words.size() == 1 && this.arguments.isEmpty() && !name().endsWith("_TEXT")
				&& (listed() == null || this.words.get(0).startsWith("\""));
		return custom ? new SqlTokens(this.words.get(0)).takeName() : null;
	}

	/**
	 * Return the type for SQLite, which allows only numbers in parentheses, and nothing
	 * behind them.
	 * @param column the name of the column, for errors
	 */
	String stored(String column) throws SQLException {
		// without a size, SQLite has always accepted the word ARRAY
		if (this.array && (this.irregular || !name().endsWith(" ARRAY")) || name().equals("SET") && hasSize()) {
			throw Refusals.unsupported("The array " + Refusals.shown(column + " " + this.written),
					"there are no arrays: store a list as JSON in a column of the type JSON, "
							+ "or as the rows of another table");
		}
		List<String> sizes = new ArrayList<>();
		for (String argument : this.arguments) {
			if (!argument.equalsIgnoreCase("MAX")) {
				sizes.add(size(argument));
			}
		}
		if (!this.irregular && sizes.equals(this.arguments)) {
			return STORED_NAMES.getOrDefault(this.written.toUpperCase(Locale.ROOT), this.written);
		}
		boolean keepsSign = this.unsigned && name().contains("INT");
		String name = this.words.stream()
			.filter((word) -> !SIGNS.contains(word.toUpperCase(Locale.ROOT)))
			.collect(Collectors.joining(" "));
		return name + (keepsSign ? " unsigned" : "") + (sizes.isEmpty() ? "" : "(" + String.join(", ", sizes) + ")");
	}

	private static String size(String argument) {
		Matcher size = SIZE.matcher(argument);
		if (!size.matches()) {
			return argument;
		}
		int power = (size.group(2) != null) ? "KMG".indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1 : 0;
		return (power == 0) ? size.group(1) : new BigInteger(size.group(1)).shiftLeft(10 * power).toString();
	}

}
