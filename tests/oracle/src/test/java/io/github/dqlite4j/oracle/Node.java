package io.github.dqlite4j.oracle;

import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A part of a statement. Statements stay trees so that a failing one can be made smaller.
 *
 * @param type the type if it is an expression, otherwise {@code null}
 * @param template the text, with {@code §} for each child
 * @param value the value of a parameter
 */
record Node(Type type, String template, List<Node> children, Object value, Set<Trait> traits) {

	static Node of(Type type, String template, Node... children) {
		return new Node(type, template, List.of(children), null, Set.of());
	}

	static Node text(String template, Node... children) {
		return of(null, template, children);
	}

	static Node list(List<Node> nodes) {
		return text(String.join(", ", Collections.nCopies(nodes.size(), "§")), nodes.toArray(Node[]::new));
	}

	static Node parameter(Type type, Object value) {
		return new Node(type, "?", List.of(), value, Set.of(Trait.PARAMETER, Trait.DECLARED));
	}

	/**
	 * Return this expression as a column of the answer.
	 */
	Node result() {
		return text("§", this).with(Trait.RESULT);
	}

	Node with(Trait trait) {
		Set<Trait> more = EnumSet.of(trait);
		more.addAll(this.traits);
		return new Node(this.type, this.template, this.children, this.value, more);
	}

	boolean is(Trait trait) {
		return this.traits.contains(trait);
	}

	Node withChild(int index, Node child) {
		List<Node> changed = new ArrayList<>(this.children);
		changed.set(index, child);
		return new Node(this.type, this.template, changed, this.value, this.traits);
	}

	/**
	 * Return this node and all below it, in the order of the text.
	 */
	Stream<Node> all() {
		return Stream.concat(Stream.of(this), this.children.stream().flatMap(Node::all));
	}

	List<Node> parameters() {
		return all().filter((node) -> node.is(Trait.PARAMETER)).toList();
	}

	/**
	 * Return whether a column, a parameter or a cast makes this a decimal.
	 */
	boolean isDeclaredDecimal() {
		List<Node> sources = this.template.startsWith("nullif") ? this.children.subList(0, 1) : this.children;
		return this.type == Type.DECIMAL && (is(Trait.DECLARED) || sources.stream().anyMatch(Node::isDeclaredDecimal));
	}

	String sql() {
		return write((parameter) -> "?");
	}

	/**
	 * Return the text with each parameter's class and value in its place.
	 */
	String describe() {
		return write((parameter) -> "?{" + describe(parameter.value()) + "}");
	}

	private static String describe(Object value) {
		if (value instanceof byte[] bytes) {
			return "byte[] " + HexFormat.of().formatHex(bytes);
		}
		if (value instanceof Timestamp timestamp) {
			return "Timestamp " + timestamp.toInstant();
		}
		return (value != null) ? value.getClass().getSimpleName() + " " + value : "null";
	}

	String write(Function<Node, String> parameters) {
		if (this.children.isEmpty()) {
			return is(Trait.PARAMETER) ? parameters.apply(this) : this.template;
		}
		String[] parts = this.template.split("§", -1);
		StringBuilder text = new StringBuilder(parts[0]);
		for (int i = 0; i < this.children.size(); i++) {
			text.append(this.children.get(i).write(parameters)).append(parts[i + 1]);
		}
		return text.toString();
	}

	enum Trait {

		PARAMETER, COLUMN, LITERAL,

		/**
		 * Has its type from a column, a parameter or a cast.
		 */
		DECLARED,

		/**
		 * Its only child is a column of the answer.
		 */
		RESULT,

		/**
		 * Returns any one of several equal values, such as 1.0 and 1.00.
		 */
		PICKS

	}

}
