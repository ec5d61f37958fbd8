package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A generated table with its rows. All tables have columns of the same names and types,
 * but of other sizes and with other defaults and indexes.
 *
 * @param defaults the literals of the columns that have a default
 * @param rows the values of each row; its id is its position, from 1
 */
record Table(String name, List<Column> columns, Map<Column, Node> defaults, List<String> indexes,
		List<Map<Column, Node>> rows) {

	static Table generate(String name, int rowCount, Dice dice, Values values) {
		String precision = dice.of("(6)", "(3)", "(0)");
		int length = 6 + dice.below(20);
		List<Column> columns = List.of(decimal("price", 8 + dice.below(8), 2, dice),
				dice.oneIn(4) ? new Column("rate", Type.DECIMAL, "numeric(19,4)", 15, 4)
						: decimal("rate", 7 + dice.below(9), dice.below(7), dice),
				decimal("total", dice.oneIn(2) ? 38 : 19 + dice.below(10), dice.oneIn(2) ? 2 : dice.below(9), dice),
				new Column("qty", Type.INTEGER, dice.of("integer", "int"), 32, 0),
				new Column("big", Type.INTEGER, "bigint", 64, 0),
				new Column("name", Type.TEXT, dice.of("varchar(", "character varying(") + length + ")", length, 0),
				new Column("note", Type.TEXT, "varchar(255)", 255, 0),
				new Column("active", Type.BOOLEAN, dice.of("boolean", "bool")), new Column("due", Type.DATE, "date"),
				new Column("opens", Type.TIME, dice.of("time", "time(6)")),
				new Column("created", Type.TIMESTAMP,
						dice.of("timestamp", "timestamp" + precision, "timestamp without time zone")),
				new Column("seen", Type.INSTANT,
						dice.of("timestamp with time zone", "timestamptz", "timestamptz" + precision)),
				new Column("ref", Type.UUID, "uuid"), new Column("doc", Type.JSON, "jsonb"),
				new Column("data", Type.BINARY, "bytea"));
		Map<Column, Node> defaults = new LinkedHashMap<>();
		for (Column column : columns) {
			if (dice.oneIn(4)) {
				defaults.put(column, values.literal(column.type(), values.fitting(column)));
			}
		}
		return withRows(name, columns, defaults, rowCount, dice,
				(column) -> values.spell(column.type(), values.fitting(column)));
	}

	static Table withRows(String name, List<Column> columns, Map<Column, Node> defaults, int rowCount, Dice dice,
			Function<Column, Node> values) {
		List<String> indexes = new ArrayList<>();
		if (!dice.oneIn(3)) {
			columns.stream().filter((column) -> dice.oneIn(2)).map(Column::name).forEach(indexes::add);
			Stream.of("lower(name)", "upper(note)", "created, id", "active, seen")
				.filter((key) -> dice.oneIn(2))
				.forEach(indexes::add);
		}
		List<Map<Column, Node>> rows = new ArrayList<>();
		while (rows.size() < rowCount) {
			Map<Column, Node> row = new LinkedHashMap<>();
			for (Column column : columns) {
				if (!defaults.containsKey(column) || dice.oneIn(2)) {
					row.put(column, values.apply(column));
				}
			}
			rows.add(row);
		}
		return new Table(name, columns, defaults, indexes, rows);
	}

	private static Column decimal(String name, int precision, int scale, Dice dice) {
		return new Column(name, Type.DECIMAL, dice.of("numeric(", "decimal(") + precision + "," + scale + ")",
				precision, scale);
	}

	List<Node> scope(String alias) {
		return this.columns.stream().map((column) -> column.in(alias)).toList();
	}

	/**
	 * Return the table with only some columns.
	 */
	Table narrowed(Predicate<String> mentions) {
		return new Table(this.name, this.columns.stream().filter((column) -> mentions.test(column.name())).toList(),
				this.defaults,
				this.indexes.stream().filter((key) -> mentions.test(key.replaceAll("\\w+\\(|\\)|,.*", ""))).toList(),
				this.rows);
	}

	String definition(Database database) {
		StringBuilder sql = new StringBuilder("create table " + this.name + " (id bigint primary key");
		for (Column column : this.columns) {
			sql.append(", ").append(column.name()).append(" ").append(database.declaration(column));
			if (this.defaults.containsKey(column)) {
				sql.append(" default ").append(this.defaults.get(column).sql());
			}
		}
		return sql + ")";
	}

	List<String> indexDefinitions() {
		return this.indexes.stream()
			.map((key) -> "create index " + this.name + "_" + key.replaceAll("\\W+", "_") + " on " + this.name + " ("
					+ key + ")")
			.toList();
	}

	Node insert(int id) {
		return insert(Node.text(Integer.toString(id)), this.rows.get(id - 1));
	}

	Node insert(Node id, Map<Column, Node> row) {
		List<Column> given = this.columns.stream().filter(row::containsKey).toList();
		String names = given.stream().map((column) -> ", " + column.name()).collect(Collectors.joining());
		return Node.text("insert into " + this.name + " (id" + names + ") values (§)",
				Node.list(Stream.concat(Stream.of(id), given.stream().map(row::get)).toList()));
	}

	/**
	 * Return the query that reads some columns of all rows.
	 */
	Node read(List<Column> some) {
		return Node.text("select §, § from " + this.name + " a order by a.id", Node.of(Type.INTEGER, "a.id").result(),
				Node.list(some.stream().map((column) -> column.in("a.").result()).toList()));
	}

}
