package io.github.dqlite4j.jdbc.internal.definitions.rebuild;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.steps.StoredStatements;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The columns that change between the alphabetical order and that of code points while
 * their rows can stay. The same texts are equal in both, so only indexes must be built
 * again.
 *
 * @param table the name of their table
 * @param names their names
 */
record ReorderedColumns(String table, List<String> names) {

	/**
	 * Selects the indexes that may depend on the order of a column: those of keys, and
	 * those with that column, an expression or a condition.
	 */
	private static final String INDEXES = """
			SELECT l.name FROM pragma_index_list(?1, 'main') l WHERE l.origin <> 'c' OR l.partial OR EXISTS (
			SELECT 1 FROM pragma_index_info(l.name, 'main') i WHERE i.cid = -2 OR i.name = ?2 COLLATE NOCASE)""";

	private static final String PARTIAL_KEYS = "SELECT 1 FROM pragma_index_list(?, 'main') WHERE partial AND \"unique\"";

	/**
	 * Find them. A check or a generated column could give another result, and a table
	 * without a rowid has its rows in the order of its key.
	 */
	static ReorderedColumns between(TableDraft old, TableDraft next) {
		List<String> names = new ArrayList<>();
		for (ColumnDraft before : old.columns()) {
			ColumnDraft after = next.find(before.name());
			if (after != null && !before.text(Kind.COLLATE).equals(after.text(Kind.COLLATE)) && hasExactEquality(before)
					&& hasExactEquality(after) && old.hasRowid() && next.hasRowid()
					&& next.clauses().stream().noneMatch((clause) -> calculatesWith(clause, before.name()))) {
				names.add(before.name());
			}
		}
		return new ReorderedColumns(old.table().name(), names);
	}

	private static boolean hasExactEquality(ColumnDraft column) {
		Clause clause = column.clause(Kind.COLLATE);
		return clause == null || clause.node().detail() instanceof Constraint.Collation collation
				&& CollationNames.hasExactEquality(collation.name());
	}

	private static boolean calculatesWith(Clause clause, String column) {
		Expression expression = clause.node().expression();
		return (clause.is(Kind.CHECK) || clause.is(Kind.GENERATED)) && expression != null && expression.uses(column);
	}

	/**
	 * Return what the entries of a key's index depend on, without what {@link #reindex}
	 * mends.
	 */
	String comparable(String entries) {
		return this.names.isEmpty() ? entries : entries.replace("DQLITE_UNICODE", CollationNames.BINARY);
	}

	/**
	 * Return whether the new order could bring other rows into a unique index.
	 */
	boolean mayRefuseRows(StoredStatements session) throws SQLException {
		return !this.names.isEmpty() && !session.rows(PARTIAL_KEYS, this.table).isEmpty();
	}

	/**
	 * Build the indexes again, once the table has its new definition.
	 */
	void reindex(StoredStatements session) throws SQLException {
		List<String> statements = new ArrayList<>();
		for (String column : this.names) {
			session.rows(INDEXES, this.table, column)
				.forEach((row) -> statements.add("REINDEX main." + Quoting.name(row.getFirst())));
		}
		session.executeStored(statements.stream().distinct().toList());
	}

}
