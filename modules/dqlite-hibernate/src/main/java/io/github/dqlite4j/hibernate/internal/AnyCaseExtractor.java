package io.github.dqlite4j.hibernate.internal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.model.relational.QualifiedTableName;
import org.hibernate.engine.jdbc.env.spi.IdentifierHelper;
import org.hibernate.mapping.Table;
import org.hibernate.tool.schema.extract.internal.ColumnInformationImpl;
import org.hibernate.tool.schema.extract.internal.InformationExtractorJdbcDatabaseMetaDataImpl;
import org.hibernate.tool.schema.extract.internal.TableInformationImpl;
import org.hibernate.tool.schema.extract.spi.ExtractionContext;
import org.hibernate.tool.schema.extract.spi.NameSpaceTablesInformation;
import org.hibernate.tool.schema.extract.spi.TableInformation;
import org.jspecify.annotations.Nullable;

/**
 * Finds a table in any case, as the engine does. Hibernate would miss the table of a
 * script's {@code CREATE TABLE USERS}, whose name PostgreSQL stores in lower case. Its
 * columns have their declared types, for {@link ColumnFit}.
 */
public final class AnyCaseExtractor extends InformationExtractorJdbcDatabaseMetaDataImpl {

	private final Map<String, Map<String, String>> declaredTypes = new HashMap<>();

	/**
	 * Create the extractor for one validation or update of the schema.
	 */
	public AnyCaseExtractor(ExtractionContext context) {
		super(context);
	}

	@Override
	public NameSpaceTablesInformation getTables(@Nullable Identifier catalog, @Nullable Identifier schema) {
		NameSpaceTablesInformation exact = super.getTables(catalog, schema);
		IdentifierHelper names = getExtractionContext().getJdbcEnvironment().getIdentifierHelper();
		return new NameSpaceTablesInformation(names) {

			@Override
			public @Nullable TableInformation getTableInformation(Table table) {
				TableInformation found = getTableInformation(table.getName());
				if (found != null) {
					ColumnFit.of(table, found).forEach((fit) -> fit.warnIfNarrow(table));
				}
				return (found == null || found == exact.getTableInformation(table)) ? found
						: asMapped(found, table, names);
			}

			@Override
			public @Nullable TableInformation getTableInformation(String name) {
				TableInformation found = exact.getTableInformation(name);
				return (found != null) ? found : exact.getTableInformation(storedName(name));
			}

		};
	}

	/**
	 * An update looks for the foreign keys under the name of the mapping.
	 */
	private TableInformation asMapped(TableInformation stored, Table table, IdentifierHelper names) {
		QualifiedTableName name = new QualifiedTableName(stored.getName().getCatalogName(),
				stored.getName().getSchemaName(), table.getNameIdentifier());
		TableInformation mapped = new TableInformationImpl(this, names, name, stored.isPhysicalTable(),
				stored.getComment());
		table.getColumns()
			.stream()
			.map((column) -> stored.getColumn(Identifier.toIdentifier(column.getName(), column.isQuoted())))
			.filter(Objects::nonNull)
			.forEach(mapped::addColumn);
		return mapped;
	}

	@Override
	protected ColumnInformationImpl columnInformation(TableInformation table, ResultSet row) throws SQLException {
		ColumnInformationImpl column = super.columnInformation(table, row);
		if (!table.isPhysicalTable()) {
			return column;
		}
		// a key of any width is stored as INTEGER
		String type = switch (column.getTypeCode()) {
			case Types.BIGINT -> "bigint";
			case Types.SMALLINT -> "smallint";
			default -> declaredTypes(row.getString("TABLE_NAME")).getOrDefault(row.getString("COLUMN_NAME"), "");
		};
		return new ColumnFit.Declared(column, type);
	}

	private Map<String, String> declaredTypes(String table) throws SQLException {
		Map<String, String> types = this.declaredTypes.get(table);
		if (types == null) {
			types = ColumnFit.Declared.types(getExtractionContext().getJdbcConnection(), table);
			this.declaredTypes.put(table, types);
		}
		return types;
	}

	private String storedName(String name) {
		try {
			return processTableResultSet(null, null, name, null, (tables) -> {
				while (tables.next()) {
					String stored = tables.getString("TABLE_NAME");
					if (stored.equalsIgnoreCase(name)) {
						return stored;
					}
				}
				return name;
			});
		}
		catch (SQLException ex) {
			throw convertSQLException(ex, "The table " + name + " can't be looked up");
		}
	}

}
