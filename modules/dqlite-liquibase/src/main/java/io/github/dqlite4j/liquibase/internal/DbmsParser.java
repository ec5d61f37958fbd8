package io.github.dqlite4j.liquibase.internal;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.github.dqlite4j.liquibase.DqliteDatabase;
import liquibase.Scope;
import liquibase.change.DbmsTargetedChange;
import liquibase.changelog.ChangeLogHistoryService;
import liquibase.changelog.ChangeLogHistoryServiceFactory;
import liquibase.changelog.ChangeLogParameters;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.RanChangeSet;
import liquibase.database.Database;
import liquibase.database.DatabaseList;
import liquibase.exception.ChangeLogParseException;
import liquibase.exception.DatabaseException;
import liquibase.parser.ChangeLogParser;
import liquibase.parser.ChangeLogParserFactory;
import liquibase.precondition.Precondition;
import liquibase.precondition.PreconditionLogic;
import liquibase.precondition.core.DBMSPrecondition;
import liquibase.resource.ResourceAccessor;
import org.jspecify.annotations.Nullable;

/**
 * Reads a change log as on PostgreSQL, and leaves the parsing to Liquibase. The database
 * then has PostgreSQL's short name, so that Liquibase selects the same changes and
 * computes the same checksums as there. Only a parser runs before anything is selected.
 * <p>
 * A database that {@linkplain EarlierUpdates#haveLeftOutParts has gone without} what is
 * meant for PostgreSQL keeps its own name, because later parts build on the missing ones.
 * The parameter {@code dqlite.dbms=postgresql} ends that.
 */
public final class DbmsParser implements ChangeLogParser {

	private static final String PARSING = "dqlite.parsing";

	@Override
	public int getPriority() {
		return Integer.MAX_VALUE;
	}

	@Override
	public boolean supports(String path, ResourceAccessor files) {
		Scope scope = Scope.getCurrentScope();
		return scope.getDatabase() instanceof DqliteDatabase && !scope.has(PARSING);
	}

	@Override
	public DatabaseChangeLog parse(String path, @Nullable ChangeLogParameters given, ResourceAccessor files)
			throws ChangeLogParseException {
		DqliteDatabase database = (DqliteDatabase) Scope.getCurrentScope().getDatabase();
		if (given == null) {
			return delegate(path, null, files, database);
		}
		DbmsParameters parameters = new DbmsParameters(given, PostgreSqlParameters.POSTGRESQL);
		List<RanChangeSet> history = isRequested(given) ? List.of() : unmarkedHistory(database, path);
		try {
			DatabaseChangeLog changeLog = asOnPostgreSql(path, parameters, files, database);
			if (!new EarlierUpdates(changeLog, database, history).haveLeftOutParts(parameters, files)) {
				return changeLog;
			}
		}
		catch (ChangeLogParseException ex) {
			if (history.isEmpty()) {
				throw ex;
			}
			// it may include a file by the name of the database
			Scope.getCurrentScope().getLog(getClass()).fine("The change log can't have run as on PostgreSQL", ex);
		}
		database.setShortName(DbmsParameters.DQLITE);
		return delegate(path, given, files, database);
	}

	private static boolean isRequested(ChangeLogParameters given) throws ChangeLogParseException {
		Object dbms = given.getValue(DbmsParameters.SETTING, null);
		if (dbms != null && !PostgreSqlParameters.POSTGRESQL.equalsIgnoreCase(dbms.toString().strip())) {
			throw new ChangeLogParseException("The parameter " + DbmsParameters.SETTING + " is '" + dbms
					+ "', but can only be postgresql. Remove it, and write \"postgresql,!dqlite\" in the dbms of what"
					+ " a new database should leave out. An existing one goes on without what it has skipped");
		}
		return dbms != null;
	}

	private static List<RanChangeSet> unmarkedHistory(Database database, String path) throws ChangeLogParseException {
		if (DbmsMark.of(database, path) != DbmsMark.ABSENT) {
			return List.of();
		}
		ChangeLogHistoryService service = Scope.getCurrentScope()
			.getSingleton(ChangeLogHistoryServiceFactory.class)
			.getChangeLogService(database);
		try {
			return List.copyOf(service.getRanChangeSets());
		}
		catch (DatabaseException ex) {
			throw new ChangeLogParseException("The history of the database can't be read: " + ex.getMessage(), ex);
		}
		finally {
			// another instance may add to it before this one has the lock
			service.reset();
		}
	}

	private static DatabaseChangeLog asOnPostgreSql(String path, DbmsParameters parameters, ResourceAccessor files,
			DqliteDatabase database) throws ChangeLogParseException {
		database.setShortName(PostgreSqlParameters.POSTGRESQL);
		DatabaseChangeLog changeLog = delegate(path, parameters, files, database);
		retarget(changeLog.getPreconditions());
		changeLog.getChangeSets().forEach(DbmsParser::retarget);
		return changeLog;
	}

	/**
	 * Parse a file and its includes without this parser.
	 */
	static DatabaseChangeLog delegate(String path, @Nullable ChangeLogParameters parameters, ResourceAccessor files,
			Database database) throws ChangeLogParseException {
		try {
			return Scope.child(Map.of(PARSING, true, Scope.Attr.database.name(), database),
					() -> ChangeLogParserFactory.getInstance().getParser(path, files).parse(path, parameters, files));
		}
		catch (ChangeLogParseException | RuntimeException ex) {
			throw ex;
		}
		catch (Exception ex) {
			throw new ChangeLogParseException(ex.getMessage(), ex);
		}
	}

	private static void retarget(ChangeSet changeSet) {
		retarget(changeSet.getDbmsSet());
		retarget(changeSet.getPreconditions());
		changeSet.getSqlVisitors().forEach((visitor) -> retarget(visitor.getApplicableDbms()));
		Stream.concat(changeSet.getChanges().stream(), changeSet.getRollback().getChanges().stream())
			.forEach((change) -> {
				if (change instanceof DbmsTargetedChange targeted) {
					retarget(targeted.getDbms(), targeted::setDbms);
				}
			});
	}

	private static void retarget(@Nullable Precondition precondition) {
		if (precondition instanceof PreconditionLogic logic) {
			logic.getNestedPreconditions().forEach(DbmsParser::retarget);
		}
		else if (precondition instanceof DBMSPrecondition dbms) {
			retarget(dbms.getType(), dbms::setType);
		}
	}

	private static void retarget(@Nullable String list, Consumer<String> setter) {
		Set<String> dbms = DatabaseList.toDbmsSet(list);
		if (retarget(dbms)) {
			setter.accept(String.join(",", new TreeSet<>(dbms)));
		}
	}

	/**
	 * Let a list that names dqlite keep its meaning: {@code dqlite} becomes
	 * {@code dqlite,all}, and {@code postgresql,!dqlite} gets {@code none}.
	 * @return whether it has changed
	 */
	private static boolean retarget(@Nullable Set<String> dbms) {
		boolean applies = PostgreSqlReading.applies(dbms);
		return dbms != null && PostgreSqlReading.namesDqlite(dbms)
				&& applies != DatabaseList.definitionMatches(dbms, PostgreSqlParameters.POSTGRESQL, true)
				&& dbms.add(applies ? "all" : "none");
	}

}
