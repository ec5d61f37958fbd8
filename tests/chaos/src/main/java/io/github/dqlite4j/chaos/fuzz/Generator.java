package io.github.dqlite4j.chaos.fuzz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.fuzz.Relation.Column;
import io.github.dqlite4j.chaos.fuzz.Sample.Purpose;
import io.github.dqlite4j.chaos.fuzz.Scope.Place;

/**
 * Writes the statements of one seed. Expressions come from the {@link Grammar}, the rest
 * from {@link Queries}, {@link Writes} and {@link Definitions}.
 */
final class Generator {

	/**
	 * A parameter keeps its kind in the text until the statement is complete.
	 */
	private static final Pattern PARAMETER = Pattern.compile("\\?<([A-Z]+)>");

	private final Dice dice;

	private final Queries queries;

	private final Writes writes;

	private final Definitions definitions;

	private boolean translated;

	private int names;

	Generator(Dice dice) {
		this.dice = dice;
		this.queries = new Queries(dice, this);
		this.writes = new Writes(dice, this, this.queries);
		this.definitions = new Definitions(dice, this, this.queries, this.writes);
	}

	/**
	 * Return a statement for a database with these relations.
	 */
	Sample next(List<Relation> relations) {
		this.translated = this.dice.percent(60);
		Scope scope = new Scope(relations, List.of(), "", Place.STATEMENT, this.dice.between(1, 4));
		if (relations.stream().filter((relation) -> relation.is("table")).count() < 3) {
			return sample(Purpose.DEFINITION, this.definitions.table(scope));
		}
		int choice = this.dice.between(1, 100);
		Sample sample = (choice <= 48) ? sample(Purpose.QUERY, this.queries.any(scope).sql())
				: (choice <= 82) ? sample(Purpose.WRITE, this.writes.any(scope))
						: (choice <= 93) ? sample(Purpose.DEFINITION, this.definitions.any(scope))
								: sample(Purpose.COMMAND, command(scope));
		return this.dice.percent(3) ? damaged(sample) : sample;
	}

	private String command(Scope scope) {
		List<Relation> virtual = ofType(scope, "virtual");
		return (!virtual.isEmpty() && this.dice.percent(35))
				? rule("search", scope.about(this.dice.oneOf(virtual), Place.STRING))
				: rule("command", scope.in(Place.STRING));
	}

	private Sample sample(Purpose purpose, String text) {
		Matcher matcher = PARAMETER.matcher(text);
		List<Kind> kinds = matcher.results().map((match) -> Kind.valueOf(match.group(1))).toList();
		return new Sample(purpose, (this.translated ? "" : "/* verbatim */ ") + matcher.replaceAll("?"), kinds);
	}

	private Sample damaged(Sample sample) {
		List<String> words = new ArrayList<>(List.of(sample.sql().split(" ")));
		int at = this.dice.between(0, words.size() - 1);
		switch (this.dice.between(1, 4)) {
			case 1 -> words.remove(at);
			case 2 -> words.add(at, this.dice.oneOf(words));
			case 3 -> Collections.swap(words, at, this.dice.between(0, words.size() - 1));
			default -> words.subList(at, words.size()).clear();
		}
		return new Sample(Purpose.DAMAGED, String.join(" ", words), sample.parameters());
	}

	boolean isTranslated() {
		return this.translated;
	}

	String newName(String prefix) {
		return prefix + ++this.names;
	}

	String rule(String name, Scope scope) {
		return fill(Grammar.choose(this.dice, name, scope.place(), this.translated), scope);
	}

	String fill(String template, Scope scope) {
		return Grammar.fill(this.dice, template, (name) -> part(name, scope));
	}

	String list(int least, int most, Supplier<String> item) {
		return Stream.generate(item).limit(this.dice.between(least, most)).collect(Collectors.joining(", "));
	}

	private String part(String name, Scope scope) {
		return switch (name) {
			case "number", "text", "time", "boolean", "json", "blob", "any" -> expression(Kind.named(name), scope);
			case "concat" -> "||";
			case "open" -> "{";
			case "close" -> "}";
			case "subject" -> scope.subject();
			case "column" -> this.dice.oneOf(scope.columns()).sql();
			case "table", "view", "virtual" -> {
				List<Relation> relations = ofType(scope, name);
				yield relations.isEmpty() ? "missing" : this.dice.oneOf(relations).sql();
			}
			case "new.table" -> newName("t");
			case "new.index" -> newName("i");
			case "new.column" -> newName("c");
			case "write" -> this.writes.any(scope);
			case "query.quoted" -> quoted(scope.only(List.of()).in(Place.STRING).deeper());
			case "query.any" -> this.queries.any(scope.deeper()).sql();
			default -> name.startsWith("query.")
					? this.queries.value(Kind.named(name.substring("query.".length())), scope.deeper())
					: rule(name, scope);
		};
	}

	private String quoted(Scope scope) {
		String sql = this.dice.percent(80) ? this.queries.any(scope).sql() : this.writes.any(scope);
		return "'" + sql.replace("'", "''") + "'";
	}

	static List<Relation> ofType(Scope scope, String type) {
		return scope.relations().stream().filter((relation) -> relation.is(type)).toList();
	}

	String expression(Kind wanted, Scope scope) {
		if (scope.depth() > 0 && this.dice.percent(2)) {
			return "(" + rule("odd", scope.deeper()) + ")";
		}
		if (scope.depth() > 0 && this.dice.percent(45)) {
			return rule(specific(wanted).rule(), scope.deeper());
		}
		List<Column> columns = scope.columns()
			.stream()
			.filter((column) -> wanted == Kind.ANY || column.kind() == wanted)
			.toList();
		if (!columns.isEmpty() && this.dice.percent(75)) {
			return this.dice.oneOf(columns).sql();
		}
		Kind kind = specific(wanted);
		return (scope.place() == Place.STATEMENT && this.dice.percent(20)) ? "?<" + kind + ">"
				: rule(kind.rule() + ".literal", scope);
	}

	private Kind specific(Kind kind) {
		return (kind == Kind.ANY) ? this.dice.oneOf(Kind.SPECIFIC) : kind;
	}

}
