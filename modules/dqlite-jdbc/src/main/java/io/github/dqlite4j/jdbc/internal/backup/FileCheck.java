package io.github.dqlite4j.jdbc.internal.backup;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * SQLite's check of a file, with the findings divided into damage and what legal
 * statements can leave behind. The check evaluates constraints and indexed expressions
 * again, and their results may depend on the time, on a PRAGMA or on SQLite's version.
 */
public final class FileCheck {

	private static final int SQL_ERROR = 1;

	private static final int CORRUPT = 11;

	private static final int MOST_DAMAGE = 100;

	private static final Pattern CONSTRAINT = Pattern.compile("(CHECK constraint failed|NULL value) in .+",
			Pattern.DOTALL);

	private static final Pattern ENTRY = Pattern
		.compile("(?:row \\d+ (?:missing|values differ) from|non-unique entry in) index (.+)"
				+ "|index (.+) stores an imprecise floating-point value for row \\d+", Pattern.DOTALL);

	private static final String COUNT = "wrong # of entries in index ";

	private static final Pattern EXTERNAL_CONTENT = Pattern.compile(
			"CREATE VIRTUAL TABLE .*\\bfts[45]\\b.*[(,]\\s*content\\s*=.*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

	private static final Pattern UNKNOWN_TO_SQLITE = Pattern.compile("no such (function|collation)|unknown function");

	private final Connection sqlite;

	private final String pragma;

	private final Set<String> damage = new LinkedHashSet<>();

	private final Set<String> rows = new LinkedHashSet<>();

	private final Set<String> staleIndexes = new LinkedHashSet<>();

	private final Set<String> partialIndexes = new HashSet<>();

	private final Set<String> expressionIndexes = new HashSet<>();

	private FileCheck(Connection sqlite, String pragma) {
		this.sqlite = sqlite;
		this.pragma = "PRAGMA main." + pragma;
	}

	/**
	 * Check everything.
	 * @param sqlite a connection of SQLite's own driver to the file
	 * @return the result
	 * @throws SQLException if the file can't be read, or needs a function or collation
	 * that SQLite does not have
	 */
	public static FileCheck full(Connection sqlite) throws SQLException {
		return new FileCheck(sqlite, "integrity_check").run();
	}

	/**
	 * Check everything but the entries of indexes.
	 * @param sqlite a connection of SQLite's own driver to the file
	 * @return the result
	 * @throws SQLException as for {@link #full(Connection)}
	 */
	public static FileCheck quick(Connection sqlite) throws SQLException {
		return new FileCheck(sqlite, "quick_check").run();
	}

	/**
	 * Return the findings that no statement can have caused.
	 * @return SQLite's words; empty if the file is sound
	 */
	public List<String> damage() {
		return List.copyOf(this.damage);
	}

	/**
	 * Return the findings about rows, which a copy of them has too.
	 * @return the findings; empty if there are none
	 */
	public List<String> rowFindings() {
		return List.copyOf(this.rows);
	}

	/**
	 * Return a sentence for users about each kind of finding that is no damage.
	 * @return the sentences; empty if there are no such findings
	 */
	public List<String> warnings() {
		List<String> warnings = new ArrayList<>();
		if (!this.rows.isEmpty()) {
			warnings.add("Some rows do not fit a constraint, a generated column or a full-text index as SQLite"
					+ " evaluates it now: " + this.rows + ". A restore keeps them as they are.");
		}
		if (!this.staleIndexes.isEmpty()) {
			warnings.add("SQLite now computes other entries for the indexes " + this.staleIndexes
					+ ". REINDEX or a restore computes them again.");
		}
		return warnings;
	}

	private FileCheck run() throws SQLException {
		try {
			this.partialIndexes.addAll(texts(ObjectQueries.PARTIAL_INDEXES));
			this.expressionIndexes.addAll(texts(ObjectQueries.EXPRESSION_INDEXES));
			checkAll();
		}
		catch (SQLException ex) {
			if (ex.getErrorCode() != CORRUPT) {
				throw ex;
			}
			this.damage.add(String.valueOf(ex.getMessage()));
		}
		return this;
	}

	private void checkAll() throws SQLException {
		List<String> tables = new ArrayList<>();
		boolean expectsCorrupt = false;
		for (String table : texts(ObjectQueries.TABLE_NAMES)) {
			if (hasExternalContent(table)) {
				expectsCorrupt |= checkFullTextIndex(table);
			}
			else {
				tables.add(table);
			}
		}
		try {
			// without a number, harmless findings could use up the hundred that it
			// reports
			read(this.pragma + "(" + Integer.MAX_VALUE + ")", this::classify);
		}
		catch (SQLException ex) {
			if (!isOfExpression(ex) && !(expectsCorrupt && ex.getErrorCode() == CORRUPT)) {
				throw ex;
			}
			// the pages come first, so they have been checked
			for (String table : tables) {
				checkTable(table);
			}
		}
	}

	private boolean hasExternalContent(String table) throws SQLException {
		return texts(ObjectQueries.tableDefinition("main", table)).stream()
			.anyMatch(EXTERNAL_CONTENT.asMatchPredicate());
	}

	/**
	 * Check an index that the application itself keeps in line with the content.
	 * @return whether it makes the check fail
	 */
	private boolean checkFullTextIndex(String table) throws SQLException {
		try {
			read(this.pragma + "(" + Quoting.literal(table) + ")", (finding) -> {
				if (!finding.equals("ok")) {
					this.rows.add(finding);
				}
			});
			return false;
		}
		catch (SQLException ex) {
			if (!isOfExpression(ex) && ex.getErrorCode() != CORRUPT) {
				throw ex;
			}
			this.rows.add(table + ": " + ex.getMessage());
			return true;
		}
	}

	private void checkTable(String table) throws SQLException {
		try {
			read(this.pragma + "(" + Quoting.literal(table) + ")", this::classify);
		}
		catch (SQLException ex) {
			if (!isOfExpression(ex)) {
				throw ex;
			}
			this.rows.add(table + ": " + ex.getMessage());
		}
	}

	/**
	 * A generated column that was added later may fail for the rows before it.
	 */
	private static boolean isOfExpression(SQLException ex) {
		return ex.getErrorCode() == SQL_ERROR && !UNKNOWN_TO_SQLITE.matcher(String.valueOf(ex.getMessage())).find();
	}

	private void classify(String finding) {
		if (finding.equals("ok") || this.rows.contains(finding)) {
			return;
		}
		Matcher entry = ENTRY.matcher(finding);
		String index = entry.matches() ? entry.group((entry.group(1) != null) ? 1 : 2) : "";
		if (CONSTRAINT.matcher(finding).matches()) {
			this.rows.add(finding);
		}
		else if (this.partialIndexes.contains(index) || this.expressionIndexes.contains(index)) {
			this.staleIndexes.add(index);
		}
		else if (finding.startsWith(COUNT) && this.partialIndexes.contains(finding.substring(COUNT.length()))) {
			this.staleIndexes.add(finding.substring(COUNT.length()));
		}
		else if (this.damage.size() < MOST_DAMAGE) {
			this.damage.add(finding);
		}
	}

	private List<String> texts(String sql) throws SQLException {
		List<String> texts = new ArrayList<>();
		read(sql, texts::add);
		return texts;
	}

	private void read(String sql, Consumer<String> reader) throws SQLException {
		try (Statement statement = this.sqlite.createStatement(); ResultSet result = statement.executeQuery(sql)) {
			while (result.next()) {
				reader.accept(result.getString(1));
			}
		}
	}

}
