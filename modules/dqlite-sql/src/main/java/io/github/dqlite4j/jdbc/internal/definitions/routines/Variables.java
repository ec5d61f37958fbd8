package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.CatalogUse;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Reference;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * The variables of a running DO block. They reach a statement as literals with their
 * types, so that it is translated, recorded and replayed like any other.
 * <p>
 * {@code DELETE FROM u WHERE t_id = r.id} becomes
 * {@code DELETE FROM u WHERE t_id = ('7'::int)}.
 */
final class Variables {

	private final SchemaSession session;

	/**
	 * The variables of each open block, the innermost first.
	 */
	private final Deque<Map<String, Variable>> scopes = new ArrayDeque<>();

	Variables(SchemaSession session) {
		this.session = session;
		enter();
		setFound(false);
	}

	void enter() {
		this.scopes.push(new HashMap<>());
	}

	void leave() {
		this.scopes.pop();
	}

	void setFound(boolean found) {
		this.scopes.getLast().put("found", new Variable.Implicit(TypedValue.of(found)));
	}

	void add(String name, Variable variable) throws SQLException {
		if (this.scopes.getFirst().put(name, variable) != null) {
			throw SqlErrors.syntax("The variable " + name + " is declared twice: rename one", SqlState.SYNTAX_ERROR);
		}
	}

	private @Nullable Variable find(String name) {
		for (Map<String, Variable> scope : this.scopes) {
			Variable variable = scope.get(name);
			if (variable != null) {
				return variable;
			}
		}
		return null;
	}

	/**
	 * Return a variable that is about to get a value.
	 */
	Variable target(String name) throws SQLException {
		Variable variable = find(name);
		if (variable == null || variable instanceof Variable.Implicit) {
			throw SqlErrors.syntax(name + " is not a declared variable: add it behind DECLARE", SqlState.SYNTAX_ERROR);
		}
		if (variable instanceof Variable.Scalar scalar && scalar.isConstant()) {
			throw SqlErrors.syntax("The variable " + name + " can't change: declare it without CONSTANT",
					SqlState.SYNTAX_ERROR);
		}
		return variable;
	}

	/**
	 * Return a statement with the values in place of the variables. As in PostgreSQL, DDL
	 * sees none, except in the query of {@code CREATE TABLE … AS}.
	 */
	String substitute(String written) throws SQLException {
		List<Variable> named = named(written);
		if (named.isEmpty()) {
			return written;
		}
		SqlStatement statement = SqlParser.parse(withColumns(written)).get(0);
		String sql = statement.sql();
		if (!statement.kind().returnsRows() && !statement.kind().countsRows()
				&& !statement.has(SqlStatement.Trait.WRITES_INSIDE_WITH)
				&& !(StatementParser.read(sql).tree() instanceof Statement.Derived table && !table.view())) {
			requireNoneInDefaults(StatementParser.read(sql).tree());
			return written;
		}
		List<Reference> references = statement.has(SqlStatement.Trait.WRITES_INSIDE_WITH) ? null : Reference.in(sql);
		if (references == null) {
			if (named.stream().allMatch(Variable.Implicit.class::isInstance)) {
				return written;
			}
			throw Refusals.unsupported("A variable in " + Place.shown(written),
					"check its syntax. Write the parts of a WITH that writes as separate statements, and SELECT … INTO … FOR UPDATE in place of RETURNING");
		}
		return substitute(statement, references);
	}

	/**
	 * SQLite would take the name of the variable for a text.
	 */
	private void requireNoneInDefaults(Statement definition) throws SQLException {
		for (Expression part : Defaults.in(definition).stream().flatMap((value) -> value.walk().stream()).toList()) {
			if (part instanceof Expression.Name) {
				String name = Reference.folded(SqlTokens.all(part.place().text()).get(0));
				Variable variable = find(name);
				if (variable != null && !(variable instanceof Variable.Implicit)) {
					throw SqlErrors.syntax(
							"The variable " + name + " can't be in the default of a column: "
									+ "write its value there, or set the column with an UPDATE",
							SqlState.FEATURE_NOT_SUPPORTED);
				}
			}
		}
	}

	/**
	 * The parser needs a column in {@code EXISTS (SELECT FROM t)}.
	 */
	private static String withColumns(String sql) throws SQLException {
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		for (CatalogUse use : CatalogUse.in(sql, Set.of())) {
			if (use.kind() == CatalogUse.Kind.NO_COLUMNS) {
				text.put(use.place(), use.place().text() + " 1");
			}
		}
		return text.text();
	}

	/**
	 * Return the variables whose names occur in a text, whatever they mean there.
	 */
	private List<Variable> named(String sql) throws SQLException {
		List<Variable> named = new ArrayList<>();
		for (SqlToken token : SqlTokens.all(sql)) {
			if (token.type() == SqlToken.Type.QUOTED_NAME && token.text().startsWith("[")) {
				if (!named(token.name()).stream().allMatch(Variable.Implicit.class::isInstance)) {
					throw Refusals.unsupported("A variable in the subscript " + token.text(),
							"loop over unnest of the array");
				}
			}
			else if (token.type() == SqlToken.Type.WORD || token.type() == SqlToken.Type.QUOTED_NAME) {
				Variable variable = find(Reference.folded(token));
				if (variable != null) {
					named.add(variable);
				}
			}
		}
		return named;
	}

	private String substitute(SqlStatement statement, List<Reference> references) throws SQLException {
		String sql = statement.sql();
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		Set<String> columns = null;
		for (Reference reference : references) {
			List<String> parts = reference.parts();
			Variable variable = find(parts.get(0));
			TypedValue value = (variable != null) ? value(variable, parts) : null;
			if (value == null) {
				continue;
			}
			columns = (columns != null) ? columns : columnNames(statement);
			if (!columns.contains(String.join(".", parts).toLowerCase(Locale.ROOT))) {
				String label = reference.labels() ? " AS " + Quoting.identifier(parts.get(parts.size() - 1)) : "";
				text.put(reference.place(), value.sql() + label);
			}
			else if (!(variable instanceof Variable.Implicit)) {
				throw SqlErrors.syntax(
						"The name " + reference.place().text() + " is ambiguous in " + Place.shown(sql)
								+ ", because it is both a variable and a column: rename the variable",
						SqlState.AMBIGUOUS_COLUMN);
			}
		}
		return text.text();
	}

	private Set<String> columnNames(SqlStatement statement) throws SQLException {
		boolean hasTables = statement.kind().writes()
				|| SqlTokens.all(statement.sql()).stream().anyMatch((token) -> token.is("FROM"));
		return hasTables ? this.session.columnNames(SchemaNames.parse(statement.sql()).get(0)) : Set.of();
	}

	/**
	 * Return the value of a reference that begins with the name of a variable, or
	 * {@code null} if it can only be a column.
	 */
	private static @Nullable TypedValue value(Variable variable, List<String> parts) throws SQLException {
		String name = parts.get(0);
		if (variable instanceof Variable.Row row) {
			if (parts.size() == 1 || parts.get(1).equals("*")) {
				throw Refusals.unsupported("The record " + name + " as a whole", "use its fields, or FOUND");
			}
			TypedValue field = (parts.size() == 2) ? row.field(name, parts.get(1)) : null;
			if (field != null && field.type().equals("citext")) {
				throw Refusals.unsupported("The field " + String.join(".", parts) + " of the type citext",
						"select it into a variable of the type text");
			}
			return field;
		}
		if (parts.size() > 1) {
			return null;
		}
		return (variable instanceof Variable.Scalar scalar) ? scalar.value() : ((Variable.Implicit) variable).value();
	}

}
