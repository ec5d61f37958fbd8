package io.github.dqlite4j.liquibase.internal;

import java.util.List;

import liquibase.ContextExpression;
import liquibase.Contexts;
import liquibase.LabelExpression;
import liquibase.Labels;
import liquibase.changelog.ChangeLogParameters;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.database.DatabaseList;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.parser.core.ParsedNode;
import liquibase.parser.core.ParsedNodeException;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a change log that is read as on PostgreSQL. Those of the application
 * come first, then the properties that name dqlite, and then the others.
 */
final class DbmsParameters extends ChangeLogParameters {

	static final String SETTING = "dqlite.dbms";

	static final String DQLITE = "dqlite";

	private final ChangeLogParameters given;

	private final ChangeLogParameters forDqlite = new ChangeLogParameters();

	private boolean dependOnDbms;

	DbmsParameters(ChangeLogParameters given, String dbms) {
		this.given = given;
		setDatabase(dbms);
		this.forDqlite.setDatabase(DQLITE);
	}

	DbmsParameters asDqlite() {
		return new DbmsParameters(this.given, DQLITE);
	}

	/**
	 * Return whether a property only applies under one of the two names.
	 */
	boolean dependOnDbms() {
		return this.dependOnDbms;
	}

	@Override
	public Contexts getContexts() {
		return this.given.getContexts();
	}

	@Override
	public LabelExpression getLabels() {
		return this.given.getLabels();
	}

	@Override
	public void set(String key, Object value, ContextExpression contexts, Labels labels, @Nullable String databases,
			boolean global, DatabaseChangeLog file) {
		this.dependOnDbms |= PostgreSqlReading.dependsOnName(DatabaseList.toDbmsSet(databases));
		if (!DQLITE.equals(getDatabase()) && PostgreSqlReading.namesDqlite(DatabaseList.toDbmsSet(databases))) {
			this.forDqlite.set(key, value, contexts, labels, databases, global, file);
		}
		else {
			super.set(key, value, contexts, labels, databases, global, file);
		}
	}

	@Override
	public @Nullable Object getValue(String key, @Nullable DatabaseChangeLog file) {
		if (key.equalsIgnoreCase("database.typeName")) {
			// the parsers drop a change set whose dbms does not match this value
			return (file != null && namesDqlite(file.getCurrentlyLoadedChangeSetNode())) ? DQLITE : getDatabase();
		}
		for (ChangeLogParameters declared : List.of(this, this.forDqlite)) {
			declared.setContexts(getContexts());
			declared.setLabels(getLabels());
		}
		Object value = this.given.getValue(key, file);
		value = (value != null) ? value : this.forDqlite.getValue(key, file);
		return (value != null) ? value : super.getValue(key, file);
	}

	@Override
	public boolean hasValue(String key, DatabaseChangeLog file) {
		return getValue(key, file) != null;
	}

	private static boolean namesDqlite(@Nullable ParsedNode changeSet) {
		try {
			return changeSet != null && PostgreSqlReading
				.namesDqlite(DatabaseList.toDbmsSet(changeSet.getChildValue(null, "dbms", String.class)));
		}
		catch (ParsedNodeException ex) {
			throw new UnexpectedLiquibaseException(ex);
		}
	}

}
