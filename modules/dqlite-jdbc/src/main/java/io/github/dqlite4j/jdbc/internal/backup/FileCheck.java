package io.github.dqlite4j.jdbc.internal.backup;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

	/**
	 * Selects a query for the texts of each column that has our collation in an index.
	 */
	private static final String COLLATED_TEXTS = """
			SELECT printf('SELECT "%%w" FROM main."%%w" NOT INDEXED WHERE typeof("%%w") = ''text''', k.name, t.name, k.name)
			FROM pragma_table_list t, pragma_index_list(t.name) i, pragma_index_xinfo(i.name) k
			WHERE i.name = %s AND k.key AND k.coll LIKE 'dqlite%%'""";

	private final Connection sqlite;

	private final String pragma;

	private final Set<String> damage = new LinkedHashSet<>();

	private final Set<String> rows = new LinkedHashSet<>();

	private final Set<String> staleIndexes = new LinkedHashSet<>();

	private final Set<String> partialIndexes = new HashSet<>();

	private final Set<String> expressionIndexes = new HashSet<>();

	/** The first findings about the entries of each index on plain columns. */
	private final Map<String, List<String>> wrongEntries = new LinkedHashMap<>();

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
			judgeEntries();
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
		else if (entry.matches()) {
			addUpToLimit(this.wrongEntries.computeIfAbsent(index, (name) -> new ArrayList<>()), finding);
		}
		else {
			addUpToLimit(this.damage, finding);
		}
	}

	private static void addUpToLimit(Collection<String> findings, String finding) {
		if (findings.size() < MOST_DAMAGE) {
			findings.add(finding);
		}
	}

	/**
	 * Wrong entries are damage, unless our collation may sort the texts of the index in
	 * another way here than in the engine.
	 */
	private void judgeEntries() throws SQLException {
		for (Map.Entry<String, List<String>> index : this.wrongEntries.entrySet()) {
			if (hasTextsThatAreNoUnicode(index.getKey())) {
				this.staleIndexes.add(index.getKey());
			}
			else {
				index.getValue().forEach((finding) -> addUpToLimit(this.damage, finding));
			}
		}
	}

	/**
	 * A collation in Java gets its texts in UTF-16, where SQLite has replaced what is not
	 * a character.
	 */
	private boolean hasTextsThatAreNoUnicode(String index) throws SQLException {
		for (String query : texts(COLLATED_TEXTS.formatted(Quoting.literal(index)))) {
			try (Statement statement = this.sqlite.createStatement(); ResultSet rows = statement.executeQuery(query)) {
				while (rows.next()) {
					byte[] bytes = Objects.requireNonNullElse(rows.getBytes(1), new byte[0]);
					String text = new String(bytes, StandardCharsets.UTF_8);
					if (!Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8)) || text.indexOf(0xFFFE) >= 0
							|| text.indexOf(0xFFFF) >= 0) {
						return true;
					}
				}
			}
		}
		return false;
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
