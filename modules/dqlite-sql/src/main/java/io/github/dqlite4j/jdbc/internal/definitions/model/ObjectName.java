package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The name of a table or index in a statement.
 *
 * @param schema {@code main}, {@code temp}, or empty for either
 * @param text the name without quotes
 */
public record ObjectName(String schema, String text) {

	/**
	 * Return a name as it is written. The names of other schemas that mean this database
	 * are gone by now.
	 */
	public static ObjectName of(Identifier name) {
		return new ObjectName(name.schema(), name.text());
	}

	public static List<ObjectName> of(List<Identifier> names) {
		return names.stream().map(ObjectName::of).toList();
	}

	public static boolean isAmong(String name, Collection<String> names) {
		return names.stream().anyMatch(name::equalsIgnoreCase);
	}

	/**
	 * Return whether two lists have the same names in any order.
	 */
	public static boolean areSame(List<String> left, List<String> right) {
		return left.size() == right.size() && left.stream().allMatch((name) -> isAmong(name, right));
	}

	public static String list(List<String> names) {
		return names.stream().map(Quoting::identifier).collect(Collectors.joining(", "));
	}

	/**
	 * Return the tables of a DROP TABLE.
	 */
	public static List<ObjectName> droppedBy(Definition.Drop drop) {
		return drop.names()
			.stream()
			.map((name) -> drop.temporary() ? new ObjectName("temp", name.text()) : of(name))
			.toList();
	}

	public boolean isIn(String other) {
		return this.schema.isEmpty() || this.schema.equals(other);
	}

	@Override
	public String toString() {
		return this.schema.isEmpty() ? this.text : this.schema + "." + this.text;
	}

}
