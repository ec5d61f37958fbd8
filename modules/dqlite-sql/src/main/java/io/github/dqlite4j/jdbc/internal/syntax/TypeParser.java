package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.sql.SqlToken;

/**
 * Parses the names of types.
 */
final class TypeParser {

	private static final Set<String> CLAUSES = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "NOT", "NULL",
			"DEFAULT", "COLLATE", "REFERENCES", "AS", "ON", "DEFERRABLE", "AUTOINCREMENT", "USING");

	/**
	 * Words that begin a clause elsewhere, and are names of types for SQLite.
	 */
	private static final Set<String> FOREIGN_CLAUSES = Set.of("COMMENT", "AUTO_INCREMENT", "IDENTITY", "CHARSET", "KEY",
			"VISIBLE", "INVISIBLE", "COMPRESSION", "STORAGE", "SELECTIVITY");

	private static final Pattern BRACKETS = Pattern.compile("(ARRAY\\s*)?\\[\\s*\\d*\\s*]?", Pattern.CASE_INSENSITIVE);

	private final Cursor cursor;

	TypeParser(Cursor cursor) {
		this.cursor = cursor;
	}

	/**
	 * Return whether a word in upper case may begin a clause of a column.
	 */
	static boolean beginsClause(String word) {
		return CLAUSES.contains(word) || FOREIGN_CLAUSES.contains(word);
	}

	/**
	 * Return whether the next word begins a clause of a column, such as NOT NULL.
	 */
	boolean isAtClause() {
		return this.cursor.isAny(CLAUSES) || this.cursor.isAt("GENERATED", "ALWAYS")
				|| this.cursor.isAt("GENERATED", "BY") || this.cursor.isAt("GENERATED", "AS")
				|| this.cursor.readsDialects()
						&& (this.cursor.isAny(FOREIGN_CLAUSES) || this.cursor.isAt("CHARACTER", "SET"));
	}

	/**
	 * Read the type of a column, which has any words up to the first clause.
	 */
	TypeName ofColumn() {
		int start = this.cursor.start();
		List<SqlToken> words = new ArrayList<>();
		List<Place> arguments = List.of();
		boolean array = false;
		boolean irregular = false;
		while (!this.cursor.isAtEnd() && !endsColumnType(words.isEmpty())) {
			boolean brackets = !words.isEmpty()
					&& (BRACKETS.matcher(this.cursor.token().text()).matches() || this.cursor.is(0, "ARRAY"));
			if (!words.isEmpty() && this.cursor.is(0, '(')) {
				arguments = this.cursor.takeItems();
			}
			else if (!words.isEmpty() && this.cursor.skip('.')) {
				words.clear();
				irregular = true;
			}
			else if (brackets || this.cursor.isAtAnyName()) {
				array |= brackets;
				irregular |= !arguments.isEmpty();
				words.add(this.cursor.take());
				if (words.size() == 1) {
					this.cursor.note(Role.OTHER);
					this.cursor.noteFunctionOrType();
				}
				if (brackets && this.cursor.previous().text().endsWith("[")) {
					skipBound();
				}
			}
			else {
				break;
			}
		}
		return new TypeName(this.cursor.since(start), words, arguments, array, irregular);
	}

	/**
	 * Skip the rest of {@code ARRAY[3]}.
	 */
	private void skipBound() {
		if (this.cursor.is(0, SqlToken.Type.NUMBER)) {
			this.cursor.take();
		}
		this.cursor.skip(']');
	}

	/**
	 * SQLite takes a COMMENT for a part of the type, but it says nothing about the
	 * values.
	 */
	private boolean endsColumnType(boolean first) {
		if (!this.cursor.readsDialects()) {
			return isAtClause() || this.cursor.is(0, "COMMENT");
		}
		boolean mayBeType = this.cursor.isAny(FOREIGN_CLAUSES) && !this.cursor.is(0, "AUTO_INCREMENT")
				|| this.cursor.is(0, "CHARACTER");
		return isAtClause() && !(first && mayBeType);
	}

	/**
	 * Read the type behind {@code ::} or before a literal, which an alias may follow.
	 */
	TypeName ofCast() {
		int start = this.cursor.start();
		while (this.cursor.is(1, '.')) {
			this.cursor.name();
			this.cursor.take();
			start = this.cursor.start();
		}
		Cursor.require(!this.cursor.isText(0));
		List<SqlToken> words = new ArrayList<>(List.of(this.cursor.token()));
		this.cursor.name();
		this.cursor.note(Role.OTHER);
		this.cursor.noteFunctionOrType();
		if (!takeWords(words, "VARYING")) {
			takeWords(words, "PRECISION");
		}
		List<Place> arguments = this.cursor.takeItems();
		boolean zoned = takeWords(words, "WITH", "TIME", "ZONE") || takeWords(words, "WITHOUT", "TIME", "ZONE");
		boolean array = this.cursor.is(0, SqlToken.Type.QUOTED_NAME) && this.cursor.token().text().startsWith("[")
				|| this.cursor.is(0, "ARRAY");
		if (array) {
			words.add(this.cursor.take());
		}
		return new TypeName(this.cursor.since(start), words, arguments, array,
				!arguments.isEmpty() && (zoned || array));
	}

	private boolean takeWords(List<SqlToken> taken, String... words) {
		boolean found = this.cursor.isAt(words);
		for (int i = 0; found && i < words.length; i++) {
			taken.add(this.cursor.take());
		}
		return found;
	}

}
