package io.github.dqlite4j.liquibase.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import liquibase.ContextExpression;
import liquibase.Labels;
import liquibase.changelog.ChangeLogParameters;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.database.DatabaseList;
import org.jspecify.annotations.Nullable;

/**
 * The parameters with which PostgreSQL would read a change log. They remember the
 * properties that it declares, which Liquibase does not list.
 */
final class PostgreSqlParameters extends ChangeLogParameters {

	static final String POSTGRESQL = "postgresql";

	private final ChangeLogParameters ours;

	private final List<Property> properties = new ArrayList<>();

	PostgreSqlParameters(ChangeLogParameters ours) {
		this.ours = ours;
		setDatabase(POSTGRESQL);
		setContexts(ours.getContexts());
		setLabels(ours.getLabels());
		set("database.typeName", POSTGRESQL);
	}

	List<Property> properties() {
		return this.properties;
	}

	boolean differs(Property property) {
		return !Objects.equals(getValue(property.name(), property.file()),
				this.ours.getValue(property.name(), property.file()));
	}

	@Override
	public void set(String key, Object value, ContextExpression contexts, Labels labels, @Nullable String databases,
			boolean global, DatabaseChangeLog file) {
		this.properties.add(new Property(key, value, DatabaseList.toDbmsSet(databases), file));
		super.set(key, value, contexts, labels, databases, global, file);
	}

	@Override
	public @Nullable Object getValue(String key, DatabaseChangeLog file) {
		Object theirs = super.getValue(key, file);
		Object ours = this.ours.getValue(key, file);
		List<Property> declared = this.properties.stream().filter((each) -> key.equalsIgnoreCase(each.name())).toList();
		// a parameter of the application comes before the properties of the change log
		boolean given = ours != null && !declared.isEmpty()
				&& declared.stream().noneMatch((each) -> ours.equals(each.value()));
		return (theirs == null || given) ? ours : theirs;
	}

	@Override
	public boolean hasValue(String key, DatabaseChangeLog file) {
		return getValue(key, file) != null;
	}

	/**
	 * A property that a change log declares.
	 */
	record Property(String name, @Nullable Object value, @Nullable Set<String> dbms, DatabaseChangeLog file) {
	}

}
