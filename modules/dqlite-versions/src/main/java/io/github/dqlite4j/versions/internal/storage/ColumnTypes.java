package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.translation.model.StoredRows;
import io.github.dqlite4j.versions.Conflict;

/**
 * Gives the rows of earlier states, diffs and conflicts the types of their table, so that
 * they are compared, sorted and read as in the table.
 */
public final class ColumnTypes {

	private static final Pattern NUMBER = Pattern.compile("\\s*+[-+]?+[0-9.]++([eE][-+]?+[0-9]++)?+\\s*+");

	private final Database database;

	private final String table;

	private final Map<String, StoredType> present;

	/**
	 * Read the present types of a table, which need not exist.
	 */
	public ColumnTypes(Database database, String table) throws SQLException {
		this.database = database;
		this.table = table;
		this.present = parse(database.value(String.class,
				"SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE", table));
	}

	private static Map<String, StoredType> parse(@Nullable String definition) {
		return (definition != null) ? StoredType.of(TableDefinition.parse(definition)) : new HashMap<>();
	}

	/**
	 * Return the types of a state of the table. They are also found under the other names
	 * that their columns have had, and enums know the labels that were added since.
	 * @param renamed rows of {@link RenamedColumns}
	 */
	public Map<String, StoredType> of(@Nullable SchemaObject state, List<Collection<@Nullable Object>> renamed) {
		Map<String, StoredType> types = parse((state != null) ? state.sql() : null);
		int known = 0;
		while (known < types.size()) {
			known = types.size();
			for (Collection<@Nullable Object> row : renamed) {
				List<String> names = row.stream().map(Objects::toString).toList();
				StoredType type = types.getOrDefault(names.get(1), types.get(names.get(2)));
				if (type != null && names.get(0).equalsIgnoreCase(this.table)) {
					names.subList(1, 3).forEach((name) -> types.putIfAbsent(name, type));
				}
			}
		}
		types.replaceAll((column, type) -> type.widenedBy(this.present.get(column)));
		return types;
	}

	/**
	 * Return the present type of a column, or none.
	 */
	public StoredType present(String column) {
		return this.present.getOrDefault(column, StoredType.of(""));
	}

	/**
	 * Return the present type of a column for values of several states, or none if it
	 * would change one of them. An enum gets their labels at its end, and another name,
	 * so that {@code ALTER TYPE} leaves a table with these values alone.
	 */
	public StoredType fitting(String column, List<?> values) {
		return fitting(present(column), values);
	}

	private static StoredType fitting(StoredType type, List<?> values) {
		String affinity = SqlType.affinity(type.declared());
		Set<String> labels = new LinkedHashSet<>(
				(ArrayType.declared(type.declared()) == null) ? type.labels() : List.of());
		for (Object value : values) {
			if (value != null && !keeps(affinity, value) || type.declared().equalsIgnoreCase("ANY")) {
				return new StoredType("", List.of(), "", type.keepsCapitals(), StoredForm.NONE);
			}
			if (value != null && !labels.isEmpty()) {
				labels.add(value.toString());
			}
		}
		String name = EnumColumn.name(type.declared());
		return new StoredType((name != null) ? EnumColumn.type(name + " of both sides") : type.declared(),
				List.copyOf(labels), type.collation(), type.keepsCapitals(),
				// a side may have its values as they were written
				(type.form() == StoredForm.JSONB || type.form().isSimple()) ? StoredForm.NONE : type.form());
	}

	/**
	 * Return the type for all sides of some conflicts.
	 */
	public StoredType inConflicts(String column, List<Conflict> conflicts) {
		List<Map<String, @Nullable Object>> rows = conflicts.stream()
			.flatMap((conflict) -> Stream.of(conflict.base(), conflict.ours(), conflict.theirs()))
			.filter(Objects::nonNull)
			.toList();
		String merged = (!rows.isEmpty() && rows.get(0) instanceof Row first) ? first.definition() : null;
		return fitting(parse(merged).getOrDefault(column, present(column)),
				rows.stream().map((row) -> row.get(column)).toList());
	}

	private static boolean keeps(String affinity, Object value) {
		if (affinity.equals("TEXT") || affinity.equals("BLOB")) {
			return value instanceof String || affinity.equals("BLOB");
		}
		if (value instanceof Double number) {
			return affinity.equals("REAL") || affinity.equals("NUMERIC") && number != Math.rint(number);
		}
		return (value instanceof String text) ? !NUMBER.matcher(text).matches() : !affinity.equals("REAL");
	}

	/**
	 * Return a query of some values with their types.
	 */
	public String query(Map<String, StoredType> columns, Collection<? extends Collection<?>> rows) throws SQLException {
		// the engine makes an index for a join only if the typed values are materialized
		String typed = select(Literals.query(columns.keySet(), rows), columns, (column) -> true);
		return declare(columns, "SELECT * FROM (WITH vc_typed AS MATERIALIZED (" + typed + ") SELECT * FROM vc_typed)");
	}

	/**
	 * Return a query of the rows of another one with their types.
	 * @param lacksType whether the engine has no type or the wrong one for a column
	 */
	public String query(String rows, Map<String, StoredType> columns, Predicate<String> lacksType) throws SQLException {
		return declare(columns, select(rows, columns, lacksType));
	}

	private static String declare(Map<String, StoredType> columns, String select) {
		return StoredRows.declare(columns.entrySet()
			.stream()
			.map((column) -> column.getValue().definition(column.getValue().label(column.getKey())))
			.toList(), select);
	}

	/**
	 * Tell the engine the types. A {@code CAST} could change the values. A subquery has
	 * the first value of a union, and the type of its last part.
	 */
	private String select(String rows, Map<String, StoredType> columns, Predicate<String> lacksType)
			throws SQLException {
		boolean hasModels = columns.keySet().stream().anyMatch(lacksType)
				&& this.database.exists("SELECT 1 FROM sqlite_schema WHERE name = 'vc_type'");
		List<String> cells = new ArrayList<>();
		columns.forEach((column, type) -> {
			String name = Database.quote(column);
			boolean modelled = hasModels && lacksType.test(column) && !type.declared().isEmpty();
			cells.add(
					(modelled ? "(SELECT vc_row." + name + " UNION ALL SELECT " + model(column, type.declared()) + " m)"
							: name) + type.collation() + " AS " + name);
		});
		return "SELECT " + String.join(", ", cells) + " FROM (" + rows + ") vc_row";
	}

	private String model(String label, String type) {
		for (String column : List.of(label, label.substring(label.indexOf('_') + 1))) {
			if (present(column).declared().equalsIgnoreCase(type)) {
				return "m." + Database.quote(column) + " FROM main." + Database.quote(this.table);
			}
		}
		return "m." + Database.quote(SqlType.affinity(type)) + " FROM main.vc_type";
	}

}
