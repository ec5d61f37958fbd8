package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table of a {@link QuerySchema}, with random keys and indexes.
 *
 * @param required the columns that are {@code NOT NULL}
 * @param keys the primary key and the unique ones
 * @param indexes the other indexes, each from its opening parenthesis
 * @param rows a row has no entry for NULL
 */
record QueryTable(String name, Set<QueryColumn> required, List<Key> keys, List<String> indexes,
		List<Map<QueryColumn, String>> rows) {

	private static final List<QueryColumn> SORTABLE = List
		.copyOf(EnumSet.complementOf(EnumSet.of(QueryColumn.N, QueryColumn.ID, QueryColumn.DOC)));

	static QueryTable generate(String name, int size, Dice dice) {
		List<Key> keys = keys(dice, size);
		Set<QueryColumn> required = EnumSet.noneOf(QueryColumn.class);
		Stream.of(QueryColumn.values()).filter((column) -> dice.oneIn(3)).forEach(required::add);
		for (Key key : keys) {
			// a required key of few values would leave few rows
			if (size > 20) {
				key.columns().stream().filter((column) -> column != QueryColumn.ID).forEach(required::remove);
			}
		}
		keys.stream().filter((key) -> key.kind().isPrimary()).forEach((key) -> required.addAll(key.columns()));
		QueryTable table = new QueryTable(name, required, keys, indexes(dice), new ArrayList<>());
		Set<List<Object>> taken = new HashSet<>();
		for (int n = 1; n <= size; n++) {
			table.add(table.row(n, size, dice), taken);
		}
		return table;
	}

	private static List<Key> keys(Dice dice, int size) {
		List<Key> keys = new ArrayList<>();
		List<QueryColumn> id = List.of(QueryColumn.ID);
		switch (dice.below(12)) {
			case 0, 5 -> keys.add(new Key(KeyKind.PRIMARY, List.of(QueryColumn.ID, dice.among(SORTABLE))));
			case 1 -> keys.add(new Key(dice.among(KeyKind.UNIQUE_ONES), id));
			case 2 -> {
				if (size <= 20) {
					keys.add(new Key(KeyKind.PRIMARY, List.of(dice.among(SORTABLE))));
				}
			}
			case 3, 4 -> keys.add(new Key(KeyKind.IDENTITY, id));
			default -> keys.add(new Key(KeyKind.PRIMARY, id));
		}
		for (int i = dice.below(3); i > 0; i--) {
			keys.add(new Key(dice.among(KeyKind.UNIQUE_ONES),
					Stream.generate(() -> dice.among(SORTABLE)).limit(1 + dice.below(2)).distinct().toList()));
		}
		return keys;
	}

	private static List<String> indexes(Dice dice) {
		List<String> indexes = new ArrayList<>();
		if (!dice.oneIn(3)) {
			indexes.add(dice.of("(parent)", "(parent)", "(parent, created)", "(parent, id)"));
		}
		for (int i = dice.oneIn(5) ? 0 : dice.below(12); i > 0; i--) {
			String first = dice.among(SORTABLE).sql();
			indexes.add(switch (dice.below(10)) {
				case 0, 1 -> "(" + first + ", " + dice.among(SORTABLE).sql() + dice.of("", " desc") + ")";
				case 2, 3 -> "(" + first + dice.of(", id)", " desc, id desc)", ", n)");
				case 4 -> "(" + first + ") where " + dice.of("active", first + " is not null", "qty = 1");
				case 5 -> dice.of("(lower(name))", "((doc ->> 's'))", "(date_trunc('month', created))",
						"(name collate \"C\")", "((price * qty))", "((qty % 3))");
				default -> "(" + first + ")";
			});
		}
		return indexes;
	}

	private Map<QueryColumn, String> row(int n, int size, Dice dice) {
		Map<QueryColumn, String> row = new EnumMap<>(QueryColumn.class);
		for (QueryColumn column : QueryColumn.values()) {
			if (this.required.contains(column) || !dice.oneIn(5)) {
				row.put(column, dice.oneIn(2) ? column.skewed(dice) : dice.among(column.texts));
			}
		}
		row.put(QueryColumn.N, Integer.toString(n));
		if (row.containsKey(QueryColumn.ID)) {
			// the rows are not stored in the order of their ids
			int id = (n % 2 == 0) ? n : size + size % 2 - n;
			row.put(QueryColumn.ID, Integer.toString((hasUniqueId() || dice.oneIn(2)) ? id : 1 + dice.below(5)));
		}
		return row;
	}

	/**
	 * Add a row. Where a key has its values already, it gets a NULL, or is left out.
	 */
	private void add(Map<QueryColumn, String> row, Set<List<Object>> taken) {
		for (Key key : this.keys) {
			boolean exempt = key.kind() == KeyKind.PARTIAL && !"true".equals(row.get(QueryColumn.ACTIVE));
			if (exempt || !row.keySet().containsAll(key.columns())) {
				continue;
			}
			List<String> values = key.columns().stream().map((column) -> column.identity(row.get(column))).toList();
			if (!taken.add(List.of(key, values))) {
				if (this.required.contains(key.columns().getLast())) {
					return;
				}
				row.remove(key.columns().getLast());
			}
		}
		this.rows.add(row);
	}

	/**
	 * Return the columns on which PostgreSQL lets all others depend, or none.
	 */
	List<QueryColumn> primaryKey() {
		return this.keys.stream()
			.filter((key) -> key.kind().isPrimary())
			.flatMap((key) -> key.columns().stream())
			.toList();
	}

	boolean hasUniqueId() {
		return this.keys.stream()
			.anyMatch((key) -> key.kind() != KeyKind.PARTIAL && key.columns().equals(List.of(QueryColumn.ID)));
	}

	boolean isIndexed(QueryColumn column) {
		return this.keys.stream().anyMatch((key) -> key.columns().contains(column))
				|| this.indexes.stream().anyMatch((index) -> index.contains(column.sql()));
	}

	boolean leadsIndex(QueryColumn column) {
		return this.keys.stream().anyMatch((key) -> key.columns().getFirst() == column)
				|| this.indexes.stream().anyMatch((index) -> index.matches("\\(" + column.sql() + "\\b.*"));
	}

	QueryTable withRows(List<Map<QueryColumn, String>> rows) {
		return new QueryTable(this.name, this.required, this.keys, this.indexes, rows);
	}

	QueryTable withIndexes(List<String> indexes) {
		return new QueryTable(this.name, this.required, this.keys, indexes, this.rows);
	}

	/**
	 * Return the statements that create and fill the table.
	 * @param older the columns to add with verbatim SQL, which makes them like those of
	 * an earlier release
	 */
	List<String> script(Set<QueryColumn> older) {
		List<String> parts = new ArrayList<>();
		List<String> later = new ArrayList<>();
		for (QueryColumn column : QueryColumn.values()) {
			String definition = column.sql() + " " + column.declaration
					+ (this.required.contains(column) ? " not null" : "");
			if (older.contains(column)) {
				later.add(QuerySchema.VERBATIM + "alter table " + this.name + " add column " + definition);
			}
			else {
				boolean identity = column == QueryColumn.ID
						&& this.keys.stream().anyMatch((key) -> key.kind() == KeyKind.IDENTITY);
				parts.add(definition + (identity ? " generated by default as identity" : ""));
			}
		}
		for (Key key : this.keys) {
			String columns = key.columns().stream().map(QueryColumn::sql).collect(Collectors.joining(", "));
			if (key.kind() == KeyKind.INDEX || key.kind() == KeyKind.PARTIAL) {
				later.add("create unique index on " + this.name + " " + key.kind().sql.formatted(columns));
			}
			else if (key.columns().stream().anyMatch(older::contains)) {
				later.add("alter table " + this.name + " add " + key.kind().sql.formatted(columns));
			}
			else {
				parts.add(key.kind().sql.formatted(columns));
			}
		}
		later.addFirst("create table " + this.name + " (" + String.join(", ", parts) + ")");
		this.indexes.forEach((index) -> later.add("create index on " + this.name + " " + index));
		String names = Stream.of(QueryColumn.values()).map(QueryColumn::sql).collect(Collectors.joining(", "));
		if (!this.rows.isEmpty()) {
			later.add(this.rows.stream()
				.map((row) -> Stream.of(QueryColumn.values())
					.map((column) -> column.literal(row.get(column)))
					.collect(Collectors.joining(", ", "(", ")")))
				.collect(Collectors.joining(",\n", "insert into " + this.name + " (" + names + ") values\n", "")));
		}
		return later;
	}

	record Key(KeyKind kind, List<QueryColumn> columns) {
	}

	enum KeyKind {

		PRIMARY("primary key (%s)"), IDENTITY("primary key (%s)"), CONSTRAINT("unique (%s)"),
		DEFERRED("unique (%s) deferrable initially deferred"), INDEX("(%s)"), PARTIAL("(%s) where active");

		static final List<KeyKind> UNIQUE_ONES = List.of(CONSTRAINT, DEFERRED, INDEX, PARTIAL);

		private final String sql;

		KeyKind(String sql) {
			this.sql = sql;
		}

		boolean isPrimary() {
			return this == PRIMARY || this == IDENTITY;
		}

	}

}
