package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.DoubleText;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin.Addition;

/**
 * Gives the nodes of one statement their {@link Origin}. A node has the additions that
 * were noted between the start and the end of its translation.
 */
public final class Origins {

	private final Analysis analysis;

	private final List<Addition> additions = new ArrayList<>();

	Origins(Analysis analysis) {
		this.analysis = analysis;
	}

	/**
	 * Return the mark for a node whose translation starts now.
	 */
	public int mark() {
		return this.additions.size();
	}

	/**
	 * Note an addition, and return its SQL.
	 */
	public String add(Addition addition, String sql) {
		this.additions.add(addition);
		return sql;
	}

	/**
	 * Note a copy of a query, which has the copies inside that query again.
	 */
	public void repeat(Origin query) {
		this.additions.addAll(Collections.nCopies(query.repeatedQueries() + 1, Addition.REPEATED_QUERY));
	}

	public Origin of(Expression node, int mark) {
		Facts facts = this.analysis.of(node);
		return new Origin(node, facts.traits(), since(mark), facts.doubleText());
	}

	public Origin of(Query query, int mark) {
		return new Origin(null, this.analysis.of(query).traits(), since(mark), DoubleText.POSSIBLE);
	}

	private List<Addition> since(int mark) {
		return (mark == mark()) ? List.of() : List.copyOf(this.additions.subList(mark, mark()));
	}

}
