package io.github.dqlite4j.oracle;

import java.util.List;

import io.github.dqlite4j.oracle.Node.Trait;

/**
 * A question to both databases.
 *
 * @param query the query, or what reads the table after the write
 * @param write a write that is undone afterwards, or {@code null}
 * @param ordered whether the order of the rows is part of the answer
 * @param classic whether to read with the getters that are older than {@code java.time}
 */
record Case(Node query, Node write, boolean ordered, boolean classic) {

	/**
	 * Return the expressions of the answer's columns.
	 */
	List<Node> results() {
		return results(this.query);
	}

	static List<Node> results(Node statement) {
		return statement.all().filter((node) -> node.is(Trait.RESULT)).map((node) -> node.children().get(0)).toList();
	}

	/**
	 * Return the statement that is tested.
	 */
	Node subject() {
		return (this.write != null) ? this.write : this.query;
	}

	Case withSubject(Node subject) {
		return (this.write != null) ? new Case(this.query, subject, this.ordered, this.classic)
				: new Case(subject, null, this.ordered, this.classic);
	}

	String describe() {
		return ((this.write != null) ? this.write.describe() + "; " : "") + this.query.describe()
				+ (this.classic ? " -- getString, getTimestamp" : "");
	}

}
