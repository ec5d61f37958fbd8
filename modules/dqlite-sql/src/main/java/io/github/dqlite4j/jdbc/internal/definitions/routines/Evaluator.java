package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.definitions.pgcatalog.CatalogViews;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Selection;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Routine;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * Runs the queries and expressions of a DO block, and assigns their results to its
 * variables. The engine calculates and converts all values.
 *
 * @param session the connection
 * @param variables those of the block
 */
record Evaluator(SchemaSession session, Variables variables) {

	/**
	 * Add a variable to the innermost block. Its first value can't use it yet.
	 */
	void declare(Routine.Declaration declaration) throws SQLException {
		Place value = declaration.value();
		if (declaration.type().equalsIgnoreCase("record") && value == null) {
			this.variables.add(declaration.name(), new Variable.Row());
			return;
		}
		Variable.Scalar variable = new Variable.Scalar(declaration, this.session);
		variable.set((value != null) ? converted(value.text(), variable) : null);
		this.variables.add(declaration.name(), variable);
	}

	void assign(String name, String expression) throws SQLException {
		Variable.Scalar variable = scalar(name);
		variable.set(converted(expression, variable));
	}

	/**
	 * Assign a row to a record, or its first values to some variables.
	 * @param index the position of the row. Where there is none, all values are NULL
	 */
	void assign(List<String> targets, Rows rows, int index) throws SQLException {
		List<TypedValue> values = rows.get(index);
		if (targets.size() == 1 && this.variables.target(targets.get(0)) instanceof Variable.Row row) {
			row.set(rows.selection.names(), values);
			return;
		}
		for (int i = 0; i < targets.size(); i++) {
			Variable.Scalar variable = scalar(targets.get(i));
			TypedValue value = (i < values.size()) ? values.get(i) : TypedValue.NULL;
			boolean fits = value.text() == null || value.type().equalsIgnoreCase(variable.cast());
			variable.set(fits ? value.text() : converted(value.sql(), variable));
		}
	}

	private Variable.Scalar scalar(String name) throws SQLException {
		if (this.variables.target(name) instanceof Variable.Scalar scalar) {
			return scalar;
		}
		throw Refusals.unsupported("This assignment to the record " + name, "make it the only target of a SELECT INTO");
	}

	private @Nullable String converted(String expression, Variable.Scalar variable) throws SQLException {
		return value("(" + expression + ")::" + variable.cast()).text();
	}

	private TypedValue value(String expression) throws SQLException {
		return select("SELECT (" + expression + ")", 1).get(0).get(0);
	}

	boolean holds(String condition) throws SQLException {
		return "1".equals(value("CASE WHEN (" + condition + ") THEN 1 ELSE 0 END").text());
	}

	/**
	 * Return a value as RAISE shows it. A message may also show what the catalog only
	 * guesses.
	 */
	String shown(String expression) throws SQLException {
		TypedValue value = typed(run(this.variables.substitute("SELECT (" + expression + ")"), 1)).get(0).get(0);
		String text = value.type().matches("float8|timestamptz") ? value(value.sql() + "::text").text() : value.text();
		return Objects.requireNonNullElse(text, "<NULL>");
	}

	/**
	 * Run a query. One of the catalog must have the same result however the schema was
	 * declared.
	 * @param limit the most rows to read
	 */
	Rows select(String written, int limit) throws SQLException {
		Set<String> unknown = new TreeSet<>();
		Selection first = null;
		for (String reading : CatalogViews.readings(this.variables.substitute(written), this.session, unknown)) {
			Selection selection = run(reading, limit);
			if (first != null && !first.rows().equals(selection.rows())) {
				throw Refusals.unsupported("The query " + Place.shown(written),
						"the database does not record " + String.join(" or ", unknown) + ": remove the query");
			}
			first = selection;
		}
		return typed(Objects.requireNonNull(first));
	}

	private Selection run(String sql, int limit) throws SQLException {
		SqlStatement query = SchemaNames.parse(sql).get(0);
		boolean writes = query.kind().countsRows() || query.kind() == StatementKind.RETURNING
				|| query.has(SqlStatement.Trait.WRITES_INSIDE_WITH);
		if (writes || query.parameterCount() > 0) {
			throw Refusals.unsupported("In a DO block, the result of " + Place.shown(sql),
					"only a query without parameters can fill variables: select the rows with FOR UPDATE first, and then write them by their keys");
		}
		return this.session.select(query, limit);
	}

	private Rows typed(Selection selection) throws SQLException {
		List<String> types = new ArrayList<>();
		for (ResultType type : selection.types()) {
			types.add(TypedValue.typeOf(type, this.session));
		}
		return new Rows(selection, types);
	}

	/**
	 * The result of a query, with the names of the types of its columns.
	 */
	record Rows(Selection selection, List<String> types) {

		int size() {
			return this.selection.rows().size();
		}

		private List<TypedValue> get(int index) {
			List<TypedValue> values = new ArrayList<>();
			for (String type : this.types) {
				values.add(TypedValue.of(type,
						(index < size()) ? this.selection.rows().get(index).get(values.size()) : null));
			}
			return values;
		}

	}

}
