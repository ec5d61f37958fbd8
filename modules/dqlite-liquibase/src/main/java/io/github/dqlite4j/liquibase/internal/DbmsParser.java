package io.github.dqlite4j.liquibase.internal;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.github.dqlite4j.liquibase.DqliteDatabase;
import liquibase.Scope;
import liquibase.change.DbmsTargetedChange;
import liquibase.changelog.ChangeLogParameters;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.database.Database;
import liquibase.database.DatabaseList;
import liquibase.exception.ChangeLogParseException;
import liquibase.parser.ChangeLogParser;
import liquibase.parser.ChangeLogParserFactory;
import liquibase.precondition.Precondition;
import liquibase.precondition.PreconditionLogic;
import liquibase.precondition.core.DBMSPrecondition;
import liquibase.resource.ResourceAccessor;
import org.jspecify.annotations.Nullable;

/**
 * Applies the parameter {@code dqlite.dbms=postgresql}, and leaves the parsing to
 * Liquibase. The database then has PostgreSQL's short name, so that Liquibase selects the
 * same changes and computes the same checksums as there. Only a parser sees the
 * parameters before anything is selected.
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
		Object dbms = (given != null) ? given.getValue(DbmsParameters.SETTING, null) : null;
		if (given == null || dbms == null || DbmsParameters.DQLITE.equalsIgnoreCase(dbms.toString().strip())) {
			return delegate(path, given, files, database);
		}
		if (!PostgreSqlParameters.POSTGRESQL.equalsIgnoreCase(dbms.toString().strip())) {
			throw new ChangeLogParseException(
					"The parameter " + DbmsParameters.SETTING + " is '" + dbms + "'. Write postgresql or dqlite");
		}
		database.setShortName(PostgreSqlParameters.POSTGRESQL);
		DatabaseChangeLog changeLog = delegate(path, new DbmsParameters(given, PostgreSqlParameters.POSTGRESQL), files,
				database);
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
