package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.merging.MigrationTrace.Hit;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What undone scripts have done to tables without versions. These stay as they are, so
 * the scripts must be able to run again without changing them.
 */
public final class LastingChanges {

	private static final Logger logger = LoggerFactory.getLogger(LastingChanges.class);

	private static final String WITHOUT_VERSIONS = "SELECT name FROM sqlite_schema WHERE type = 'table'"
			+ " AND name NOT IN (SELECT name FROM vc_live UNION ALL SELECT name FROM vc_virtual)";

	private final Database database;

	private final List<MigrationRecord> undone;

	private final List<Hit> direct = new ArrayList<>();

	/**
	 * The tables that a script has only changed through triggers or foreign keys.
	 */
	private final List<Hit> indirect = new ArrayList<>();

	/**
	 * Find the tables without versions that some scripts have created or written to.
	 * @param undone the scripts, in the order in which they have run
	 */
	public LastingChanges(Database database, List<MigrationRecord> undone) throws SQLException {
		this.database = database;
		this.undone = undone;
		List<String> unversioned = undone.isEmpty() ? List.of() : database.strings(WITHOUT_VERSIONS);
		for (MigrationRecord script : undone) {
			Set<String> targets = targets(script);
			Set<String> changed = MigrationRecord.writtenBy(script.steps());
			for (String table : unversioned) {
				Hit hit = new Hit(script.script(), table, null, false, false);
				if (targets.contains(table)) {
					this.direct.add(hit);
				}
				else if (changed.contains(table)) {
					this.indirect.add(hit);
				}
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
	 * Refuse to undo the scripts if their next run would fail, or change such a table.
	 * That is only known for the present rows, so otherwise there is a warning. Other
	 * branches than the main one only get that: such tables began empty there, and are
	 * never merged.
	 * @param start the commit from which they would run, if its state can be read
	 */
	public void requireRepeatable(String branch, @Nullable Rehearsal rehearsal, @Nullable String start)
			throws SQLException {
		if (this.direct.isEmpty() && this.indirect.isEmpty()) {
			return;
		}
		MigrationRule.refuse(branch.equals(Versions.MAIN) ? changedAgain(rehearsal, start) : List.of(),
				"%s would be undone, but not for %s, which has no versions, so its next run may change that table a second time",
				MigrationRule.NEW_SCRIPT + "; or delete it and use --force, with dolt_revert or dolt_reset('--hard')");
		for (Hit hit : all().toList()) {
			logger.warn(
					"Undoing {} does not undo what it has done to {}, which has no versions. Its next run changes the rows"
							+ " that are there by then. If it converts values, delete the script before the next start",
					hit.script(), hit.table());
		}
	}

	private Stream<Hit> all() {
		return Stream.concat(this.direct.stream(), this.indirect.stream());
	}

	/**
	 * Run the scripts again. Rows that a trigger appends do not count: an audit log
	 * rightly has both runs.
	 */
	private List<Hit> changedAgain(@Nullable Rehearsal rehearsal, @Nullable String start) throws SQLException {
		List<String> statements = MigratingSide.statements(this.undone);
		if (rehearsal == null || start == null || statements.isEmpty()) {
			return this.direct;
		}
		Map<String, Long> firstRows = new HashMap<>();
		for (Hit hit : this.indirect) {
			firstRows.put(hit.table(), Objects.requireNonNull(
					this.database.value(Long.class, "SELECT count(*) FROM " + Database.quote(hit.table()))));
		}
		this.direct.forEach((hit) -> firstRows.remove(hit.table()));
		TableDigests digests = new TableDigests(all().map(Hit::table).collect(Collectors.toSet()), Set.of(), firstRows);
		Map<String, String> now = digests.apply(this.database);
		Map<String, String> then = rehearsal.run(start, null, statements, digests);
		return (then == null) ? this.direct
				: all().filter((hit) -> !Objects.equals(now.get(hit.table()), then.get(hit.table()))).toList();
	}

}
