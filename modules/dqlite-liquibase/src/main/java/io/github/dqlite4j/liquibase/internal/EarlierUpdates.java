package io.github.dqlite4j.liquibase.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.liquibase.DqliteDatabase;
import liquibase.Scope;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.RanChangeSet;
import liquibase.changelog.filter.ChangeSetFilter;
import liquibase.changelog.filter.DbmsChangeSetFilter;
import liquibase.database.Database;
import liquibase.database.DatabaseList;
import liquibase.exception.ChangeLogParseException;
import liquibase.logging.Logger;
import liquibase.resource.ResourceAccessor;
import org.jspecify.annotations.Nullable;

/**
 * What a database has run under the name {@code dqlite}, as it did up to 80178aee without
 * {@code dqlite.dbms=postgresql}. The history does not record the name, so the change log
 * is read once more with it.
 */
final class EarlierUpdates {

	private final Logger log = Scope.getCurrentScope().getLog(EarlierUpdates.class);

	private final DatabaseChangeLog changeLog;

	private final Database database;

	private final Database plain = new DqliteDatabase();

	private final List<RanChangeSet> history;

	EarlierUpdates(DatabaseChangeLog changeLog, Database database, List<RanChangeSet> history) {
		this.changeLog = changeLog;
		this.database = database;
		this.history = history;
	}

	/**
	 * Return whether those updates have left out something that is meant for PostgreSQL,
	 * or have run its substitute. Where the history can't tell, they have, unless it
	 * shows that other parts have run as on PostgreSQL.
	 */
	boolean haveLeftOutParts(DbmsParameters parameters, ResourceAccessor files) {
		Map<String, ChangeSet> then = asDqlite(parameters, files);
		if (then == null) {
			return false;
		}
		Map<String, ChangeSet> now = runnable(this.changeLog, this.database);
		boolean asOnPostgreSql = false;
		boolean unknown = false;
		for (RanChangeSet ran : this.history) {
			ChangeSet earlier = then.get(PostgreSqlReading.key(ran));
			ChangeSet present = now.get(PostgreSqlReading.key(ran));
			boolean fitsEarlier = earlier != null && hasChecksum(earlier, ran, this.plain);
			boolean fitsPresent = present != null && hasChecksum(present, ran, this.database);
			if (earlier != null && (present == null || fitsEarlier && !fitsPresent)) {
				return true;
			}
			asOnPostgreSql |= present != null && (earlier == null || fitsPresent && !fitsEarlier);
			// the checksum was cleared, or the change set has changed
			unknown |= earlier != null && !fitsPresent && parameters.dependOnDbms();
		}
		return !skipped(then.keySet(), now).isEmpty()
				|| !asOnPostgreSql && (unknown || mayHaveMetAPart(then.keySet(), now));
	}

	/**
	 * No update has come beyond a change set that follows the last one of the history,
	 * and that it would have recorded.
	 */
	private boolean mayHaveMetAPart(Set<String> then, Map<String, ChangeSet> now) {
		Set<String> ahead = this.history.stream()
			.map(PostgreSqlReading::key)
			.filter(now::containsKey)
			.collect(Collectors.toCollection(HashSet::new));
		if (ahead.isEmpty()) {
			return false;
		}
		for (ChangeSet changeSet : now.values()) {
			String key = PostgreSqlReading.key(changeSet);
			if (ahead.isEmpty() && then.contains(key) && !PostgreSqlReading.mayStayPending(changeSet)) {
				return false;
			}
			if (!then.contains(key) || PostgreSqlReading.dependsOnName(changeSet)) {
				return true;
			}
			ahead.remove(key);
		}
		return false;
	}

	/**
	 * Return the change sets that run under the name {@code dqlite}, or {@code null} if
	 * none can have run.
	 */
	private @Nullable Map<String, ChangeSet> asDqlite(DbmsParameters parameters, ResourceAccessor files) {
		if (this.history.isEmpty()) {
			return null;
		}
		try {
			return runnable(
					DbmsParser.delegate(this.changeLog.getPhysicalFilePath(), parameters.asDqlite(), files, this.plain),
					this.plain);
		}
		catch (ChangeLogParseException | RuntimeException ex) {
			this.log.fine("The change log can't have run under the name dqlite", ex);
			return null;
		}
	}

	/**
	 * Accept the checksums of those updates.
	 * @return an error for each change set that they have skipped, and that would now run
	 * out of order
	 */
	List<String> reconcile(DbmsParameters parameters) {
		Map<String, ChangeSet> then = asDqlite(parameters, Scope.getCurrentScope().getResourceAccessor());
		if (then == null) {
			return List.of();
		}
		Map<String, ChangeSet> now = runnable(this.changeLog, this.database);
		for (RanChangeSet ran : this.history) {
			ChangeSet earlier = then.get(PostgreSqlReading.key(ran));
			ChangeSet present = this.changeLog.getChangeSet(ran);
			if (earlier == null || present == null || present.isRunOnChange() || present.isAlwaysRun()) {
				continue;
			}
			boolean differs = !hasChecksum(present, ran, this.database) && hasChecksum(earlier, ran, this.plain);
			if (differs) {
				present.addValidCheckSum(ran.getLastCheckSum().toString());
			}
			if (differs || ran.getExecType() == ChangeSet.ExecType.MARK_RAN
					&& PostgreSqlReading.conditions(present.getPreconditions())
						.anyMatch(PostgreSqlReading::isLeftOut)) {
				this.log.warning(
						describe(present) + " was recorded without what it has for postgresql, and does not run again."
								+ " If the database needs that, add a change set");
			}
		}
		DbmsMark mark = DbmsMark.of(this.database, this.changeLog.getPhysicalFilePath());
		return (mark == DbmsMark.PRESENT) ? List.of() : skipped(then.keySet(), now);
	}

	/**
	 * A change set for PostgreSQL was skipped if a later one has run, or if the history
	 * ends with one for {@code !postgresql}, which may be its substitute. It is new if a
	 * later one for PostgreSQL has run.
	 */
	private List<String> skipped(Set<String> then, Map<String, ChangeSet> now) {
		Set<String> ran = this.history.stream().map(PostgreSqlReading::key).collect(Collectors.toSet());
		String last = PostgreSqlReading.key(this.history.get(this.history.size() - 1));
		boolean passed = then.contains(last) && !now.containsKey(last);
		List<ChangeSet> changeSets = new ArrayList<>(now.values());
		Collections.reverse(changeSets);
		List<String> errors = new ArrayList<>();
		for (ChangeSet changeSet : changeSets) {
			String key = PostgreSqlReading.key(changeSet);
			if (ran.contains(key) && !then.contains(key)) {
				break;
			}
			passed |= ran.contains(key);
			if (passed && !then.contains(key) && !PostgreSqlReading.mayStayPending(changeSet)) {
				errors.add(0, describe(changeSet) + " is for postgresql, and this database has gone on without it."
						+ " Write \"postgresql,dqlite\" in its dbms to run it now, or \"postgresql,!dqlite\" to leave it out");
			}
		}
		return errors;
	}

	private static Map<String, ChangeSet> runnable(DatabaseChangeLog changeLog, Database database) {
		ChangeSetFilter dbms = new DbmsChangeSetFilter(database);
		Map<String, ChangeSet> runnable = new LinkedHashMap<>();
		for (ChangeSet changeSet : PostgreSqlReading.selected(changeLog)) {
			if (dbms.accepts(changeSet).isAccepted() && (changeSet.getChanges().isEmpty() || changeSet.getChanges()
				.stream()
				.anyMatch(
						(change) -> DatabaseList.definitionMatches(PostgreSqlReading.dbms(change), database, true)))) {
				runnable.put(PostgreSqlReading.key(changeSet), changeSet);
			}
		}
		return runnable;
	}

	private static boolean hasChecksum(ChangeSet changeSet, RanChangeSet ran, Database database) {
		try {
			return PostgreSqlReading.ranOn(database, changeSet, ran);
		}
		catch (Exception ex) {
			// one of its files is missing in this reading, and Liquibase reports the rest
			return false;
		}
	}

	private static String describe(ChangeSet changeSet) {
		return "The change set " + changeSet.getId() + " by " + changeSet.getAuthor() + " in "
				+ changeSet.getFilePath();
	}

}
