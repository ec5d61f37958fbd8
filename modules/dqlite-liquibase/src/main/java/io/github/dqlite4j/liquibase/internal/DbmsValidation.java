package io.github.dqlite4j.liquibase.internal;

import java.util.List;
import java.util.Optional;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.liquibase.DqliteDatabase;
import io.github.dqlite4j.liquibase.DqliteLockService;
import io.github.dqlite4j.liquibase.internal.PostgreSqlReading.Omission;
import liquibase.Scope;
import liquibase.changelog.ChangeLogParameters;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.RanChangeSet;
import liquibase.changelog.visitor.ValidatingVisitor;
import liquibase.changelog.visitor.ValidatingVisitorGenerator;
import liquibase.database.Database;
import liquibase.logging.Logger;
import liquibase.precondition.Precondition;
import liquibase.precondition.PreconditionLogic;
import liquibase.precondition.core.SqlPrecondition;
import org.jspecify.annotations.Nullable;

/**
 * Adds to Liquibase's validation that a dqlite database does not silently miss what a
 * change log has for PostgreSQL.
 */
public final class DbmsValidation implements ValidatingVisitorGenerator {

	private static final String CHECK = "WITH dqlite_check(v) AS (";

	@Override
	public int getPriority() {
		return PRIORITY_DEFAULT + 1;
	}

	@Override
	public ValidatingVisitor generateValidatingVisitor(List<RanChangeSet> history) {
		return new ValidatingVisitor(history) {

			@Override
			public void validate(Database database, DatabaseChangeLog changeLog) {
				if (database instanceof DqliteDatabase dqlite) {
					boolean asOnPostgreSql = changeLog.getChangeLogParameters() instanceof DbmsParameters;
					dqlite.setShortName(asOnPostgreSql ? PostgreSqlParameters.POSTGRESQL : DbmsParameters.DQLITE);
					secondSchema(changeLog, database, history).ifPresent(getValidationErrors()::addError);
					adapt(changeLog.getPreconditions());
					changeLog.getChangeSets().forEach((changeSet) -> adapt(changeSet.getPreconditions()));
				}
				super.validate(database, changeLog);
				if (database instanceof DqliteDatabase dqlite && changeLog.getChangeLogParameters() != null) {
					List<String> errors = errors(changeLog, database, history);
					errors.forEach(getValidationErrors()::addError);
					boolean marks = errors.isEmpty() && changeLog.getChangeLogParameters() instanceof DbmsParameters;
					Runnable mark = () -> DbmsMark.record(database, changeLog.getPhysicalFilePath());
					dqlite.set(DqliteLockService.WHEN_LOCKED, marks ? mark : null);
				}
			}

		};
	}

	/**
	 * Let preconditions decide as on PostgreSQL. A {@code sqlCheck} compares texts, and
	 * PostgreSQL's for booleans are t and f. No checksum covers a precondition.
	 */
	private static void adapt(@Nullable Precondition precondition) {
		if (precondition instanceof PreconditionLogic logic) {
			logic.getNestedPreconditions().replaceAll(SchemaPrecondition::around);
			logic.getNestedPreconditions().forEach(DbmsValidation::adapt);
		}
		else if (precondition instanceof SqlPrecondition check
				&& String.valueOf(check.getExpectedResult()).matches("[tf]")) {
			List<String> texts = SqlParser.split(check.getSql());
			if (texts.size() == 1 && !texts.get(0).startsWith(CHECK)) {
				check.setSql(CHECK + texts.get(0)
						+ ") SELECT CASE quote(v) WHEN '1' THEN 't' WHEN '0' THEN 'f' ELSE v || '' END FROM dqlite_check");
			}
		}
	}

	/**
	 * All schemas share the history, so the change log that has begun it would seem to
	 * have run in each.
	 */
	private static Optional<String> secondSchema(DatabaseChangeLog changeLog, Database database,
			List<RanChangeSet> history) {
		if (history.isEmpty() || changeLog.getChangeSet(history.get(0)) == null) {
			return Optional.empty();
		}
		return Optional
			.ofNullable(SchemaPrecondition.otherSchema(database, database.getLiquibaseSchemaName(),
					database.getDatabaseChangeLogTableName()))
			.map((schema) -> "The change log " + changeLog.getFilePath() + " has run in the schema " + schema
					+ ", and two schemas can't have tables of the same name. Make that the default schema, or use another database");
	}

	private static List<String> errors(DatabaseChangeLog changeLog, Database database, List<RanChangeSet> history) {
		ChangeLogParameters parameters = changeLog.getChangeLogParameters();
		// an update validates twice, which would repeat the work and the warnings
		String passed = "dqlite.validated." + System.identityHashCode(changeLog) + "." + parameters.getContexts() + "."
				+ parameters.getLabels();
		if (parameters.hasValue(passed, changeLog)) {
			return List.of();
		}
		List<String> errors = (parameters instanceof DbmsParameters asOnPostgreSql)
				? new EarlierUpdates(changeLog, database, history).reconcile(asOnPostgreSql)
				: omissions(changeLog, database, history);
		if (errors.isEmpty()) {
			parameters.set(passed, true);
		}
		return errors;
	}

	private static List<String> omissions(DatabaseChangeLog changeLog, Database database, List<RanChangeSet> history) {
		if (PostgreSqlParameters.POSTGRESQL
			.equals(changeLog.getChangeLogParameters().getValue(DbmsParameters.SETTING, changeLog))) {
			return List.of("The change log " + changeLog.getFilePath() + " was parsed without " + DbmsParameters.SETTING
					+ ". Give that to each update as a parameter, not as a property, and let the update parse the file");
		}
		Logger log = Scope.getCurrentScope().getLog(DbmsValidation.class);
		List<Omission> omissions = List.of();
		try {
			PostgreSqlReading reading = new PostgreSqlReading(changeLog, database, history);
			reading.acceptChecksums();
			omissions = reading.omissions();
		}
		catch (Exception ex) {
			// it may have been built in code, or need an extension for PostgreSQL
			log.warning("The change log " + changeLog.getFilePath() + " can't be read as for PostgreSQL. What it has"
					+ " with dbms=\"postgresql\" is left out: " + ex.getMessage());
		}
		if (!omissions.isEmpty()
				&& (history.isEmpty() || DbmsMark.of(database, changeLog.getPhysicalFilePath()) == DbmsMark.PRESENT)) {
			return List.of("The change log " + changeLog.getFilePath() + " was parsed before the update, and so lacks"
					+ " what it has for postgresql, such as the " + omissions.get(0).subject()
					+ ". Let the update parse the file");
		}
		omissions.stream()
			.filter((omission) -> !omission.stops())
			.forEach((omission) -> log
				.warning((omission.added() ? "Applied on dqlite: " : "Left out on dqlite: ") + omission.message()));
		return omissions.stream().filter(Omission::stops).map(Omission::message).toList();

	}

}
