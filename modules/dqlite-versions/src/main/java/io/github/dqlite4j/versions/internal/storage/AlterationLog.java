package io.github.dqlite4j.versions.internal.storage;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChanges;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import org.jspecify.annotations.Nullable;

/**
 * How each commit has changed columns since its first parent. The definitions do not tell
 * how values were converted, and a merge has to repeat that. An entry without a hash is
 * not committed yet. The table is created with its first entry.
 *
 * @param database the database of the branch
 */
public record AlterationLog(Database database) {

	private static final String CREATE = """
			CREATE TABLE IF NOT EXISTS vc_alteration (seq INTEGER PRIMARY KEY, hash TEXT, gen INTEGER,
			tbl_name TEXT NOT NULL COLLATE NOCASE, kind TEXT NOT NULL, name TEXT NOT NULL, former TEXT NOT NULL,
			present TEXT NOT NULL, value TEXT, inputs TEXT NOT NULL, undone INTEGER NOT NULL)""";

	private static final String DEFINITION = "SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE";

	private static final String HAS_COPY = " WHERE hash IS NULL AND kind = 'DROP_TABLE' AND instr(lower(inputs), lower(?))";

	/**
	 * The table with which an entry is committed or discarded.
	 */
	private static final String OWNER = "iif(tbl_name = 'vc_migration', present, tbl_name) COLLATE NOCASE";

	private static final int RECENT_COMMITS = 64;

	private boolean exists() throws SQLException {
		return new OwnTables(this.database).has("vc_alteration");
	}

	/**
	 * Run a statement, and note what it does to the columns of committed tables.
	 * @param tables the tables that it may change
	 * @param listener is told the changes of all tables, also of new ones
	 */
	public void observe(Execution execution, Collection<String> tables, BiConsumer<String, ColumnChange> listener)
			throws SQLException {
		Map<String, String> before = new LinkedHashMap<>();
		for (String table : tables) {
			this.database.forEach((row) -> before.put(table, row.getString(1)), DEFINITION, table);
		}
		if (execution.statement().words().get(0).equals("DROP")) {
			for (Map.Entry<String, String> table : before.entrySet()) {
				beforeDrop(table.getKey(), table.getValue());
			}
			execution.proceed();
			tables.forEach((table) -> listener.accept(table,
					new ColumnChange(ColumnChange.Kind.DROP_TABLE, table, before.getOrDefault(table, ""), "", "", "")));
			return;
		}
		execution.proceed();
		Statement tree = StatementParser.read(execution.statement().sql()).tree();
		List<Alteration> entries = new ArrayList<>();
		for (Map.Entry<String, String> table : before.entrySet()) {
			String name = table.getKey();
			String newName = newName(tree, name);
			String committed = committedName(name);
			String after = this.database.value(String.class, DEFINITION, newName);
			List<ColumnChange> changes = new ArrayList<>(
					(after != null) ? ColumnChanges.of(tree, table.getValue(), after) : List.of());
			if (after != null && !newName.equalsIgnoreCase(name)) {
				changes.add(new ColumnChange(ColumnChange.Kind.RENAME_TABLE, name, name, newName, "", ""));
			}
			changes.stream()
				.filter((change) -> !change.keepsValues())
				.forEach((change) -> listener.accept(name, change));
			if (committed == null) {
				settle(name, newName);
			}
			else {
				changes.forEach((change) -> entries.add(new Alteration(committed, change, false)));
			}
		}
		if (tree instanceof Definition.RenameLabel rename) {
			entries.add(new Alteration(Alteration.TYPES, new ColumnChange(ColumnChange.Kind.RELABEL, rename.type(),
					rename.label(), rename.newLabel(), "", ""), false));
		}
		add(entries);
	}

	private void beforeDrop(String table, String definition) throws SQLException {
		String committed = committedName(table);
		String original = (committed != null) ? committed : originalOf(table);
		if (original == null) {
			return;
		}
		List<String> copies = new TableCopies(this.database).of(table, original);
		boolean replaced = copies.stream().anyMatch(original::equalsIgnoreCase);
		if (committed == null) {
			settle(table, replaced ? original : null);
			return;
		}
		if (!committed.equalsIgnoreCase(table)) {
			this.database.update(
					"DELETE FROM vc_alteration WHERE hash IS NULL AND kind = 'RENAME_TABLE' AND present = ? COLLATE NOCASE",
					table);
		}
		if (replaced) {
			addCopy(committed, definition);
		}
		else {
			add(List.of(new Alteration(committed, new ColumnChange(ColumnChange.Kind.DROP_TABLE, committed, definition,
					"", "", Database.quote(copies)), false)));
		}
	}

	/**
	 * Note the new types of an exact copy that has taken the place of a table.
	 */
	private void addCopy(String table, String former) throws SQLException {
		String present = Objects.requireNonNull(this.database.value(String.class, DEFINITION, table));
		add(ColumnChanges.copying(former, present)
			.stream()
			.map((change) -> new Alteration(table, change, false))
			.toList());
	}

	/**
	 * Return the dropped table of which a table is an exact copy, or {@code null}.
	 */
	private @Nullable String originalOf(String copy) throws SQLException {
		return exists() ? this.database.value(String.class, "SELECT tbl_name FROM vc_alteration" + HAS_COPY,
				Database.quote(copy)) : null;
	}

	/**
	 * Forget that a table was dropped if its exact copy has taken its place. After any
	 * other change, a copy no longer counts as exact.
	 * @param successor the table that has the rows of the copy now, or {@code null}
	 */
	private void settle(String copy, @Nullable String successor) throws SQLException {
		if (originalOf(copy) != null) {
			String quoted = Database.quote(copy);
			String replaced = " FROM vc_alteration" + HAS_COPY + " AND tbl_name = ?";
			for (Alteration drop : this.database.query(AlterationLog::read, "SELECT *" + replaced, quoted, successor)) {
				addCopy(drop.table(), drop.original().from());
			}
			this.database.update("DELETE" + replaced, quoted, successor);
			this.database.update("UPDATE vc_alteration SET inputs = ''" + HAS_COPY, quoted);
		}
	}

	private static String newName(Statement tree, String table) {
		String name = table;
		if (tree instanceof Definition.AlterTable alter) {
			for (TableAction action : alter.actions()) {
				name = (action instanceof TableAction.RenameTable rename) ? rename.newName() : name;
			}
		}
		return name;
	}

	/**
	 * Return the name of a table in the last commit, or {@code null} if it is new.
	 */
	private @Nullable String committedName(String table) throws SQLException {
		String former = exists() ? this.database.value(String.class,
				"SELECT tbl_name FROM vc_alteration WHERE hash IS NULL AND kind = 'RENAME_TABLE' "
						+ "AND present = ? COLLATE NOCASE ORDER BY seq DESC",
				table) : null;
		return (former != null) ? former : this.database.value(String.class,
				"SELECT name FROM vc_schema WHERE gone IS NULL AND name = ? COLLATE NOCASE", table);
	}

	/**
	 * Add entries for the next commit of their tables.
	 */
	public void add(List<Alteration> entries) throws SQLException {
		add(null, entries);
	}

	private void add(@Nullable String hash, List<Alteration> entries) throws SQLException {
		if (!entries.isEmpty()) {
			new OwnTables(this.database).create("vc_alteration", CREATE);
		}
		for (Alteration entry : entries) {
			ColumnChange change = entry.original();
			this.database.update(
					"INSERT INTO vc_alteration VALUES (NULL, ?, (SELECT max(gen) FROM vc_point), ?, ?, ?, ?, ?, ?, ?, ?)",
					hash, entry.table(), change.kind().name(), change.column(), change.from(), change.to(),
					change.value(), change.inputs(), entry.undone());
		}
	}

	/**
	 * Let the uncommitted entries of some tables belong to a commit.
	 */
	void commit(String hash, Predicate<String> tables) throws SQLException {
		for (String table : uncommitted(tables)) {
			this.database.update("UPDATE vc_alteration SET hash = ? WHERE hash IS NULL AND " + OWNER + " = ?", hash,
					table);
		}
	}

	/**
	 * Forget the uncommitted entries of some tables.
	 */
	void discard(Predicate<String> tables) throws SQLException {
		for (String table : uncommitted(tables)) {
			this.database.update("DELETE FROM vc_alteration WHERE hash IS NULL AND " + OWNER + " = ?", table);
		}
	}

	/**
	 * Return the last migration since the last commit, or {@code null}.
	 */
	public @Nullable MigrationRecord lastUncommittedMigration() throws SQLException {
		return uncommittedMigrations(" DESC LIMIT 1").stream().findFirst().orElse(null);
	}

	/**
	 * Return the migrations since the last commit.
	 */
	public List<MigrationRecord> uncommittedMigrations() throws SQLException {
		return uncommittedMigrations("");
	}

	private List<MigrationRecord> uncommittedMigrations(String order) throws SQLException {
		return MigrationRecord.among(exists() ? this.database.query(AlterationLog::read,
				"SELECT * FROM vc_alteration WHERE hash IS NULL AND tbl_name = ? ORDER BY seq" + order,
				MigrationRecord.TABLE) : List.of());
	}

	/**
	 * Replace the record of the last migration since the last commit.
	 */
	public void replaceLastMigration(MigrationRecord record) throws SQLException {
		this.database.update("""
				UPDATE vc_alteration SET inputs = ?
				WHERE seq = (SELECT max(seq) FROM vc_alteration WHERE hash IS NULL AND tbl_name = ? AND NOT undone)""",
				record.content(), MigrationRecord.TABLE);
	}

	private List<String> uncommitted(Predicate<String> tables) throws SQLException {
		return exists() ? this.database.strings("SELECT DISTINCT " + OWNER + " FROM vc_alteration WHERE hash IS NULL")
			.stream()
			.filter(tables)
			.toList() : List.of();
	}

	/**
	 * Forget entries whose changes a client without this log has committed or discarded.
	 * Their table has a newer definition, or its committed one, or is attached although
	 * its values were changed.
	 */
	public void discardOutdated() throws SQLException {
		if (!uncommitted((table) -> true).isEmpty()) {
			List<String> harmless = new ArrayList<>();
			this.database.forEach((row) -> {
				if (read(row).original().keepsValues()) {
					harmless.add(row.getString("seq"));
				}
			}, "SELECT * FROM vc_alteration WHERE hash IS NULL AND kind = 'CONVERT'");
			this.database
				.run("""
						DELETE FROM vc_alteration WHERE hash IS NULL AND tbl_name IN (SELECT tbl_name FROM vc_alteration a WHERE hash IS NULL AND (
						a.tbl_name IN (SELECT name FROM vc_schema WHERE born > a.gen)
						OR iif(a.tbl_name IN ('dqlite_definition', 'vc_migration'), %s NOT IN (SELECT table_name FROM dolt_status),
							a.tbl_name NOT IN (SELECT name FROM vc_redefined)
							OR kind NOT IN ('ADD', 'RENAME', 'RENAME_TABLE') AND seq NOT IN (%s)
							AND a.tbl_name IN (SELECT name FROM vc_live WHERE history <> 0))))"""
					.formatted(OWNER, String.join(", ", harmless)));
		}
	}

	/**
	 * Take over the entries of some commits of another branch.
	 */
	void addAll(AlterationLog other, Set<String> hashes) throws SQLException {
		Map<String, List<Alteration>> entries = other.committed();
		entries.keySet().retainAll(hashes);
		if (!entries.isEmpty()) {
			entries.keySet().removeAll(committed().keySet());
		}
		for (Map.Entry<String, List<Alteration>> commit : entries.entrySet()) {
			add(commit.getKey(), commit.getValue());
		}
	}

	private Map<String, List<Alteration>> committed() throws SQLException {
		Map<String, List<Alteration>> entries = new LinkedHashMap<>();
		if (exists()) {
			this.database.forEach(
					(row) -> entries.computeIfAbsent(row.getString("hash"), (hash) -> new ArrayList<>()).add(read(row)),
					"SELECT * FROM vc_alteration WHERE hash IS NOT NULL ORDER BY seq");
		}
		return entries;
	}

	private static Alteration read(ResultSet row) throws SQLException {
		// a migration has no value of its own, and gets its commit in that place
		String value = row.getString(row.getString("tbl_name").equals(MigrationRecord.TABLE) ? "hash" : "value");
		return new Alteration(row.getString("tbl_name"),
				new ColumnChange(ColumnChange.Kind.valueOf(row.getString("kind")), row.getString("name"),
						row.getString("former"), row.getString("present"), value, row.getString("inputs")),
				row.getBoolean("undone"));
	}

	/**
	 * Return the entries on the way from a commit of this branch to one of another: back
	 * by first parents until their lines meet, and then forward. What is done and undone
	 * on the way is left out.
	 */
	public List<Alteration> between(String from, AlterationLog other, String to) throws SQLException {
		Map<String, List<Alteration>> entries = committed();
		if (!other.equals(this)) {
			entries.putAll(other.committed());
		}
		if (entries.isEmpty()) {
			return List.of();
		}
		for (long limit = RECENT_COMMITS;; limit *= 8) {
			Set<String> back = line(from, limit);
			Set<String> forth = other.line(to, limit);
			if (!Collections.disjoint(back, forth) || Math.max(back.size(), forth.size()) < limit) {
				List<Alteration> way = new ArrayList<>();
				since(back, forth, entries).forEach((entry) -> way.add(0, entry.inverse()));
				way.addAll(since(forth, back, entries));
				return net(way);
			}
		}
	}

	private static List<Alteration> since(Set<String> line, Set<String> other, Map<String, List<Alteration>> entries) {
		List<Alteration> found = new ArrayList<>();
		line.stream()
			.takeWhile((hash) -> !other.contains(hash))
			.forEach((hash) -> found.addAll(0, entries.getOrDefault(hash, List.of())));
		return found;
	}

	private static List<Alteration> net(List<Alteration> way) {
		List<Alteration> rest = new ArrayList<>();
		for (Alteration entry : way) {
			if (!entry.inverse().removeFrom(rest)) {
				rest.add(entry);
			}
		}
		return rest;
	}

	/**
	 * Return a commit and its first parents, newest first.
	 */
	private Set<String> line(String hash, long limit) throws SQLException {
		return new LinkedHashSet<>(this.database.strings("""
				WITH RECURSIVE a (hash) AS (SELECT ? UNION ALL SELECT parent FROM a JOIN vc_commit USING (hash)
				WHERE parent IS NOT NULL LIMIT ?) SELECT hash FROM a""", hash, limit));
	}

}
