package io.github.dqlite4j.jdbc.internal.hook;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.MetadataQueries;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * What the metadata shows for a module that takes part in statements.
 *
 * @param views the views that the module answers itself, and that the schema lacks
 */
public record CatalogAdditions(List<View> views) {

	/**
	 * The additions of a connection without such a module.
	 */
	public static final CatalogAdditions NONE = new CatalogAdditions(List.of());

	/**
	 * The condition that the column {@code name} is that of an object of versions. The
	 * driver knows them itself, because a database tool lacks the module.
	 */
	public static final String OF_VERSIONS = MetadataQueries.NAMES_ONE.formatted(SystemTables.CONDITION);

	private static final String OBJECTS = "select name, schema, iif(type in ('TABLE', 'VIEW') and " + OF_VERSIONS
			+ ", 'SYSTEM ' || type, type) as type from objects";

	/**
	 * Return a query for name, schema and type of all objects, which reads those of the
	 * schema from {@code objects}.
	 */
	public String objects() {
		return OBJECTS + this.views.stream()
			.map((view) -> " union all select " + Quoting.literal(view.name()) + ", 'main', 'SYSTEM VIEW'")
			.collect(Collectors.joining());
	}

	/**
	 * Return a query for the columns of the views.
	 */
	public String columns() {
		List<String> rows = new ArrayList<>(
				List.of("select '' as table_name, 'main' as schema, 0 as cid, '' as name, '' as type where 0"));
		for (View view : this.views) {
			for (int i = 0; i < view.columns().size(); i++) {
				Column column = view.columns().get(i);
				rows.add("select " + Quoting.literal(view.name()) + ", 'main', " + i + ", "
						+ Quoting.literal(column.name()) + ", " + Quoting.literal(column.type()));
			}
		}
		return String.join(" union all ", rows);
	}

	/**
	 * A view that the schema lacks.
	 *
	 * @param name its name
	 * @param columns its columns in order
	 */
	public record View(String name, List<Column> columns) {
	}

	/**
	 * A column of a view.
	 *
	 * @param name its name
	 * @param type its type, as it would be declared
	 */
	public record Column(String name, String type) {
	}

}
