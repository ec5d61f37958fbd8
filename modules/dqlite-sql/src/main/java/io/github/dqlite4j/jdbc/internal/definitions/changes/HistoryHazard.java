package io.github.dqlite4j.jdbc.internal.definitions.changes;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * A statement that the triggers of a history can't follow, if its table has versions:
 * <ul>
 * <li>DROP and ALTER take rows or values away without firing them. An ALTER that only
 * adds or renames does not.
 * <li>With a new unique key, REPLACE deletes rows that they don't look for.
 * <li>A new trigger fires before them, so its UPDATE makes a new row seem old. A
 * temporary one does so even if they are created again.
 * <li>VACUUM changes the row IDs by which they know rows without a key.
 * </ul>
 * This reads tokens, because a verbatim statement need not have a tree.
 *
 * @param subject what the names stand for
 * @param objects what the statement drops or changes
 */
public record HistoryHazard(Subject subject, List<Name> objects) {

	private static final Set<String> VERBS = Set.of("DROP", "ALTER", "CREATE", "VACUUM");

	private static final Set<String> TABLES = Set.of("TABLE", "VIEW");

	private static final Set<String> KEYS = Set.of("UNIQUE", "PRIMARY");

	private static final Set<String> HARMLESS_ACTIONS = Set.of("ADD", "RENAME");

	/**
	 * Read a statement.
	 * @return {@code null} if it can harm no history
	 */
	public static @Nullable HistoryHazard of(SqlStatement statement) {
		if (statement.kind().countsRows() || statement.words().isEmpty() || !VERBS.contains(statement.words().get(0))) {
			return null;
		}
		SqlTokens tokens = new SqlTokens(statement.sql());
		if (tokens.skip("VACUUM")) {
			return new HistoryHazard(Subject.ROW_IDS, List.of());
		}
		if (tokens.skip("CREATE")) {
			return ofCreate(tokens);
		}
		boolean drops = tokens.isAt("DROP");
		tokens.next();
		Subject subject = tokens.skipAny(TABLES) ? Subject.TABLE
				: tokens.skip("TYPE") ? Subject.TYPE : (drops && tokens.skip("TRIGGER")) ? Subject.TRIGGER : null;
		if (subject == null) {
			return null;
		}
		tokens.skip("IF", "EXISTS");
		List<Name> names = takeNames(tokens);
		// the versions find their own tables by name
		boolean harmless = !drops && names.stream().noneMatch(Name::isReserved) && onlyAddsOrRenames(tokens, subject);
		return harmless ? null : new HistoryHazard(subject, names);
	}

	private static @Nullable HistoryHazard ofCreate(SqlTokens tokens) {
		tokens.skip("OR", "REPLACE");
		boolean temporary = tokens.skipAny(Set.of("TEMP", "TEMPORARY"));
		if (!tokens.skipAny(Set.of("UNIQUE", "TRIGGER"))) {
			return null;
		}
		tokens.skip("IF", "NOT", "EXISTS");
		temporary |= !tokens.isAt("ON") && takeNames(tokens).getFirst().schema().equalsIgnoreCase("temp");
		if (temporary && !tokens.isAt("AFTER", "INSERT")) {
			return null;
		}
		tokens.skipTo(Set.of("ON"));
		tokens.skip("ON");
		return new HistoryHazard(temporary ? Subject.TEMPORARY_TRIGGER : Subject.TABLE, takeNames(tokens));
	}

	private static List<Name> takeNames(SqlTokens tokens) {
		List<Name> names = new ArrayList<>();
		do {
			tokens.skip("ONLY");
			String first = tokens.takeName();
			names.add(tokens.skip('.') ? new Name(first, tokens.takeQualifiedName()) : new Name("", first));
		}
		while (tokens.skip(','));
		return names;
	}

	/**
	 * The new name of a label is a new value in the rows.
	 */
	private static boolean onlyAddsOrRenames(SqlTokens tokens, Subject subject) {
		do {
			if (!tokens.isAny(HARMLESS_ACTIONS) || subject == Subject.TYPE && tokens.isAt("RENAME", "VALUE")) {
				return false;
			}
			while (!tokens.isAtEnd() && !tokens.is(',')) {
				if (tokens.isAny(KEYS)) {
					return false;
				}
				tokens.skipOne();
			}
		}
		while (tokens.skip(','));
		return true;
	}

	/**
	 * Return whether the hook of the versions can keep the history during the statement.
	 */
	public boolean isSafeWithVersions() {
		return this.subject == Subject.TABLE || this.subject == Subject.TYPE;
	}

	/**
	 * Return whether the statement names an object.
	 */
	public boolean names(@Nullable String object) {
		return this.objects.stream().anyMatch((each) -> each.name().equalsIgnoreCase(object));
	}

	/**
	 * Return whether the statement means a table of the main database.
	 * @param hidden whether a temporary table has the same name
	 */
	public boolean namesLasting(String table, boolean hidden) {
		return this.objects.stream()
			.anyMatch((each) -> each.name().equalsIgnoreCase(table)
					&& (each.schema().isEmpty() ? !hidden : !each.schema().equalsIgnoreCase("temp")));
	}

	/**
	 * What a statement is about.
	 */
	public enum Subject {

		/** Tables or views. */
		TABLE,

		/** Enums, whose columns change with them. */
		TYPE,

		/** A trigger that is dropped. */
		TRIGGER,

		/** The table of a temporary trigger that fires after an insert. */
		TEMPORARY_TRIGGER,

		/** The row IDs of all tables. */
		ROW_IDS

	}

	/**
	 * The name of an object.
	 *
	 * @param schema empty if the statement has none
	 * @param name the name without quotes
	 */
	public record Name(String schema, String name) {

		private boolean isReserved() {
			return this.name.matches("(?is)(vc|dolt)_.*");
		}

	}

}
