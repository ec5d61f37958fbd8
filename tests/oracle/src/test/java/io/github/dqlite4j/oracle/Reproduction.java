package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.github.dqlite4j.oracle.Node.Trait;

/**
 * Makes a case and its rows smaller for as long as the verdict stays the same.
 */
final class Reproduction {

	private static final int MAX_ATTEMPTS = 150;

	private final Scenario scenario;

	private final Session oracle;

	private final Session ours;

	private final Verdict verdict;

	private final List<String> deletions = new ArrayList<>();

	private Case question;

	private int attempts;

	Reproduction(Scenario scenario, Session oracle, Session ours, Case question, Verdict verdict) {
		this.scenario = scenario;
		this.oracle = oracle;
		this.ours = ours;
		this.question = question;
		this.verdict = verdict;
		boolean smaller = true;
		while (smaller) {
			smaller = simplify();
		}
	}

	private boolean simplify() {
		for (Node subject : simpler(this.question.subject())) {
			Case candidate = this.question.withSubject(subject);
			if (this.attempts++ < MAX_ATTEMPTS && fails(candidate)) {
				this.question = candidate;
				return true;
			}
		}
		return false;
	}

	/**
	 * Return the trees in which one expression is replaced by a part of it, or a
	 * condition by one that always holds.
	 */
	private static List<Node> simpler(Node node) {
		List<Node> trees = new ArrayList<>();
		if (node.type() != null && !node.children().isEmpty()) {
			if (node.type() == Type.BOOLEAN) {
				trees.add(Node.of(Type.BOOLEAN, "(1 = 1)"));
			}
			node.all().skip(1).filter((part) -> part.type() == node.type() && !isBare(part)).forEach(trees::add);
		}
		if (node.is(Trait.RESULT)) {
			node.all()
				.skip(2)
				.filter((part) -> part.type() != null && !isBare(part))
				.forEach((part) -> trees.add(node.withChild(0, part)));
		}
		for (int i = 0; i < node.children().size(); i++) {
			for (Node child : simpler(node.children().get(i))) {
				trees.add(node.withChild(i, child));
			}
		}
		return trees;
	}

	/**
	 * Such a value has no type of its own in PostgreSQL.
	 */
	private static boolean isBare(Node node) {
		return (node.is(Trait.LITERAL) || node.is(Trait.PARAMETER)) && node.type().compareTo(Type.TEXT) > 0;
	}

	private boolean fails(Case candidate) {
		return this.verdict.equals(Verdict.of(this.scenario, candidate, this.oracle.answer(candidate, this.deletions),
				this.ours.answer(candidate, this.deletions)));
	}

	/**
	 * Return what similar cases have in common: the types of the innermost operation, and
	 * its operator.
	 */
	String shape() {
		return (this.scenario.hql() ? "HQL " : "SQL ") + operation();
	}

	private String operation() {
		List<Node> operations = this.question.subject()
			.all()
			.filter((node) -> node.type() != null && !node.children().isEmpty())
			.toList();
		if (operations.isEmpty()) {
			return this.question.subject().template().replaceAll(" .*", " ")
					+ this.question.results().stream().map(Node::type).toList();
		}
		Node last = operations.get(operations.size() - 1);
		return last.template().replaceAll(" (<>|[<>]=?|=) ", " = ").replace("not ", "") + " of "
				+ last.children().stream().map(Node::type).distinct().toList();
	}

	String describe() {
		String text = this.question.describe();
		text += text.contains(" v a") ? "\n  " + this.scenario.view() : "";
		String all = text;
		Predicate<String> mentions = (word) -> Pattern.compile("\\b" + word + "\\b").matcher(all).find();
		List<String> lines = new ArrayList<>(List.of("-- " + this.scenario.name()));
		for (Table whole : this.scenario.tables()) {
			if (mentions.test(whole.name())) {
				Table table = whole.narrowed(mentions);
				lines.add(table.definition(this.ours.database)
						+ (table.indexes().isEmpty() ? "" : " -- indexes: " + table.indexes()));
				for (int id = 1; id <= table.rows().size(); id++) {
					this.deletions.add("delete from " + table.name() + " where id = " + id);
					if (!fails(this.question)) {
						this.deletions.remove(this.deletions.size() - 1);
						lines.add(table.insert(id).describe());
					}
				}
			}
		}
		lines.add(text);
		lines.add("PostgreSQL: " + this.oracle.answer(this.question, this.deletions).format());
		lines.add("here:       " + this.ours.answer(this.question, this.deletions).format());
		return "  " + String.join("\n  ", lines);
	}

}
