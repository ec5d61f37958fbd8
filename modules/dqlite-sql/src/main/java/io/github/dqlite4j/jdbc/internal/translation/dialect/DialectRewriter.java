package io.github.dqlite4j.jdbc.internal.translation.dialect;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Spelling;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;

/**
 * Writes the spellings of other databases as the calls and clauses for which the rules of
 * translation exist: {@code a::int} becomes {@code pg_cast(a, 'int')}. A schema keeps
 * such text as what a default or a view means.
 */
public final class DialectRewriter {

	/**
	 * The parts that are replaced, by their start. A part replaces those inside it.
	 */
	private final NavigableMap<Integer, Map.Entry<Place, String>> parts = new TreeMap<>();

	private DialectRewriter() {
	}

	/**
	 * Parse a statement. If it has foreign spellings, the result is that of the text
	 * without them.
	 */
	public static Parsed<Statement> statement(String sql, Catalog catalog) throws SQLException {
		return of(StatementParser.read(sql), catalog);
	}

	public static Parsed<Statement> of(Parsed<Statement> parsed, Catalog catalog) throws SQLException {
		if (parsed.tree() instanceof Statement.Unknown || parsed.spellings().isEmpty()) {
			return parsed;
		}
		String respelled = text(parsed, catalog);
		Statement tree = StatementParser.parse(respelled);
		return new Parsed<>(respelled, tree, List.of(), parsed.tables(),
				(tree instanceof Statement.Unknown unknown) ? unknown.doubt() : parsed.doubt());
	}

	/**
	 * Return an expression without foreign spellings, or as it is if it is not
	 * understood.
	 */
	public static String expression(String sql) throws SQLException {
		Parsed<Expression> parsed = StatementParser.readExpression(sql);
		return (parsed.doubt() == null) ? text(parsed, Catalog.NONE) : sql;
	}

	private static String text(Parsed<?> parsed, Catalog catalog) throws SQLException {
		DialectRewriter text = new DialectRewriter();
		ExpressionRewriter expressions = new ExpressionRewriter(text);
		QueryRewriter queries = new QueryRewriter(text, expressions, catalog);
		DmlRewriter writes = new DmlRewriter(text, catalog);
		for (Spelling spelling : parsed.spellings()) {
			if (spelling instanceof DialectExpression expression) {
				text.put(spelling.place(), expressions.of(expression));
			}
			else if (!queries.put(spelling)) {
				writes.put(spelling);
			}
		}
		return text.of(new Place(parsed.sql(), 0, parsed.sql().length()));
	}

	static String list(List<String> names) {
		return names.stream().map(Quoting::identifier).collect(Collectors.joining(", "));
	}

	void put(Place place, String text) {
		this.parts.subMap(place.start(), place.end()).clear();
		this.parts.put(place.start(), Map.entry(place, text));
	}

	/**
	 * Add a text behind a token, or behind the part that ends with it.
	 */
	void append(Place token, String text) {
		Map.Entry<Integer, Map.Entry<Place, String>> last = this.parts.floorEntry(token.start());
		if (last != null && last.getValue().getKey().end() == token.end()) {
			put(last.getValue().getKey(), last.getValue().getValue() + text);
		}
		else {
			put(token, token.text() + text);
		}
	}

	/**
	 * Return the text of a place, with its respelled parts.
	 */
	String of(Place place) throws SQLException {
		Splice text = new Splice(place);
		this.parts.subMap(place.start(), place.end())
			.values()
			.forEach((part) -> text.put(part.getKey(), part.getValue()));
		return text.text();
	}

	String of(Expression expression) throws SQLException {
		return of(expression.place());
	}

}
