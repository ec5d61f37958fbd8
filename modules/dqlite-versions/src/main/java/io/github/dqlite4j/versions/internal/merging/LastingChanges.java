package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.merging.MigrationTrace.Hit;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import org.jspecify.annotations.Nullable;

/**
 * What undone scripts have done to tables without versions. These stay as they are, so
 * the scripts must be able to run again without changing them.
 */
public final class LastingChanges {

	private static final String WITHOUT_VERSIONS = "SELECT name FROM sqlite_schema WHERE type = 'table'"
			+ " AND name NOT IN (SELECT name FROM vc_live UNION ALL SELECT name FROM vc_virtual)";

	private final Database database;

	private final List<MigrationRecord> undone;

	private final List<Hit> hits = new ArrayList<>();

	/**
	 * The tables that the next run would convert again, whichever rows they have then.
	 */
	private final List<Hit> converted = new ArrayList<>();

	/**
	 * Find the tables without versions that some scripts have created or written to.
	 * @param undone the scripts, in the order in which they have run
	 */
	public LastingChanges(Database database, List<MigrationRecord> undone) throws SQLException {
		this.database = database;
		this.undone = undone;
		List<String> unversioned = undone.isEmpty() ? List.of() : database.strings(WITHOUT_VERSIONS);
		Map<String, List<Hit>> writers = new TreeMap<>();
		for (MigrationRecord script : undone) {
			Set<String> targets = targets(script);
			Set<String> written = MigrationRecord.writtenBy(script.steps());
			for (String table : unversioned) {
				Hit hit = new Hit(script.script(), table, null, false, false);
				if (targets.contains(table)) {
					this.hits.add(hit);
				}
				if (targets.contains(table) || written.contains(table)) {
					writers.computeIfAbsent(table, (name) -> new ArrayList<>()).add(hit);
				}
			}
		}
		for (Map.Entry<String, List<Hit>> table : writers.entrySet()) {
			if (new InPlaceConversion(database, table.getKey(), undone).exists()) {
				this.converted.addAll(table.getValue());
			}
		}
	}

	/**
	 * Return the tables that a script writes to, and all names in its definitions.
	 */
	private static Set<String> targets(MigrationRecord script) {
		Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (MigrationRecord.Step step : script.steps()) {
			if (step.change() != null || step.access() != null && step.access().kind() != DataAccess.Kind.QUERY) {
				names.add(step.table());
			}
		}
		for (String statement : script.statements()) {
			List<SqlToken> tokens = SqlTokens.all(statement);
			if (tokens.get(0).is("CREATE") || tokens.get(0).is("ALTER")) {
				tokens.stream()
					.takeWhile((token) -> !token.is('(') && !token.is("AS") && !token.is("ADD"))
					.forEach((token) -> names.add(token.name()));
			}
		}
		return names;
	}

	/**
	 * Refuse to undo the scripts if their next run may fail, or change such a table.
	 * @param start the commit from which they would run, if its state can be read
	 */
	public void requireRepeatable(@Nullable Rehearsal rehearsal, @Nullable String start) throws SQLException {
		refuse(this.converted);
		if (this.hits.isEmpty()) {
			return;
		}
		List<String> statements = MigratingSide.statements(this.undone);
		TableDigests digests = new TableDigests(this.hits.stream().map(Hit::table).collect(Collectors.toSet()),
				Set.of());
		if (rehearsal == null || start == null || statements.isEmpty()
				|| !digests.apply(this.database).equals(rehearsal.run(start, null, statements, digests))) {
			refuse(this.hits);
		}
	}

	private static void refuse(List<Hit> hits) throws SQLException {
		MigrationRule.refuse(hits,
				"%s would be undone, but not for %s, which has no versions, so its next run may change that table a second time",
				MigrationRule.NEW_SCRIPT
						+ "; or delete it and use --force, which for a reset is Versions.resetForced in Java");
	}

}
