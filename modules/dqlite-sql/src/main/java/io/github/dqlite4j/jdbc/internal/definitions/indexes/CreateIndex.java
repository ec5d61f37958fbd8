package io.github.dqlite4j.jdbc.internal.definitions.indexes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Collations;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.ddl.IndexDefinition;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Runs CREATE INDEX. Names of indexes belong to the database here, and to a table in
 * MySQL: a name that another table has is stored as {@code table.name}.
 * <p>
 * {@code CREATE INDEX CONCURRENTLY i ON t USING btree (a DESC)} becomes
 * {@code CREATE INDEX `i` ON `t` (a DESC)}.
 */
public final class CreateIndex {

	private static final Logger logger = LoggerFactory.getLogger(CreateIndex.class);

	/**
	 * PostgreSQL shortens the names that it makes up to this length.
	 */
	private static final int MAX_NAME_LENGTH = 63;

	private static final Set<String> ORDERED_METHODS = Set.of("BTREE", "HASH", "BRIN");

	private final Statement.Index index;

	private final String sql;

	private final String name;

	private final String table;

	private final boolean unique;

	private final boolean conditional;

	private final List<IndexTerm> terms;

	/**
	 * Whether SQLite can't read the statement as it is.
	 */
	private final boolean foreign;

	private CreateIndex(Statement.Index index, String sql) throws SQLException {
		this.index = index;
		this.sql = sql;
		this.name = index.name();
		this.table = index.table();
		this.unique = index.unique();
		this.conditional = index.written().conditional();
		this.terms = index.list().stream().map(IndexTerm::new).toList();
		boolean anyForeign = index.written().foreign();
		for (IndexTerm term : this.terms) {
			anyForeign |= term.isForeign(index.unique());
		}
		this.foreign = anyForeign;
	}

	public static SchemaChange plan(Statement.Index tree, String sql) throws SQLException {
		return new CreateIndex(tree, sql)::create;
	}

	private void create(SchemaSession session) throws SQLException {
		// a script that repeats a stored schema has these too
		if (!this.name.startsWith(SortKeys.PREFIX)) {
			createAsWritten(session);
		}
		StoredSchema catalog = new StoredSchema(session);
		SortIndexes.align(catalog, new ObjectName("", this.table));
	}

	private void createAsWritten(SchemaSession session) throws SQLException {
		String stored = this.name.isEmpty() ? new StoredSchema(session).freeName(generatedName()) : storedName(session);
		if (!this.foreign && stored.equals(this.name)) {
			execute(markedSql(), session);
			return;
		}
		execute("CREATE " + (this.unique ? "UNIQUE " : "") + "INDEX " + (this.conditional ? "IF NOT EXISTS " : "")
				+ Quoting.name(stored) + mark() + " ON " + Quoting.name(this.table)
				+ ((this.unique || ORDERED_METHODS.contains(this.index.written().method())) ? orderedBody(session)
						: emptyBody(session)),
				session);
	}

	/**
	 * During an upgrade, an index that changes no answer does without our functions. A
	 * unique one that needs them is refused.
	 */
	private void execute(String definition, SchemaSession session) throws SQLException {
		SqlTokens tokens = new SqlTokens(definition);
		tokens.next();
		session.executeWithoutRules((this.unique || session.allHaveForms()) ? definition
				: IndexDefinition.PLAIN + definition.substring(tokens.start()));
	}

	/**
	 * Return the mark by which DROP CONSTRAINT tells this index from a constraint. One
	 * with a condition or an expression needs none.
	 */
	private String mark() {
		String written = SchemaObject.markIn(this.sql);
		boolean isLikeKey = !new StoredIndex(this.index).keyColumns().isEmpty();
		return (written.isEmpty() && isLikeKey) ? SchemaObject.NO_CONSTRAINT : written;
	}

	private String markedSql() {
		if (mark().equals(SchemaObject.markIn(this.sql))) {
			return this.sql;
		}
		SqlTokens tokens = new SqlTokens(this.sql);
		tokens.skipTo(Set.of("ON"));
		String head = this.sql.substring(0, tokens.previousEnd());
		tokens.next();
		return head + mark() + " ON" + this.sql.substring(tokens.previousEnd());
	}

	private String generatedName() {
		String columns = this.terms.stream().map(IndexTerm::label).collect(Collectors.joining("_"));
		int room = MAX_NAME_LENGTH - "__idx".length();
		int ofColumns = Math.min(columns.length(), Math.max(room / 2, room - this.table.length()));
		return this.table.substring(0, Math.min(this.table.length(), room - ofColumns)) + "_"
				+ columns.substring(0, ofColumns) + "_idx";
	}

	private String storedName(SchemaSession session) throws SQLException {
		SchemaObject other = this.conditional ? null : new StoredSchema(session).named(new ObjectName("", this.name));
		if (other == null || other.type().equals("index") && other.table().equalsIgnoreCase(this.table)
				&& !this.name.contains(".")) {
			return this.name;
		}
		return this.name.contains(".") ? new StoredSchema(session).freeName(this.name) : this.table + "." + this.name;
	}

	private String orderedBody(SchemaSession session) throws SQLException {
		List<String> values = new ArrayList<>();
		for (IndexTerm term : this.terms) {
			String value = term.value(this.unique);
			values.add(((this.unique && this.index.written().nullsEqual())
					? value + " IS NULL, ifnull(" + value + ", 0)" : value) + order(term, session));
		}
		Place condition = this.index.written().condition();
		return " (" + String.join(", ", values) + ")" + (condition.isEmpty() ? "" : " " + condition.text());
	}

	/**
	 * A {@code citext} ignores the case under each collation of PostgreSQL, so it keeps
	 * its own.
	 */
	private String order(IndexTerm term, SchemaSession session) throws SQLException {
		Constraint.Collation collation = term.term().collation();
		Identifier column = term.term().column();
		boolean ofCitext = collation != null && column != null && CollationNames.isForeign(collation.name()) && session
			.texts("SELECT type FROM pragma_table_xinfo(?) WHERE name = ? COLLATE NOCASE", this.table, column.text())
			.stream()
			.anyMatch(CitextColumn::isType);
		return (collation != null && ofCitext) ? term.order().replace(Collations.stored(collation), "") : term.order();
	}

	/**
	 * An index for words, documents or shapes would serve no query here. It exists for
	 * DROP INDEX, but holds no rows.
	 */
	private String emptyBody(SchemaSession session) throws SQLException {
		List<String> columns = session.texts("SELECT name FROM pragma_table_xinfo(?)", this.table);
		String column = this.terms.stream()
			.flatMap((term) -> SqlTokens.all(term.expression()).stream())
			.filter((token) -> token.type() != SqlToken.Type.LITERAL)
			.map(SqlToken::name)
			.filter((word) -> columns.stream().anyMatch(word::equalsIgnoreCase))
			.findFirst()
			.orElse(this.terms.isEmpty() ? "" : this.terms.get(0).expression());
		logger.warn("There are no {} indexes: that on {}.{} is created empty, and queries read the whole table",
				this.index.written().method(), this.table, column);
		return " (" + Quoting.identifier(column) + ") WHERE 0";
	}

}
