package io.github.dqlite4j.hibernate;

import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.unique.UniqueDelegate;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.UniqueKey;

/**
 * Creates a named unique index for every unique key.
 * <p>
 * It has the effect of a constraint, also for foreign keys and {@code on conflict}, and
 * is added and dropped without rebuilding the table. Its mark lets a later script drop it
 * as a constraint.
 */
final class UniqueIndexDelegate implements UniqueDelegate {

	private final Dialect dialect;

	UniqueIndexDelegate(Dialect dialect) {
		this.dialect = dialect;
	}

	@Override
	public String getColumnDefinitionUniquenessFragment(Column column, SqlStringGenerationContext context) {
		return "";
	}

	@Override
	public String getTableCreationUniqueConstraintsFragment(Table table, SqlStringGenerationContext context) {
		return "";
	}

	@Override
	public String getAlterTableToAddUniqueKeyCommand(UniqueKey uniqueKey, Metadata metadata,
			SqlStringGenerationContext context) {
		String name = this.dialect.quote(uniqueKey.getName());
		// On PostgreSQL, only an update keeps the name that Hibernate has made up. The
		// driver reports such a name if it has quotes.
		boolean kept = context.isMigration() && name.matches("UK\\w+");
		return "create unique index " + (kept ? this.dialect.toQuotedIdentifier(name) : name) + SchemaObject.CONSTRAINT
				+ " ON " + context.format(uniqueKey.getTable().getQualifiedTableName()) + " (" + columns(uniqueKey)
				+ ")";
	}

	@Override
	public String getAlterTableToDropUniqueKeyCommand(UniqueKey uniqueKey, Metadata metadata,
			SqlStringGenerationContext context) {
		// unlike "drop constraint if exists", this also drops an index without a mark
		return "drop index if exists " + this.dialect.quote(uniqueKey.getName()) + " on "
				+ context.format(uniqueKey.getTable().getQualifiedTableName());
	}

	private String columns(UniqueKey uniqueKey) {
		return uniqueKey.getColumns()
			.stream()
			.map((column) -> column.getQuotedName(this.dialect) + order(uniqueKey, column))
			.collect(Collectors.joining(", "));
	}

	private static String order(UniqueKey uniqueKey, Column column) {
		String order = uniqueKey.getColumnOrderMap().get(column);
		return (order != null) ? " " + order : "";
	}

}
