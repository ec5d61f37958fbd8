package io.github.dqlite4j.liquibase.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;

import io.github.dqlite4j.liquibase.DqliteDatabase;
import liquibase.GlobalConfiguration;
import liquibase.Scope;
import liquibase.change.Change;
import liquibase.changelog.ChangeLogHistoryServiceFactory;
import liquibase.changelog.ChangeLogParameters;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.filter.DbmsChangeSetFilter;
import liquibase.changelog.filter.IgnoreChangeSetFilter;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.LiquibaseException;
import liquibase.exception.PreconditionErrorException;
import liquibase.exception.PreconditionFailedException;
import liquibase.parser.ChangeLogParserFactory;
import liquibase.resource.ClassLoaderResourceAccessor;
import liquibase.resource.ResourceAccessor;
import liquibase.ui.LoggerUIService;

/**
 * Runs all change sets of a change log in an empty database, also after one has failed.
 * The command-line tool has no Liquibase, and loads this class from the class path of an
 * application, so only types of the JDK pass between them.
 */
public final class ChangeLogTrial implements Callable<List<List<String>>> {

	private final Database database = new DqliteDatabase();

	private final Connection connection;

	private final String path;

	private final Map<String, String> parameters;

	private final List<List<String>> problems = new ArrayList<>();

	/**
	 * Create a trial.
	 * @param connection an empty database
	 * @param path the change log, as a resource of the context class loader
	 * @param parameters the parameters of the change log
	 */
	public ChangeLogTrial(Connection connection, String path, Map<String, String> parameters) {
		this.connection = connection;
		this.path = path;
		this.parameters = parameters;
	}

	/**
	 * Run the change log.
	 * @return the file, the change set or property, and the text of each problem
	 */
	@Override
	public List<List<String>> call() throws Exception {
		Logger logger = Logger.getLogger("liquibase");
		Level level = logger.getLevel();
		logger.setLevel(Level.OFF);
		ClassLoader loader = Thread.currentThread().getContextClassLoader();
		try (ResourceAccessor files = new ClassLoaderResourceAccessor(loader)) {
			this.database.setConnection(new JdbcConnection(this.connection));
			Scope.child(Map.of(Scope.Attr.database.name(), this.database, Scope.Attr.resourceAccessor.name(), files,
					Scope.Attr.classLoader.name(), loader, Scope.Attr.ui.name(), new LoggerUIService(),
					// the sources come before their copy among the classes
					GlobalConfiguration.DUPLICATE_FILE_MODE.getKey(), GlobalConfiguration.DuplicateFileMode.WARN),
					() -> run(files));
			return this.problems;
		}
		finally {
			logger.setLevel(level);
		}
	}

	private void run(ResourceAccessor files) throws Exception {
		ChangeLogParameters values = new ChangeLogParameters(this.database);
		this.parameters.forEach(values::set);
		Scope.getCurrentScope()
			.getSingleton(ChangeLogHistoryServiceFactory.class)
			.getChangeLogService(this.database)
			.init();
		DatabaseChangeLog changeLog = ChangeLogParserFactory.getInstance()
			.getParser(this.path, files)
			.parse(this.path, values, files);
		try {
			if (changeLog.getPreconditions() != null) {
				changeLog.getPreconditions().check(this.database, changeLog, null, null);
			}
		}
		catch (PreconditionFailedException ex) {
			this.problems.add(List.of(this.path, "preconditions", ex.getFailedPreconditions().toString()));
		}
		catch (PreconditionErrorException ex) {
			this.problems.add(List.of(this.path, "preconditions", ex.getErrorPreconditions().toString()));
		}
		for (ChangeSet changeSet : changeLog.getChangeSets()) {
			if (new DbmsChangeSetFilter(this.database).accepts(changeSet).isAccepted()
					&& new IgnoreChangeSetFilter().accepts(changeSet).isAccepted()) {
				Scope.child(
						Map.of(Scope.Attr.databaseChangeLog.name(), changeLog, Scope.Attr.changeSet.name(), changeSet),
						() -> run(changeSet, changeLog));
			}
		}
	}

	private void run(ChangeSet changeSet, DatabaseChangeLog changeLog) {
		try {
			List<String> errors = new ArrayList<>();
			for (Change change : changeSet.getChanges()) {
				change.finishInitialization();
				errors.addAll(change.validate(this.database).getErrorMessages());
			}
			if (errors.isEmpty()) {
				ChangeSet.ExecType outcome = changeSet.execute(changeLog, this.database);
				if (outcome != ChangeSet.ExecType.SKIPPED) {
					this.database.markChangeSetExecStatus(changeSet, outcome);
				}
			}
			else if (changeSet.getOnValidationFail() != ChangeSet.ValidationFailOption.MARK_RAN) {
				report(changeSet, String.join(". ", errors));
			}
		}
		catch (LiquibaseException | RuntimeException ex) {
			Throwable cause = ex;
			while (!(cause instanceof SQLException) && cause.getCause() != null) {
				cause = cause.getCause();
			}
			report(changeSet, String.valueOf(((cause instanceof SQLException) ? cause : ex).getMessage()));
		}
	}

	private void report(ChangeSet changeSet, String problem) {
		this.problems.add(List.of(changeSet.getFilePath(),
				"change set " + changeSet.getId() + " by " + changeSet.getAuthor(), problem));
	}

}
