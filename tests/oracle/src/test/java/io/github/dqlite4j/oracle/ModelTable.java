package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A table with a serial id as it should be, for {@link Alterations}. Values are texts,
 * and {@link #NULL} stands for none.
 */
final class ModelTable {

	static final String NULL = "null";

	final Map<Integer, Field> fields = new LinkedHashMap<>();

	final List<Rule> rules = new ArrayList<>();

	/**
	 * The values by id and the number of the field.
	 */
	final Map<Integer, Map<Integer, String>> rows = new TreeMap<>();

	String name;

	int nextId = 1;

	ModelTable(String name) {
		this.name = name;
	}

	ModelTable copy() {
		ModelTable copy = new ModelTable(this.name);
		copy.nextId = this.nextId;
		copy.fields.putAll(this.fields);
		copy.rules.addAll(this.rules);
		this.rows.forEach((id, row) -> copy.rows.put(id, new HashMap<>(row)));
		return copy;
	}

	boolean isValid(List<ModelTable> tables) {
		for (Map.Entry<Integer, Field> field : this.fields.entrySet()) {
			for (Map<Integer, String> row : this.rows.values()) {
				if (!field.getValue().accepts(row.get(field.getKey()))) {
					return false;
				}
			}
		}
		return this.rules.stream().allMatch((rule) -> holds(rule, tables));
	}

	private boolean holds(Rule rule, List<ModelTable> tables) {
		Set<List<String>> seen = new HashSet<>();
		return this.rows.values()
			.stream()
			.map((row) -> rule.fields().stream().map(row::get).toList())
			.filter((values) -> !values.contains(NULL))
			.allMatch((values) -> switch (rule.kind()) {
				case "key" -> seen.add(values);
				case "check" -> Integer.parseInt(values.get(0)) > 1;
				default -> tables.get(rule.parent()).rows.containsKey(Integer.valueOf(values.get(0)));
			});
	}

	/**
	 * Return the rows of {@code select *}.
	 */
	List<String> content() {
		return this.rows.entrySet()
			.stream()
			.map((row) -> row.getKey() + this.fields.keySet()
				.stream()
				.map((field) -> "|" + row.getValue().get(field))
				.collect(Collectors.joining()))
			.toList();
	}

	/**
	 * A column besides the id.
	 */
	record Field(String name, String type, boolean notNull, String defaultValue) {

		boolean isText() {
			return this.type.equals("text") || this.type.startsWith("varchar");
		}

		boolean accepts(String value) {
			if (value.equals(NULL)) {
				return !this.notNull;
			}
			return isText() ? !this.type.equals("varchar(1)") || value.length() == 1 : value.matches("\\d+");
		}

		String literal(String value) {
			return (isText() && !value.equals(NULL)) ? "'" + value + "'" : value;
		}

	}

	/**
	 * A constraint.
	 *
	 * @param name its own name, or PostgreSQL's
	 * @param kind {@code key}, {@code check} or {@code fkey}
	 * @param fields the numbers of its columns
	 * @param parent the number of the table that it refers to, or -1
	 * @param onDelete what a foreign key does
	 */
	record Rule(String name, String kind, List<Integer> fields, int parent, String onDelete) {

	}

}
