package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates one constraint of a table, or one of MySQL's indexes among its columns.
 */
final class ForeignConstraint {

	private static final Logger logger = LoggerFactory.getLogger(ForeignConstraint.class);

	private static final Set<String> KINDS = Set.of("PRIMARY", "UNIQUE", "CHECK", "FOREIGN");

	private static final Set<String> INDEX = Set.of("KEY", "INDEX");

	private static final Set<String> SEARCH = Set.of("FULLTEXT", "SPATIAL");

	private static final Set<String> WITHOUT_EFFECT = Set.of("VISIBLE", "INVISIBLE", "ENFORCED", "NOCHECK", "NOINDEX");

	private static final Set<String> WITH_VALUE = Set.of("USING", "COMMENT", "KEY_BLOCK_SIZE", "INCLUDE", "WITH");

	private final TableParts table;

	private final SqlTokens tokens;

	private final Edits edits;

	private ForeignConstraint(String text, TableParts table) {
		this.table = table;
		this.tokens = new SqlTokens(text);
		this.edits = new Edits(text);
	}

	/**
	 * Return whether an item of a table is not a column. KEY and INDEX can be names:
	 * {@code key varchar(9)} is a column, and {@code key name (a)} an index.
	 */
	static boolean isOne(String item) {
		SqlTokens tokens = new SqlTokens(item);
		if (tokens.isAt("CONSTRAINT") || tokens.isAny(KINDS) || tokens.isAt("EXCLUDE", "USING")) {
			return true;
		}
		boolean search = tokens.skipAny(SEARCH);
		if (!tokens.skipAny(INDEX) && !search) {
			return false;
		}
		if (!tokens.is('(') && !tokens.isAt("USING") && !tokens.isAny(Set.of("CHECK", "DEFAULT", "AS"))) {
			tokens.next();
		}
		if (tokens.skip("USING")) {
			return true;
		}
		return tokens.skip('(') && !tokens.isAt("MAX") && (tokens.type() == SqlToken.Type.WORD
				|| tokens.type() == SqlToken.Type.QUOTED_NAME || tokens.is('('));
	}

	/**
	 * Return the columns if an item is a PRIMARY KEY of the table; otherwise none.
	 */
	static List<String> primaryKey(String item) {
		SqlTokens tokens = new SqlTokens(item);
		tokens.skipTo(Set.of("PRIMARY"));
		while (!tokens.isAtEnd() && !tokens.is('(')) {
			tokens.next();
		}
		return tokens.takeNames();
	}

	/**
	 * Translate an item for which {@link #isOne} holds.
	 * @return the constraint; empty if it has become an index
	 */
	static String translate(String text, TableParts table) throws SQLException {
		ForeignConstraint constraint = new ForeignConstraint(text, table);
		// SQLite needs no comma between constraints
		while (!constraint.tokens.isAtEnd()) {
			constraint.take();
		}
		return constraint.edits.text();
	}

	private void take() throws SQLException {
		SqlTokens tokens = this.tokens;
		int start = tokens.start();
		boolean labeled = tokens.skip("CONSTRAINT");
		String name = (labeled && !tokens.isAny(KINDS)) ? tokens.takeQualifiedName() : "";
		if (tokens.isAt("EXCLUDE")) {
			throw Refusals.unsupported("EXCLUDE",
					"check for conflicting rows in a trigger: CREATE TRIGGER … BEFORE INSERT "
							+ "… WHEN EXISTS (…) BEGIN SELECT RAISE(ABORT, 'message'); END");
		}
		if (labeled && name.isEmpty() && !tokens.isAt("UNIQUE") && !tokens.isAt("PRIMARY") && !tokens.isAt("FOREIGN")) {
			this.edits.remove(start, tokens.previousEnd());
		}
		boolean refers = tokens.skip("FOREIGN", "KEY");
		if (refers) {
			takeForeignKey(start, labeled, name);
		}
		else if (tokens.isAt("PRIMARY") || tokens.isAt("UNIQUE") || tokens.isAny(INDEX) || tokens.isAny(SEARCH)) {
			takeKey(start, labeled, name);
		}
		else {
			tokens.skipOne();
		}
		while (!tokens.isAtEnd() && !tokens.isAt("CONSTRAINT") && !tokens.isAny(KINDS)) {
			if (!takeOption(tokens, this.edits, refers)) {
				tokens.skipOne();
			}
		}
	}

	private static String label(String name) {
		return name.isEmpty() ? "" : "CONSTRAINT " + Quoting.name(name) + " ";
	}

	private void takeForeignKey(int start, boolean labeled, String name) {
		String index = this.tokens.takeName();
		if (!index.isEmpty() || labeled && name.isEmpty()) {
			this.edits.replace(start, this.tokens.previousEnd(), label(name.isEmpty() ? index : name) + "FOREIGN KEY");
		}
		takeColumns(this.tokens, this.edits);
		takeReference(this.tokens, this.edits);
	}

	private static void takeColumns(SqlTokens tokens, Edits edits) {
		if (tokens.skip('(')) {
			do {
				ForeignColumn.takeName(tokens, edits);
				while (!tokens.isAtEndOfItem()) {
					tokens.skipOne();
				}
			}
			while (tokens.skip(','));
			tokens.skip(')');
		}
	}

	/**
	 * Take REFERENCES with its table, columns and actions.
	 */
	static void takeReference(SqlTokens tokens, Edits edits) {
		tokens.skip("REFERENCES");
		int start = tokens.start();
		int first = tokens.position();
		String parent = tokens.takeQualifiedName();
		if (tokens.position() > first + 1) {
			edits.replace(start, tokens.previousEnd(), Quoting.name(parent));
		}
		else {
			tokens.returnTo(first);
			ForeignColumn.takeName(tokens, edits);
		}
		takeColumns(tokens, edits);
		while (skipAction(tokens)) {
			if (!tokens.skip("SET", "NULL") && !tokens.skip("SET", "DEFAULT") && !tokens.skip("NO", "ACTION")) {
				tokens.next();
			}
		}
	}

	private static boolean skipAction(SqlTokens tokens) {
		int position = tokens.position();
		boolean found = tokens.skip("MATCH") || tokens.skip("ON", "DELETE")
				|| tokens.skip("ON", "UPDATE") && tokens.isAny(Set.of("SET", "NO", "CASCADE", "RESTRICT"));
		if (!found) {
			tokens.returnTo(position);
		}
		return found;
	}

	private void takeKey(int start, boolean labeled, String label) throws SQLException {
		SqlTokens tokens = this.tokens;
		boolean primary = tokens.skip("PRIMARY", "KEY");
		boolean unique = primary || tokens.skip("UNIQUE");
		int head = tokens.position();
		boolean search = tokens.skipAny(SEARCH);
		tokens.skipAny(INDEX);
		boolean nullsEqual = tokens.skip("NULLS", "NOT", "DISTINCT");
		tokens.skip("NULLS", "DISTINCT");
		String own = tokens.isAt("USING") ? "" : tokens.takeName();
		if (tokens.skip("USING")) {
			tokens.next();
		}
		boolean plainHead = tokens.position() == head && labeled != label.isEmpty();
		String name = label.isEmpty() ? own : label;
		List<String> written = tokens.takeItems();
		List<IndexTerm> terms = written.stream().map(IndexTerm::of).toList();
		if (terms.isEmpty()) {
			return;
		}
		if (!primary && (!unique || nullsEqual || !terms.stream().allMatch(IndexTerm::isWholeColumn))) {
			String index = name.isEmpty() ? terms.get(0).label() : name;
			this.table.after()
				.add("CREATE " + (unique ? "UNIQUE " : search ? "FULLTEXT " : "") + "INDEX "
						+ Quoting.name(unique && labeled ? index : this.table.name() + "." + index) + " ON "
						+ Quoting.name(this.table.name()) + " (" + String.join(", ", written) + ")"
						+ (nullsEqual ? " NULLS NOT DISTINCT" : ""));
			tokens.takeRest();
			this.edits.remove(start, tokens.previousEnd());
			return;
		}
		if (terms.stream().anyMatch(IndexTerm::isPrefix)) {
			throw Refusals.unsupported("A primary key of a prefix", "remove the length behind the column");
		}
		List<String> stored = terms.stream().map((term) -> term.stored(false)).toList();
		if (!plainHead || !stored.equals(written)) {
			this.edits.replace(start, tokens.previousEnd(),
					label(name) + (primary ? "PRIMARY KEY (" : "UNIQUE (") + String.join(", ", stored) + ")");
		}
	}

	/**
	 * Take an option of a constraint, if one follows, and remove it unless SQLite has it.
	 * @param refers whether the constraint is a foreign key
	 */
	static boolean takeOption(SqlTokens tokens, Edits edits, boolean refers) throws SQLException {
		int start = tokens.start();
		if (tokens.isAt("NOT", "ENFORCED")) {
			throw Refusals.unsupported("NOT ENFORCED", "every constraint is enforced: remove the constraint");
		}
		boolean deferrable = tokens.skip("DEFERRABLE") || tokens.skip("NOT", "DEFERRABLE");
		boolean deferred = tokens.skip("INITIALLY", "DEFERRED");
		if (deferred || tokens.skip("INITIALLY", "IMMEDIATE") || deferrable) {
			if (refers) {
				edits.replace(start, tokens.previousEnd(), (deferrable ? "" : "DEFERRABLE ") + tokens.since(start));
				return true;
			}
			if (deferred) {
				logger.warn(
						"Only foreign keys can be deferred: a unique key that is declared {} is checked for each row",
						tokens.since(start));
			}
		}
		else if (tokens.skip("USING", "INDEX", "TABLESPACE") || tokens.skipAny(WITH_VALUE)) {
			tokens.skip('=');
			tokens.skipOne();
		}
		else if (!tokens.skipAny(WITHOUT_EFFECT) && !tokens.skip("NOT", "VALID") && !tokens.skip("NO", "INHERIT")) {
			return false;
		}
		edits.remove(start, tokens.previousEnd());
		return true;
	}

}
