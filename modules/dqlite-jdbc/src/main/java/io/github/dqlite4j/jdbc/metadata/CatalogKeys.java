package io.github.dqlite4j.jdbc.metadata;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.MetadataQueries;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Queries primary and foreign keys. The engine returns columns and actions. The names and
 * deferrability come from the text of the table, in which the engine numbers the foreign
 * keys from last to first.
 */
public final class CatalogKeys {

	private static final String TABLES = CatalogQuery.OBJECTS + MetadataQueries.TABLE_TEXTS;

	private static final String PRIMARY_KEYS = TABLES + """
			select o.name, x.name, x.pk, t.sql
			from objects o cross join texts t cross join pragma_table_info(o.name, o.schema) x
			where t.name = o.name and t.schema = o.schema and o.kind <> 'view' and x.pk > 0""";

	private static final String FOREIGN_KEYS = TABLES + """
			select o.name, f.id, f."from", coalesce(p.name, f."table"),
				coalesce(f."to", (select x.name from pragma_table_info(f."table", o.schema) x where x.pk = f.seq + 1)),
				f.on_update, f.on_delete, c.sql, t.sql
			from objects o
				cross join texts c
				cross join pragma_foreign_key_list(o.name, o.schema) f
				left join objects p on p.name = f."table" collate nocase and p.schema = o.schema
				left join texts t on t.name = p.name and t.schema = p.schema
			where c.name = o.name and c.schema = o.schema and o.kind = 'table'""";

	private CatalogKeys() {
	}

	public static ResultSet primaryKeys(Connection connection, @Nullable String catalog, @Nullable String schema,
			@Nullable String table) throws SQLException {
		Map<String, List<KeyColumn>> keys = new CatalogQuery(PRIMARY_KEYS).inSchema("o.name", catalog, schema)
			.named("o.name", table)
			.list(connection,
					(row) -> new KeyColumn(row.getString(1), row.getString(2), row.getInt(3), row.getString(4)))
			.stream()
			.collect(Collectors.groupingBy(KeyColumn::table));
		CatalogRows rows = new CatalogRows("TABLE_CAT", "TABLE_SCHEM", "TABLE_NAME", "COLUMN_NAME", "KEY_SEQ",
				"PK_NAME");
		keys.forEach((name, key) -> {
			String keyName = TableDefinition.parse(key.get(0).sql())
				.keyName(key.stream().map(KeyColumn::column).toList());
			key.forEach((column) -> rows.add(null, null, name, column.column(), column.position(), keyName));
		});
		return rows.toResultSet(connection, "TABLE_NAME", "COLUMN_NAME");
	}

	public static ResultSet importedKeys(Connection connection, @Nullable String catalog, @Nullable String schema,
			@Nullable String table) throws SQLException {
		return foreign(connection,
				new CatalogQuery(FOREIGN_KEYS).inSchema("o.name", catalog, schema).named("o.name", table),
				"PKTABLE_NAME");
	}

	public static ResultSet exportedKeys(Connection connection, @Nullable String catalog, @Nullable String schema,
			@Nullable String table) throws SQLException {
		return foreign(connection,
				new CatalogQuery(FOREIGN_KEYS).inSchema("f.\"table\"", catalog, schema).named("f.\"table\"", table),
				"FKTABLE_NAME");
	}

	public static ResultSet crossReference(Connection connection, @Nullable String parentCatalog,
			@Nullable String parentSchema, @Nullable String parent, @Nullable String childCatalog,
			@Nullable String childSchema, @Nullable String child) throws SQLException {
		return foreign(connection,
				new CatalogQuery(FOREIGN_KEYS).inSchema("f.\"table\"", parentCatalog, parentSchema)
					.inSchema("o.name", childCatalog, childSchema)
					.named("f.\"table\"", parent)
					.named("o.name", child),
				"FKTABLE_NAME");
	}

	private static ResultSet foreign(Connection connection, CatalogQuery query, String order) throws SQLException {
		Collection<List<Reference>> keys = query.append(" order by o.name, f.id desc, f.seq")
			.list(connection, Reference::read)
			.stream()
			.collect(Collectors.groupingBy((column) -> column.child() + '\n' + column.id(), LinkedHashMap::new,
					Collectors.toList()))
			.values();
		CatalogRows rows = new CatalogRows("PKTABLE_CAT", "PKTABLE_SCHEM", "PKTABLE_NAME", "PKCOLUMN_NAME",
				"FKTABLE_CAT", "FKTABLE_SCHEM", "FKTABLE_NAME", "FKCOLUMN_NAME", "KEY_SEQ", "UPDATE_RULE",
				"DELETE_RULE", "FK_NAME", "PK_NAME", "DEFERRABILITY");
		Map<String, Integer> names = new HashMap<>();
		for (List<Reference> key : keys) {
			Constraint declared = key.get(0).declaration();
			String name = (declared.name() != null) ? declared.name() : newName(key, names);
			String parentKey = parentKey(key);
			int sequence = 1;
			for (Reference column : key) {
				rows.add(null, null, column.parent(), column.parentColumn(), null, null, column.child(),
						column.childColumn(), sequence++, rule(column.onUpdate()), rule(column.onDelete()), name,
						parentKey, deferrability(declared));
			}
		}
		return rows.toResultSet(connection, order, "FK_NAME", "KEY_SEQ");
	}

	/**
	 * Create a name for an unnamed foreign key. Tools such as Hibernate distinguish the
	 * keys of a table only by name.
	 * @param used the number of uses of each name
	 */
	private static String newName(List<Reference> key, Map<String, Integer> used) {
		String name = key.get(0).child() + "_"
				+ key.stream().map(Reference::childColumn).collect(Collectors.joining("_")) + "_fkey";
		int count = used.merge(name, 1, Integer::sum);
		return (count == 1) ? name : name + (count - 1);
	}

	private static @Nullable String parentKey(List<Reference> key) {
		List<String> columns = new ArrayList<>();
		key.forEach((column) -> columns.add(Objects.requireNonNullElse(column.parentColumn(), "")));
		String sql = key.get(0).parentSql();
		return (sql != null) ? TableDefinition.parse(sql).keyName(columns) : null;
	}

	private static int deferrability(Constraint key) {
		if (key.has(Constraint.Option.Kind.DEFERRED)) {
			return DatabaseMetaData.importedKeyInitiallyDeferred;
		}
		return key.has(Constraint.Option.Kind.DEFERRABLE) ? DatabaseMetaData.importedKeyInitiallyImmediate
				: DatabaseMetaData.importedKeyNotDeferrable;
	}

	private static int rule(String action) {
		return switch (action.toUpperCase(Locale.ROOT)) {
			case "CASCADE" -> DatabaseMetaData.importedKeyCascade;
			case "RESTRICT" -> DatabaseMetaData.importedKeyRestrict;
			case "SET NULL" -> DatabaseMetaData.importedKeySetNull;
			case "SET DEFAULT" -> DatabaseMetaData.importedKeySetDefault;
			default -> DatabaseMetaData.importedKeyNoAction;
		};
	}

	private record KeyColumn(String table, String column, int position, String sql) {

	}

	/**
	 * One column of a foreign key. The parent's column is {@code null} if the parent does
	 * not exist.
	 */
	private record Reference(String child, int id, String childColumn, String parent, @Nullable String parentColumn,
			String onUpdate, String onDelete, String childSql, @Nullable String parentSql) {

		static Reference read(ResultSet row) throws SQLException {
			return new Reference(row.getString(1), row.getInt(2), row.getString(3), row.getString(4), row.getString(5),
					row.getString(6), row.getString(7), row.getString(8), row.getString(9));
		}

		Constraint declaration() {
			List<Constraint> declared = TableDefinition.parse(this.childSql).constraints(Constraint.Kind.FOREIGN_KEY);
			return declared.get(declared.size() - 1 - this.id);
		}

	}

}
