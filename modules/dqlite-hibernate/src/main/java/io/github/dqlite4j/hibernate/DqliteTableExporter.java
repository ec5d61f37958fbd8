package io.github.dqlite4j.hibernate;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.hibernate.internal.MappedSchemas;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.temptable.StandardTemporaryTableExporter;
import org.hibernate.dialect.temptable.TemporaryTable;
import org.hibernate.dialect.temptable.TemporaryTableExporter;
import org.hibernate.mapping.Table;
import org.hibernate.tool.schema.internal.StandardTableExporter;

/**
 * Creates and drops tables.
 */
final class DqliteTableExporter extends StandardTableExporter {

	static final String FOREIGN_KEYS_OFF = "PRAGMA foreign_keys=off";

	static final String FOREIGN_KEYS_ON = "PRAGMA foreign_keys=on";

	DqliteTableExporter(Dialect dialect) {
		super(dialect);
	}

	@Override
	public String[] getSqlCreateStrings(Table table, Metadata metadata, SqlStringGenerationContext context) {
		String[] commands = super.getSqlCreateStrings(table, metadata, context);
		String schema = MappedSchemas.of(table, metadata);
		if (schema == null || SearchPath.isOfEngine(schema)) {
			return commands;
		}
		commands[0] = qualified(commands[0], Quoting.name(schema), table, context);
		return Stream.concat(Stream.of("create schema if not exists " + Quoting.name(schema)), Stream.of(commands))
			.toArray(String[]::new);
	}

	/**
	 * Return the exporter of temporary tables. An identity column, which only numbers
	 * their rows, becomes their whole key.
	 */
	static TemporaryTableExporter ofTemporaryTables(Dialect dialect) {
		return new StandardTemporaryTableExporter(dialect) {

			@Override
			public String getSqlCreateCommand(TemporaryTable table) {
				String command = super.getSqlCreateCommand(table);
				return !command.contains(DqliteIdentityColumnSupport.CLAUSE) ? command
						: command.replaceFirst(", primary key \\([^)]*\\)", "")
							.replace(DqliteIdentityColumnSupport.CLAUSE,
									DqliteIdentityColumnSupport.CLAUSE + " primary key");
			}

		};
	}

	private static String qualified(String command, String schema, Table table, SqlStringGenerationContext context) {
		String name = context.format(table.getQualifiedTableName());
		return command.replaceFirst("(?<= )(?=" + Pattern.quote(name) + "( |$))",
				Matcher.quoteReplacement(schema + "."));
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * Dropping a table deletes its rows first, which foreign keys of other tables can
	 * prevent. Therefore the enforcement of foreign keys is disabled while a referenced
	 * table is dropped. SQLite ignores this PRAGMA inside a transaction, but Hibernate's
	 * schema tools use auto-commit.
	 */
	@Override
	public String[] getSqlDropStrings(Table table, Metadata metadata, SqlStringGenerationContext context) {
		String[] commands = super.getSqlDropStrings(table, metadata, context);
		if (MappedSchemas.of(table, metadata) != null) {
			// this is the table that the entities use, also if it was created without its
			// schema
			commands[0] = qualified(commands[0], "main", table, context);
		}
		if (table.isView() || !isReferencedByOthers(table, metadata)) {
			return commands;
		}
		return new String[] { FOREIGN_KEYS_OFF, commands[0], FOREIGN_KEYS_ON };
	}

	private static boolean isReferencedByOthers(Table table, Metadata metadata) {
		return metadata.collectTableMappings()
			.stream()
			.filter((other) -> other != table)
			.flatMap((other) -> other.getForeignKeyCollection().stream())
			.filter((key) -> key.isPhysicalConstraint() && key.isCreationEnabled())
			.anyMatch((key) -> key.getReferencedTable() == table);
	}

}
