package io.github.dqlite4j.hibernate.internal;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.github.dqlite4j.hibernate.id.DqliteSequenceSupport;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import org.hibernate.MappingException;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.cfg.MappingSettings;
import org.hibernate.cfg.SchemaToolingSettings;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.config.spi.StandardConverters;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.mapping.Table;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the schemas of the mapping once. The dialect writes names without them, so that
 * entities also find tables that were created without, and the driver can't check each
 * statement.
 */
public final class MappedSchemas implements Integrator {

	private static final Logger logger = LoggerFactory.getLogger(MappedSchemas.class);

	@Override
	public void integrate(Metadata metadata, BootstrapContext context, SessionFactoryImplementor factory) {
		if (metadata.getDatabase().getDialect().getSequenceSupport() != DqliteSequenceSupport.INSTANCE) {
			return;
		}
		Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		Map<String, String> named = new TreeMap<>();
		for (Table table : metadata.collectTableMappings().stream().filter(Table::isPhysicalTable).toList()) {
			String schema = of(table, metadata);
			String meant = Objects.requireNonNullElse(schema, Schemas.PUBLIC);
			String other = all.put(table.getName(), meant);
			if (other != null && !other.equals(meant)) {
				throw twice(table.getName(), meant, other);
			}
			if (schema != null) {
				named.put(table.getName(), schema);
			}
		}
		all.keySet().removeAll(named.keySet());
		boolean updates = "update"
			.equals(String.valueOf(factory.getProperties().get(SchemaToolingSettings.HBM2DDL_AUTO)));
		BootConnection.use(factory, "check the schemas of the tables", (connection) -> {
			if (connection.isWrapperFor(CatalogConnection.class)) {
				CatalogConnection driver = connection.unwrap(CatalogConnection.class);
				SearchPath path = driver.searchPath();
				check(named, path, driver);
				all.keySet().forEach((table) -> checkWithoutSchema(table, path, updates));
			}
		});
	}

	/**
	 * Return the schema that the mapping gives a table, in lower case.
	 */
	public static @Nullable String of(Table table, Metadata metadata) {
		String schema = (table.getSchema() != null) ? table.getSchema()
				: metadata.getDatabase()
					.getServiceRegistry()
					.requireService(ConfigurationService.class)
					.getSetting(MappingSettings.DEFAULT_SCHEMA, StandardConverters.STRING);
		return (schema == null || schema.isBlank()) ? null
				: Identifier.toIdentifier(schema).getText().toLowerCase(Locale.ROOT);
	}

	/**
	 * PostgreSQL would not find a table of another schema, and an update would create a
	 * second one.
	 */
	private static void checkWithoutSchema(String table, SearchPath path, boolean updates) {
		String actual = path.schemas().of(Schemas.Member.table(table));
		if (actual != null && path.names().isEmpty() && !path.finds(Schemas.PUBLIC, actual)) {
			if (updates && !path.announced().contains(actual)) {
				throw twice(table, Schemas.PUBLIC, actual);
			}
			logger.warn(
					"The entities of {} have no schema, and use the table {}.{}. If that is meant, set hibernate.default_schema or @Table(schema)",
					table, actual, table);
		}
	}

	private static void check(Map<String, String> tables, SearchPath path, CatalogConnection driver) {
		tables.forEach((table, schema) -> {
			String actual = path.schemas().of(Schemas.Member.table(table));
			if (actual != null && !path.finds(schema, actual)
					&& (path.schemas().isCreated(schema) || schema.equals(Schemas.PUBLIC))) {
				if (!actual.equals(Schemas.PUBLIC) && !schema.equals(Schemas.PUBLIC)) {
					throw twice(table, schema, actual);
				}
				logger.warn(
						"The entities of {}.{} use the table {}.{}. If that is meant, run ALTER TABLE {} SET SCHEMA {}; otherwise give theirs another name",
						schema, table, actual, table, table, schema);
			}
			driver.announceTable(table);
		});
	}

	private static MappingException twice(String table, String schema, String other) {
		return new MappingException("The table " + schema + "." + table + " can't exist beside " + other + "." + table
				+ ": in dqlite a name is unique across the schemas of a database. Rename one with @Table, or give both the same schema");
	}

}
