package io.github.dqlite4j.versions.internal.storage;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.internal.Sha256;
import io.github.dqlite4j.jdbc.DqliteResultSet;
import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * Virtual tables have no triggers, and therefore no versions. An index of another table
 * follows that table: it is built again if it has the option {@code content}, and
 * otherwise kept by the user's triggers. Rows of its own can't be merged, so a merge that
 * would leave them behind is refused. The same holds for the rows of tables with
 * {@link ReservedNames}.
 *
 * @param database the database of the branch
 */
public record VirtualTables(Database database) {

	/**
	 * Those with shadow tables, because the others store nothing.
	 */
	private static final String STORING = """
			SELECT name, sql FROM sqlite_schema v WHERE sql LIKE 'CREATE VIRTUAL TABLE%' AND EXISTS (SELECT 1
				FROM sqlite_schema s WHERE s.name IN (v.name || '_data', v.name || '_segdir', v.name || '_node'))""";

	private List<VirtualTable> all() throws SQLException {
		return this.database.query((row) -> VirtualTable.parse(row.getString(1), row.getString(2)), STORING);
	}

	/**
	 * Run a change of the tables, and then rebuild the indexes of those that it has
	 * changed.
	 */
	public <T> T following(Database.Work<T> change) throws SQLException {
		Map<String, String> before = contents();
		T result = change.run();
		for (Map.Entry<String, String> index : contents().entrySet()) {
			if (!index.getValue().equals(before.get(index.getKey()))) {
				rebuild(index.getKey());
			}
		}
		return result;
	}

	/**
	 * Rebuild the indexes of tables whose rows have changed without their triggers.
	 */
	public void rebuildIndexesOf(List<String> tables) throws SQLException {
		for (VirtualTable index : all()) {
			if (tables.stream().anyMatch((table) -> table.equalsIgnoreCase(index.content()))) {
				rebuild(index.name());
			}
		}
	}

	private void rebuild(String index) throws SQLException {
		try {
			this.database
				.run("INSERT INTO " + Database.quote(index) + " (" + Database.quote(index) + ") VALUES ('rebuild')");
		}
		catch (SQLSyntaxErrorException ex) {
			throw new SQLException(
					"Nothing was changed: the search index '" + index + "' would not fit its table: " + ex.getMessage()
							+ ". Drop the index, and create it again afterwards",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, ex);
		}
	}

	/**
	 * Return for each index of an existing table a text that changes with its rows.
	 */
	private Map<String, String> contents() throws SQLException {
		Map<String, String> contents = new HashMap<>();
		for (VirtualTable index : all()) {
			SchemaObject table = (index.content() == null) ? null : this.database.first(SchemaObject::read,
					"SELECT * FROM vc_live WHERE name = ? COLLATE NOCASE", index.content());
			if (table != null) {
				String changes = (table.history() == 0) ? "total_changes()" : """
						(SELECT coalesce(max(vc_gen), 0) FROM vc_h_%1$d) || ' ' || (SELECT count(*) FROM vc_d_%1$d)"""
					.formatted(table.history());
				contents.put(index.name(), table.sql() + this.database.strings("SELECT " + changes));
			}
		}
		return contents;
	}

	/**
	 * Return the triggers that keep virtual tables without the option {@code content}.
	 * Unlike other triggers, they fire when versions change rows.
	 * @throws SQLException if one of them also changes an ordinary table
	 */
	public Set<SchemaObject> keepers(Set<SchemaObject> definitions) throws SQLException {
		Set<SchemaObject> keepers = new LinkedHashSet<>();
		if (definitions.stream().noneMatch((object) -> object.type().equals("trigger"))) {
			return keepers;
		}
		Set<String> virtual = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		all().stream().filter((table) -> table.content() == null).forEach((table) -> virtual.add(table.name()));
		for (SchemaObject trigger : definitions) {
			List<String> written = (trigger.type().equals("trigger") && !virtual.isEmpty())
					? VirtualTable.writtenBy(trigger.sql()) : List.of();
			if (written.stream().anyMatch(virtual::contains)) {
				if (!virtual.containsAll(written)) {
					throw new SQLException("Nothing was changed: the trigger '" + trigger.name() + "' writes to "
							+ written
							+ ", so a virtual table could not follow its table. Give it triggers of its own, and commit",
							SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
				}
				keepers.add(trigger);
			}
		}
		return keepers;
	}

	/**
	 * Remember what the virtual tables of a new branch contain.
	 */
	public void rememberStart() throws SQLException {
		for (Map.Entry<String, String> table : digests().entrySet()) {
			this.database.update("INSERT OR REPLACE INTO vc_virtual_start VALUES (?, ?)", table.getKey(),
					table.getValue());
		}
	}

	private Map<String, String> start() throws SQLException {
		Map<String, String> start = new HashMap<>();
		if (StoredFormat.of(this.database) > 1) {
			this.database.forEach((row) -> start.put(row.getString(1), row.getString(2)),
					"SELECT name, digest FROM vc_virtual_start");
		}
		return start;
	}

	/**
	 * Create the indexes that are new on another branch, before its tables are merged.
	 */
	public void addIndexesOf(VirtualTables theirs) throws SQLException {
		for (VirtualTable index : theirs.all()) {
			if (index.content() != null && !theirs.start().containsKey(index.name())
					&& !start().containsKey(index.name()) && !this.database
						.exists("SELECT 1 FROM sqlite_schema WHERE name = ? COLLATE NOCASE", index.name())) {
				this.database.run(index.sql());
			}
		}
	}

	/**
	 * Return the virtual tables that another branch has changed since its start, and that
	 * differ from those of this one.
	 */
	public Set<String> changedIn(VirtualTables theirs) throws SQLException {
		Map<String, String> start = theirs.start();
		Map<String, String> their = theirs.digests();
		Set<String> changed = new TreeSet<>(their.keySet());
		changed.addAll(start.keySet());
		changed.removeIf((name) -> Objects.equals(start.get(name), their.get(name)));
		if (!changed.isEmpty()) {
			Map<String, String> own = digests();
			changed.removeIf((name) -> Objects.equals(own.get(name), their.get(name)));
			// branches of earlier releases lack the digest, so the change may be ours
			Set<String> reserved = new ReservedNames(this.database).tables().keySet();
			changed.removeIf((name) -> reserved.contains(name) && !start.containsKey(name));
		}
		for (String name : List.copyOf(changed)) {
			if (this.database.exists("SELECT 1 FROM dolt_ignore WHERE ignored AND ? GLOB replace(pattern, '%', '*')",
					name)) {
				changed.remove(name);
			}
		}
		return changed;
	}

	/**
	 * Return a digest of each definition, and of the rows unless they follow a table.
	 */
	private Map<String, String> digests() throws SQLException {
		Map<String, String> digests = new HashMap<>();
		Set<String> kept = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		List<VirtualTable> tables = all();
		if (!tables.isEmpty()) {
			this.database.strings("SELECT sql FROM vc_live WHERE type = 'trigger'")
				.forEach((trigger) -> kept.addAll(VirtualTable.writtenBy(trigger)));
		}
		for (VirtualTable table : tables) {
			boolean ownRows = table.content() == null && !kept.contains(table.name());
			digests.put(table.name(), digest(table.sql(),
					ownRows ? "SELECT rowid, * FROM " + Database.quote(table.name()) + " ORDER BY rowid" : null));
		}
		for (Map.Entry<String, String> table : new ReservedNames(this.database).tables().entrySet()) {
			digests.put(table.getKey(),
					digest(table.getValue(), "SELECT * FROM " + Database.quote(table.getKey()) + " NOT INDEXED"));
		}
		return digests;
	}

	private String digest(String definition, @Nullable String query) throws SQLException {
		MessageDigest digest = Sha256.newDigest();
		digest.update(definition.getBytes(StandardCharsets.UTF_8));
		if (query != null) {
			this.database.forEach((row) -> {
				DqliteResultSet stored = row.unwrap(DqliteResultSet.class);
				for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
					digest.update((Literals.of(stored.getStoredValue(i)) + ",").getBytes(StandardCharsets.UTF_8));
				}
			}, query);
		}
		return HexFormat.of().formatHex(digest.digest());
	}

}
