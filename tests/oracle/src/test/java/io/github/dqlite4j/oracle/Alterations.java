package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.github.dqlite4j.oracle.ModelTable.Field;
import io.github.dqlite4j.oracle.ModelTable.Rule;

import static io.github.dqlite4j.oracle.ModelTable.NULL;

/**
 * Random changes of filled tables, with what they should do. Inserts and deletes between
 * them show which defaults, constraints and ids the tables have.
 */
final class Alterations {

	private static final int TABLES = 3;

	private static final List<String> TYPES = List.of("int", "int", "bigint", "text", "varchar(9)", "varchar(1)");

	private final Random random;

	private final List<Step> steps = new ArrayList<>();

	private List<ModelTable> tables = new ArrayList<>();

	private int names;

	/**
	 * The last ID of a row if inserts name their IDs, as they must on branches, or else
	 * 0.
	 */
	private int lastId;

	private Alterations(long seed) {
		this.random = new Random(seed * 0x9E3779B97F4A7C15L);
		for (int i = 0; i < TABLES; i++) {
			this.tables.add(new ModelTable("t" + i));
			record("create table t" + i + " (id serial primary key)", true);
		}
	}

	/**
	 * Return the statements for an empty database.
	 */
	static List<Step> of(long seed, int count) {
		Alterations alterations = new Alterations(seed);
		while (alterations.steps.size() < count) {
			alterations.next();
		}
		return alterations.steps;
	}

	/**
	 * Return a source of statements that succeed, for {@link MergedMigrationTests}.
	 */
	static Alterations forBranches(long seed) {
		Alterations alterations = new Alterations(seed);
		alterations.lastId = 1;
		return alterations;
	}

	/**
	 * Return the statements that create and fill the tables.
	 */
	List<String> start() {
		List<String> statements = new ArrayList<>(this.steps.stream().map(Step::sql).toList());
		statements.addAll(accepted(6, this::alter));
		statements.addAll(accepted(12, this::insert));
		return statements;
	}

	/**
	 * Return writes that the tables of the model do not get.
	 */
	List<String> writesElsewhere(int count) {
		List<ModelTable> before = copy();
		List<String> writes = accepted(count, (number) -> switch (this.random.nextInt(5)) {
			case 0 -> delete(number);
			case 1, 2 -> update(number);
			default -> insert(number);
		});
		this.tables = before;
		return writes;
	}

	List<String> migration(int count) {
		return accepted(count, (number) -> switch (this.random.nextInt(12)) {
			case 0 -> rename(number);
			case 1 -> insert(number);
			case 2, 3, 4 -> calculate(number);
			case 5 -> fillNulls(number);
			default -> alter(number);
		});
	}

	/**
	 * Go on with the rows that a database has.
	 */
	void take(Map<String, List<String>> content) {
		for (ModelTable table : this.tables) {
			table.rows.clear();
			for (String line : content.get(table.name)) {
				String[] values = line.split("\\|");
				Map<Integer, String> row = new HashMap<>();
				table.fields.keySet().forEach((key) -> row.put(key, values[row.size() + 1]));
				table.rows.put(Integer.valueOf(values[0]), row);
			}
		}
	}

	private List<String> accepted(int count, Function<Integer, String> statement) {
		List<String> statements = new ArrayList<>();
		for (int attempt = 0; statements.size() < count && attempt < 1000; attempt++) {
			List<ModelTable> before = copy();
			String sql = statement.apply(this.random.nextInt(TABLES));
			if (!sql.isEmpty() && isValid()) {
				statements.add(sql);
			}
			else {
				this.tables = before;
			}
		}
		return statements;
	}

	private String update(int number) {
		ModelTable table = this.tables.get(number);
		if (table.rows.isEmpty() || table.fields.isEmpty()) {
			return "";
		}
		int id = any(List.copyOf(table.rows.keySet()));
		int key = any(List.copyOf(table.fields.keySet()));
		Field field = table.fields.get(key);
		String value = value(field);
		table.rows.get(id).put(key, value);
		return "update " + table.name + " set " + field.name() + " = " + field.literal(value) + " where id = " + id;
	}

	/**
	 * Give a column other values, and keep its type.
	 */
	private String calculate(int number) {
		ModelTable table = this.tables.get(number);
		if (table.fields.isEmpty()) {
			return "";
		}
		int key = any(List.copyOf(table.fields.keySet()));
		Field field = table.fields.get(key);
		table.rows.forEach((id, row) -> row.compute(key, (same, value) -> value.equals(NULL) ? NULL
				: field.isText() ? value + "0" : Long.toString(Long.parseLong(value) + id)));
		return "alter table " + table.name + " alter " + field.name() + " type " + field.type() + " using "
				+ field.name() + (field.isText() ? " || '0'" : " + id");
	}

	private String fillNulls(int number) {
		ModelTable table = this.tables.get(number);
		if (table.fields.isEmpty()) {
			return "";
		}
		int key = any(List.copyOf(table.fields.keySet()));
		Field field = table.fields.get(key);
		List<String> ids = new ArrayList<>(List.of("0"));
		table.rows.forEach((id, row) -> {
			if (row.replace(key, NULL, "2")) {
				ids.add(id.toString());
			}
		});
		table.fields.put(key, new Field(field.name(), field.type(), true, field.defaultValue()));
		return "update %1$s set %2$s = %3$s where id in (%4$s); alter table %1$s alter %2$s set not null"
			.formatted(table.name, field.name(), field.literal("2"), String.join(", ", ids));
	}

	private List<ModelTable> copy() {
		return this.tables.stream().map(ModelTable::copy).collect(Collectors.toList());
	}

	private void record(String sql, boolean accepted) {
		Map<String, List<String>> content = new LinkedHashMap<>();
		this.tables.forEach((table) -> content.put(table.name, table.content()));
		this.steps.add(new Step(sql, accepted, content));
	}

	private boolean isValid() {
		return this.tables.stream().allMatch((table) -> table.isValid(this.tables));
	}

	private void next() {
		List<ModelTable> before = copy();
		int number = this.random.nextInt(TABLES);
		int choice = this.random.nextInt(100);
		String sql = (choice < 45) ? alter(number) : (choice < 85) ? insert(number)
				: (choice < 92) ? delete(number) : (choice < 98) ? rename(number) : empty(number);
		boolean accepted = !sql.isEmpty() && isValid();
		this.tables = accepted ? this.tables : before;
		if (!sql.isEmpty()) {
			record(sql, accepted);
		}
	}

	private <T> T any(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	/**
	 * A text always fits its column.
	 */
	private String value(Field field) {
		return any(field.type().equals("varchar(1)") ? List.of(NULL, "2", "3", "x") : field.isText()
				? List.of(NULL, "1", "2", "3", "4", "12", "x") : List.of(NULL, "1", "2", "3", "4", "5", "12"));
	}

	/**
	 * PostgreSQL uses up an id for an insert that fails, so that one names its id.
	 */
	private String insert(int number) {
		ModelTable table = this.tables.get(number);
		Map<Integer, String> row = new HashMap<>();
		Map<String, String> given = new LinkedHashMap<>();
		table.fields.forEach((key, field) -> {
			row.put(key, field.defaultValue());
			if (this.random.nextInt(3) > 0) {
				row.put(key, value(field));
				given.put(field.name(), field.literal(row.get(key)));
			}
		});
		table.nextId = (this.lastId > 0) ? ++this.lastId : table.nextId;
		table.rows.put(table.nextId, row);
		if (this.lastId > 0) {
			given.put("id", Integer.toString(table.nextId));
		}
		else if (!isValid()) {
			// an insert that fails may leave a gap, unless its ID is below all others
			given.put("id", "-1");
		}
		table.nextId++;
		return "insert into " + table.name + (given.isEmpty() ? " default values"
				: " (" + String.join(", ", given.keySet()) + ") values (" + String.join(", ", given.values()) + ")");
	}

	private String delete(int number) {
		ModelTable table = this.tables.get(number);
		if (table.rows.isEmpty()) {
			return "";
		}
		int id = any(List.copyOf(table.rows.keySet()));
		Set<Map<Integer, String>> touched = Collections.newSetFromMap(new IdentityHashMap<>());
		return delete(number, id, touched) ? "delete from " + table.name + " where id = " + id : "";
	}

	/**
	 * Return whether no row is reached twice, where the order of the keys would matter.
	 */
	private boolean delete(int parent, int id, Set<Map<Integer, String>> touched) {
		this.tables.get(parent).rows.remove(id);
		boolean clear = true;
		for (int number = 0; number < TABLES; number++) {
			ModelTable child = this.tables.get(number);
			for (Rule rule : child.rules.stream().filter((each) -> each.parent() == parent).toList()) {
				for (Integer key : List.copyOf(child.rows.keySet())) {
					Map<Integer, String> row = child.rows.get(key);
					if (row == null || !row.get(rule.fields().get(0)).equals(Integer.toString(id))) {
						continue;
					}
					clear &= touched.add(row);
					if (rule.onDelete().equals("cascade")) {
						clear &= child.rules.stream()
							.filter((each) -> each.parent() >= 0)
							.allMatch((each) -> each.onDelete().equals("cascade"));
						clear &= delete(number, key, touched);
					}
					else if (rule.onDelete().equals("set null")) {
						row.put(rule.fields().get(0), NULL);
					}
				}
			}
		}
		return clear;
	}

	private String rename(int number) {
		ModelTable table = this.tables.get(number);
		String start = "alter table " + table.name + " rename ";
		String name = "n" + this.names++;
		int choice = this.random.nextInt(3);
		if (choice == 0 && !table.fields.isEmpty()) {
			int key = any(List.copyOf(table.fields.keySet()));
			Field field = table.fields.get(key);
			table.fields.put(key, new Field(name, field.type(), field.notNull(), field.defaultValue()));
			return start + field.name() + " to " + name;
		}
		if (choice == 1 && !table.rules.isEmpty()) {
			Rule rule = table.rules.remove(this.random.nextInt(table.rules.size()));
			table.rules.add(new Rule(name, rule.kind(), rule.fields(), rule.parent(), rule.onDelete()));
			return start + "constraint " + rule.name() + " to " + name;
		}
		table.name = name;
		return start + "to " + name;
	}

	private String empty(int number) {
		String name = this.tables.get(number).name;
		if (this.random.nextBoolean()) {
			this.tables.set(number, new ModelTable(name));
			this.tables.forEach((table) -> table.rules.removeIf((rule) -> rule.parent() == number));
			return "drop table " + name + " cascade; create table " + name + " (id serial primary key)";
		}
		boolean restarts = this.random.nextBoolean();
		truncate(number, restarts, new HashSet<>());
		return "truncate " + name + (restarts ? " restart identity" : "") + " cascade";
	}

	private void truncate(int parent, boolean restarts, Set<Integer> seen) {
		ModelTable table = this.tables.get(parent);
		table.rows.clear();
		table.nextId = restarts ? 1 : table.nextId;
		for (int number = 0; number < TABLES; number++) {
			if (this.tables.get(number).rules.stream().anyMatch((rule) -> rule.parent() == parent)
					&& seen.add(number)) {
				truncate(number, restarts, seen);
			}
		}
	}

	/**
	 * Each action has columns of its own, because PostgreSQL runs them in another order.
	 */
	private String alter(int number) {
		ModelTable table = this.tables.get(number);
		List<Integer> free = new ArrayList<>(table.fields.keySet());
		Collections.shuffle(free, this.random);
		List<String> actions = new ArrayList<>();
		for (int count = 1 + this.random.nextInt(3); count > 0; count--) {
			boolean adds = free.isEmpty() || table.fields.size() < 5 && this.random.nextInt(4) == 0;
			actions.add(adds ? addColumn(table) : change(table, free.remove(0), free));
		}
		actions.removeIf(String::isEmpty);
		return actions.isEmpty() ? "" : "alter table " + table.name + " " + String.join(", ", actions);
	}

	private String addColumn(ModelTable table) {
		int key = this.names++;
		Field plain = new Field("c" + key, any(TYPES), this.random.nextInt(5) == 0, NULL);
		Field field = new Field(plain.name(), plain.type(), plain.notNull(), value(plain));
		table.fields.put(key, field);
		table.rows.values().forEach((row) -> row.put(key, field.defaultValue()));
		String rule = this.random.nextBoolean() ? addRule(table, List.of(key), true) : "";
		return "add " + field.name() + " " + field.type() + (field.notNull() ? " not null" : "")
				+ (field.defaultValue().equals(NULL) ? "" : " default " + field.literal(field.defaultValue())) + " "
				+ rule;
	}

	private String change(ModelTable table, int key, List<Integer> free) {
		Field field = table.fields.get(key);
		String start = "alter " + field.name();
		List<Rule> rules = table.rules.stream().filter((rule) -> rule.fields().contains(key)).toList();
		rules.forEach((rule) -> free.removeAll(rule.fields()));
		int choice = this.random.nextInt(12);
		if (choice == 0) {
			table.fields.remove(key);
			table.rules.removeAll(rules);
			return "drop column " + field.name();
		}
		if (choice == 1) {
			table.fields.put(key, new Field(field.name(), field.type(), !field.notNull(), field.defaultValue()));
			return start + (field.notNull() ? " drop" : " set") + " not null";
		}
		if (choice == 2) {
			String value = value(field);
			table.fields.put(key, new Field(field.name(), field.type(), field.notNull(), value));
			return start + (value.equals(NULL) ? " drop default" : " set default " + field.literal(value));
		}
		if (choice < 6) {
			boolean numeric = rules.stream().anyMatch((rule) -> !rule.kind().equals("key"));
			Field next = new Field(field.name(), any(numeric ? TYPES.subList(1, 3) : TYPES), field.notNull(), NULL);
			table.fields.put(key, next);
			return start + " drop default, " + start + " type " + next.type()
					+ ((field.isText() && !next.isText()) ? " using " + field.name() + "::" + next.type() : "");
		}
		if (choice < 9 && !rules.isEmpty()) {
			Rule rule = any(rules);
			table.rules.remove(rule);
			return "drop constraint " + rule.name();
		}
		boolean pair = choice == 9 && !free.isEmpty();
		String rule = addRule(table, pair ? List.of(key, free.remove(0)) : List.of(key), false);
		return rule.isEmpty() ? "" : "add " + rule;
	}

	private String addRule(ModelTable table, List<Integer> keys, boolean inline) {
		boolean onlyUnique = keys.size() > 1 || table.fields.get(keys.get(0)).isText();
		String kind = onlyUnique ? "key" : any(List.of("key", "check", "fkey", "fkey"));
		if (table.rules.stream()
			.anyMatch((rule) -> rule.kind().equals(kind) && Set.copyOf(rule.fields()).equals(Set.copyOf(keys)))) {
			return "";
		}
		List<String> columns = keys.stream().map((key) -> table.fields.get(key).name()).toList();
		boolean named = this.random.nextBoolean();
		String name = named ? "r" + this.names++ : table.name + "_" + String.join("_", columns) + "_" + kind;
		Rule rule = new Rule(name, kind, keys, kind.equals("fkey") ? this.random.nextInt(TABLES) : -1,
				any(List.of("cascade", "set null", "no action")));
		table.rules.add(rule);
		String list = " (" + String.join(", ", columns) + ")";
		return (named ? "constraint " + name + " " : "") + switch (kind) {
			case "key" -> "unique" + (inline ? "" : list);
			case "check" -> "check (" + columns.get(0) + " > 1)";
			default -> (inline ? "" : "foreign key" + list + " ") + "references " + this.tables.get(rule.parent()).name
					+ " on delete " + rule.onDelete();
		};
	}

	/**
	 * A statement.
	 *
	 * @param sql its text
	 * @param accepted whether it succeeds
	 * @param content the rows of each table afterwards
	 */
	record Step(String sql, boolean accepted, Map<String, List<String>> content) {

	}

}
