package io.github.dqlite4j.jdbc.internal.definitions.pgcatalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The views of PostgreSQL's catalog that statements can read, with the columns that are
 * known. The ID of an object is its name.
 */
enum CatalogView {

	SCHEMATA("schema_name"),

	TABLES("table_schema table_name table_type"),

	VIEWS("table_schema table_name"),

	COLUMNS("table_schema table_name column_name ordinal_position:int is_nullable data_type udt_name character_maximum_length:int numeric_precision:int numeric_scale:int is_generated"),

	TABLE_CONSTRAINTS("constraint_schema constraint_name table_schema table_name constraint_type"),

	KEY_COLUMN_USAGE("constraint_schema constraint_name table_schema table_name column_name ordinal_position:int"),

	CONSTRAINT_COLUMN_USAGE("constraint_schema constraint_name table_schema table_name column_name"),

	SEQUENCES("sequence_schema sequence_name"),

	TRIGGERS("trigger_schema trigger_name event_object_schema event_object_table event_manipulation"),

	PG_NAMESPACE("oid nspname"),

	PG_CLASS("oid relname relnamespace relkind"),

	PG_TABLES("schemaname tablename"),

	PG_VIEWS("schemaname viewname"),

	PG_INDEXES("schemaname tablename indexname"),

	PG_SEQUENCES("schemaname sequencename"),

	PG_ATTRIBUTE("attrelid attname attnum:int attnotnull:boolean attisdropped:boolean"),

	PG_CONSTRAINT("conname connamespace contype conrelid confrelid"),

	PG_TRIGGER("tgname tgrelid tgisinternal:boolean"),

	PG_TYPE("oid typname typnamespace typtype"),

	PG_ENUM("enumtypid enumlabel enumsortorder:int"),

	PG_EXTENSION("extname"),

	PG_AVAILABLE_EXTENSIONS("name"),

	PG_ROLES("rolname"),

	PG_USER("usename");

	static final Map<String, CatalogView> BY_NAME = Stream.of(values())
		.collect(Collectors.toMap((view) -> (view.name().startsWith("PG_") ? "" : "information_schema.") + view.label(),
				(view) -> view));

	private final List<String> columns;

	/**
	 * Create a view. Its columns are texts, unless a type follows a colon.
	 */
	CatalogView(String columns) {
		this.columns = List.of(columns.split(" "));
	}

	String label() {
		return name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Return a subquery that has some rows.
	 * @param rows the rows, each with the SQL of its values
	 * @param wanted tells which columns are needed besides the first one
	 */
	String query(List<List<String>> rows, Predicate<String> wanted) {
		List<Integer> kept = new ArrayList<>();
		StringJoiner items = new StringJoiner(", ");
		for (int i = 0; i < this.columns.size(); i++) {
			String[] column = (this.columns.get(i) + ":text").split(":");
			if (i == 0 || wanted.test(column[0])) {
				kept.add(i);
				items.add((rows.isEmpty() ? "NULL" : "column" + kept.size()) + "::" + column[1] + " AS " + column[0]);
			}
		}
		StringJoiner values = new StringJoiner("), (", " FROM (VALUES (", ")) AS catalog")
			.setEmptyValue(" WHERE false");
		rows.forEach((row) -> values.add(kept.stream().map(row::get).collect(Collectors.joining(", "))));
		return "(SELECT " + items + values + ")";
	}

}
