package io.github.dqlite4j.hibernate.internal;

import java.util.ArrayList;
import java.util.List;

import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.dialect.Dialect;
import org.hibernate.mapping.Table;
import org.hibernate.tool.schema.extract.spi.TableInformation;
import org.hibernate.tool.schema.internal.StandardTableMigrator;

/**
 * Lets {@code ddl-auto=update} change the columns that are {@linkplain ColumnFit too
 * narrow}. Hibernate's own comparison would also narrow columns, and rebuild a table once
 * for each of them.
 */
public final class WideningTableMigrator extends StandardTableMigrator {

	/**
	 * Create the migrator of a dialect.
	 */
	public WideningTableMigrator(Dialect dialect) {
		super(dialect);
	}

	@Override
	public String[] getSqlAlterStrings(Table table, Metadata metadata, TableInformation stored,
			SqlStringGenerationContext context) {
		List<String> commands = new ArrayList<>(List.of(super.getSqlAlterStrings(table, metadata, stored, context)));
		List<String> actions = new ArrayList<>();
		for (ColumnFit fit : ColumnFit.of(table, stored)) {
			fit.warnIfWide(table);
			String type = fit.widerType();
			if (type != null) {
				fit.warnOfWidening(table, type);
				actions.add("alter column " + fit.column().getQuotedName(this.dialect) + " type " + type);
			}
		}
		if (!actions.isEmpty()) {
			commands
				.add("alter table " + context.format(table.getQualifiedTableName()) + " " + String.join(", ", actions));
		}
		return commands.toArray(String[]::new);
	}

}
