package io.github.dqlite4j.liquibase.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import liquibase.ChecksumVersion;
import liquibase.Scope;
import liquibase.change.Change;
import liquibase.change.CheckSum;
import liquibase.change.DbmsTargetedChange;
import liquibase.changelog.ChangeLogParameters;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.RanChangeSet;
import liquibase.changelog.filter.ChangeSetFilter;
import liquibase.changelog.filter.ContextChangeSetFilter;
import liquibase.changelog.filter.DbmsChangeSetFilter;
import liquibase.changelog.filter.IgnoreChangeSetFilter;
import liquibase.changelog.filter.LabelChangeSetFilter;
import liquibase.database.Database;
import liquibase.database.DatabaseList;
import liquibase.database.core.PostgresDatabase;
import liquibase.precondition.Precondition;
import liquibase.precondition.PreconditionLogic;
import liquibase.precondition.core.DBMSPrecondition;
import liquibase.precondition.core.NotPrecondition;
import liquibase.precondition.core.PreconditionContainer;
import liquibase.resource.ResourceAccessor;
import liquibase.sql.visitor.SqlVisitor;
import org.jspecify.annotations.Nullable;

/**
 * A change log as PostgreSQL would read it, to find what Liquibase leaves out of a
 * database that keeps the name {@code dqlite}. It is parsed once more, because the
 * parsers drop what is meant for other databases.
 * <p>
 * Nothing of it runs: the history does not record a skipped change set, so a new one may
 * look like one that a database has skipped for years.
 */
final class PostgreSqlReading {

	private static final String DQLITE = DbmsParameters.DQLITE;

	private final Database postgreSql = new PostgresDatabase();

	private final DatabaseChangeLog ours;

	private final PostgreSqlParameters parameters;

	private final List<ChangeSet> changeSets;

	/**
	 * Whether the author has thought of this database, by its name or as in
	 * {@code !postgresql}.
	 */
	private final boolean providesForDqlite;

	private final Map<String, RanChangeSet> history = new HashMap<>();

	PostgreSqlReading(DatabaseChangeLog ours, Database database, List<RanChangeSet> history) throws Exception {
		this.ours = ours;
		ChangeLogParameters given = ours.getChangeLogParameters();
		this.parameters = new PostgreSqlParameters(given);
		String path = ours.getPhysicalFilePath();
		ResourceAccessor files = Scope.getCurrentScope().getResourceAccessor();
		DatabaseChangeLog theirs = DbmsParser.delegate(path, this.parameters, files, database);
		this.providesForDqlite = Stream
			.concat(Stream.of(theirs.getChangeSets(), ours.getChangeSets(), ours.getSkippedChangeSets())
				.flatMap(List::stream)
				.flatMap(PostgreSqlReading::conditions),
					this.parameters.properties().stream().map(PostgreSqlParameters.Property::dbms))
			.anyMatch((dbms) -> namesDqlite(dbms) || isAdded(dbms));
		ChangeSetFilter dbms = new DbmsChangeSetFilter(this.postgreSql);
		this.changeSets = selected(theirs).stream()
			.filter((changeSet) -> dbms.accepts(changeSet).isAccepted())
			.toList();
		history.forEach((ran) -> this.history.put(key(ran), ran));
	}

	/**
	 * Return the change sets of the contexts and labels of this update.
	 */
	static List<ChangeSet> selected(DatabaseChangeLog changeLog) {
		ChangeLogParameters parameters = Objects.requireNonNullElseGet(changeLog.getChangeLogParameters(),
				ChangeLogParameters::new);
		List<ChangeSetFilter> filters = List.of(new IgnoreChangeSetFilter(),
				new ContextChangeSetFilter(parameters.getContexts()), new LabelChangeSetFilter(parameters.getLabels()));
		return changeLog.getChangeSets()
			.stream()
			.filter((changeSet) -> filters.stream().allMatch((filter) -> filter.accepts(changeSet).isAccepted()))
			.toList();
	}

	/**
	 * Accept the checksums of a history that was copied from PostgreSQL. They cover what
	 * is left out here.
	 */
	void acceptChecksums() throws Exception {
		for (ChangeSet changeSet : this.changeSets) {
			RanChangeSet ran = this.history.get(key(changeSet));
			if (ran != null && differs(changeSet) && ranOn(this.postgreSql, changeSet, ran)) {
				this.ours.getChangeSets(ran).forEach((same) -> same.addValidCheckSum(ran.getLastCheckSum().toString()));
			}
		}
	}

	private boolean differs(ChangeSet changeSet) {
		return conditions(changeSet).findAny().isPresent()
				|| this.parameters.properties().stream().anyMatch((property) -> property.dbms() != null);
	}

	static boolean ranOn(Database database, ChangeSet changeSet, RanChangeSet ran) throws Exception {
		CheckSum stored = ran.getLastCheckSum();
		return stored != null && stored.equals(Scope.child(Map.of(Scope.Attr.database.name(), database),
				() -> changeSet.generateCheckSum(ChecksumVersion.enumFromChecksumVersion(stored.getVersion()))));
	}

	/**
	 * Return what PostgreSQL gets and this database does not, and the reverse.
	 */
	List<Omission> omissions() throws Exception {
		int lastRan = -1;
		for (int i = 0; i < this.changeSets.size(); i++) {
			lastRan = this.history.containsKey(key(this.changeSets.get(i))) ? i : lastRan;
		}
		// whether no earlier update can have come this far
		boolean isNew = lastRan < 0;
		List<Omission> omissions = new ArrayList<>();
		for (PostgreSqlParameters.Property property : this.parameters.properties()) {
			if (dependsOnName(property.dbms()) && this.parameters.differs(property)
					&& !isDeclaredForDqlite(property.name())) {
				omissions.add(new Omission(property.file().getFilePath(), "property " + property.name(),
						isAdded(property.dbms()), isNew && !this.providesForDqlite && !hasFallback(property.name())));
			}
		}
		for (int i = 0; i < this.changeSets.size(); i++) {
			ChangeSet changeSet = this.changeSets.get(i);
			RanChangeSet ran = this.history.get(key(changeSet));
			boolean isPending = ran == null && isAlwaysRecorded(changeSet);
			isNew |= isPending && i > lastRan;
			if (conditions(changeSet).anyMatch(PostgreSqlReading::isLeftOut) && (ran == null
					|| ran.getExecType() == ChangeSet.ExecType.MARK_RAN || !ranOn(this.postgreSql, changeSet, ran))) {
				omissions.add(Omission.of(changeSet, false, (isNew || isPending) && !this.providesForDqlite));
			}
		}
		for (ChangeSet changeSet : selected(this.ours)) {
			if (!this.history.containsKey(key(changeSet)) && applies(changeSet.getDbmsSet())
					&& conditions(changeSet).anyMatch(PostgreSqlReading::isAdded)) {
				omissions.add(Omission.of(changeSet, true, false));
			}
		}
		// the parser of YAML declares each property twice
		return omissions.stream().distinct().toList();
	}

	private boolean hasFallback(String name) {
		return this.parameters.properties()
			.stream()
			.anyMatch((property) -> name.equalsIgnoreCase(property.name()) && applies(property.dbms()));
	}

	private boolean isDeclaredForDqlite(String name) {
		return this.parameters.properties()
			.stream()
			.anyMatch((property) -> name.equalsIgnoreCase(property.name()) && namesDqlite(property.dbms()));
	}

	/**
	 * Return whether each successful update leaves the change set in the history.
	 */
	private static boolean isAlwaysRecorded(ChangeSet changeSet) {
		return applies(changeSet.getDbmsSet()) && !mayStayPending(changeSet)
				&& changeSet.getChanges().stream().anyMatch((change) -> applies(dbms(change)));
	}

	static boolean mayStayPending(ChangeSet changeSet) {
		PreconditionContainer preconditions = changeSet.getPreconditions();
		return Boolean.FALSE.equals(changeSet.getFailOnError())
				|| preconditions != null && (preconditions.getOnFail() == PreconditionContainer.FailOption.CONTINUE
						|| preconditions.getOnError() == PreconditionContainer.ErrorOption.CONTINUE);
	}

	/**
	 * Return each list of databases that a change set has.
	 */
	private static Stream<Set<String>> conditions(ChangeSet changeSet) {
		List<@Nullable Set<String>> lists = new ArrayList<>();
		lists.add(changeSet.getDbmsSet());
		changeSet.getChanges().forEach((change) -> lists.add(dbms(change)));
		changeSet.getSqlVisitors().stream().map(SqlVisitor::getApplicableDbms).forEach(lists::add);
		return Stream.concat(lists.stream().filter(Objects::nonNull), conditions(changeSet.getPreconditions()));
	}

	static Stream<Set<String>> conditions(@Nullable Precondition precondition) {
		if (precondition instanceof NotPrecondition not) {
			return not.getNestedPreconditions()
				.stream()
				.flatMap(PostgreSqlReading::conditions)
				.map((dbms) -> dbms.stream()
					.map((name) -> name.startsWith("!") ? name.substring(1) : "!" + name)
					.collect(Collectors.toSet()));
		}
		if (precondition instanceof PreconditionLogic logic) {
			return logic.getNestedPreconditions().stream().flatMap(PostgreSqlReading::conditions);
		}
		return (precondition instanceof DBMSPrecondition dbms)
				? Stream.ofNullable(DatabaseList.toDbmsSet(dbms.getType())) : Stream.empty();
	}

	static @Nullable Set<String> dbms(Change change) {
		return (change instanceof DbmsTargetedChange targeted) ? DatabaseList.toDbmsSet(targeted.getDbms()) : null;
	}

	static boolean applies(@Nullable Collection<String> dbms) {
		return DatabaseList.definitionMatches(dbms, DQLITE, true);
	}

	static boolean namesDqlite(@Nullable Collection<String> dbms) {
		return dbms != null && (dbms.contains(DQLITE) || dbms.contains("!" + DQLITE));
	}

	static boolean dependsOnName(ChangeSet changeSet) {
		return conditions(changeSet).anyMatch(PostgreSqlReading::dependsOnName);
	}

	static boolean dependsOnName(@Nullable Collection<String> dbms) {
		return isLeftOut(dbms) || isAdded(dbms);
	}

	static boolean isLeftOut(@Nullable Collection<String> dbms) {
		return DatabaseList.definitionMatches(dbms, PostgreSqlParameters.POSTGRESQL, true) && !applies(dbms)
				&& !namesDqlite(dbms);
	}

	private static boolean isAdded(@Nullable Collection<String> dbms) {
		return !DatabaseList.definitionMatches(dbms, PostgreSqlParameters.POSTGRESQL, true) && applies(dbms)
				&& !namesDqlite(dbms);
	}

	static String key(ChangeSet changeSet) {
		return key(changeSet.getFilePath(), changeSet.getId(), changeSet.getAuthor());
	}

	static String key(RanChangeSet ran) {
		return key(ran.getChangeLog(), ran.getId(), ran.getAuthor());
	}

	private static String key(String path, String id, String author) {
		return (DatabaseChangeLog.normalizePath(path) + "::" + id + "::" + author).toLowerCase(Locale.ROOT);
	}

	/**
	 * Something that is only meant for PostgreSQL, or for all other databases.
	 *
	 * @param file the file of the change log
	 * @param subject the change set or the property
	 * @param added whether it is PostgreSQL that leaves it out
	 * @param stops whether the update must stop: the change log does not provide for
	 * dqlite, and the database has not lived without it yet
	 */
	record Omission(String file, String subject, boolean added, boolean stops) {

		private static final String FOR_ALL = ". For the whole change log, set spring.liquibase.parameters."
				+ DbmsParameters.SETTING + "=postgresql";

		static Omission of(ChangeSet changeSet, boolean added, boolean stops) {
			return new Omission(changeSet.getFilePath(),
					"change set " + changeSet.getId() + " by " + changeSet.getAuthor(), added, stops);
		}

		private String advice() {
			if (this.added) {
				return "has a dbms that excludes postgresql, but not dqlite. Write \"!postgresql,!dqlite\""
						+ " to do as on PostgreSQL, or \"dqlite\" to apply it" + FOR_ALL;
			}
			return "has a dbms that names postgresql, but not dqlite. Write \"postgresql,dqlite\""
					+ " to do as on PostgreSQL, or \"postgresql,!dqlite\" to leave it out" + FOR_ALL;
		}

		String message() {
			return "The " + this.subject + " in " + this.file + " " + advice();
		}

	}

}
