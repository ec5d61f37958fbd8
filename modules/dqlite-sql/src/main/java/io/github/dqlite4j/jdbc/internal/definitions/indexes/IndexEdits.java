package io.github.dqlite4j.jdbc.internal.definitions.indexes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.model.SchemaText;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.steps.StoredStatements;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Replaces indexes of a table. A new one that has the entries of an old one takes these
 * over, so nothing is sorted. That is so for a new name, and for the sort index of an
 * enum that has got a further label at its end.
 *
 * @param session the connection
 */
public record IndexEdits(StoredStatements session) {

	/**
	 * Drop some indexes, and create others.
	 */
	public void replace(Collection<SchemaObject> old, Collection<SchemaObject> wanted) throws SQLException {
		List<SchemaObject> dropped = new ArrayList<>(old);
		List<SchemaObject> created = new ArrayList<>(wanted);
		for (SchemaObject index : wanted) {
			for (SchemaObject former : old) {
				if (dropped.contains(former) && !former.isTemporary() && isFree(index)
						&& haveSameEntries(former, index)) {
					takeOver(former, index);
					dropped.remove(former);
					created.remove(index);
					break;
				}
			}
		}
		List<String> steps = new ArrayList<>(dropped.stream().map(SchemaObject::drop).toList());
		created.forEach((index) -> steps.add(index.create()));
		this.session.executeStored(steps);
	}

	private boolean isFree(SchemaObject index) throws SQLException {
		return this.session.rows(ObjectQueries.nameInUse("main", index.name())).isEmpty();
	}

	private boolean haveSameEntries(SchemaObject one, SchemaObject other) throws SQLException {
		Statement.Index first = StoredIndex.of(one).tree();
		Statement.Index second = StoredIndex.of(other).tree();
		if (first.unique() != second.unique() || first.list().size() != second.list().size()
				|| !first.written().condition().text().equals(second.written().condition().text())) {
			return false;
		}
		List<String> differences = new ArrayList<>();
		for (int i = 0; i < first.list().size(); i++) {
			Term term = first.list().get(i);
			Term next = second.list().get(i);
			if (ColumnChange.areAlike(term.place().text(), next.place().text()) && !term.name().isEmpty()
					|| term.place().text().equals(next.place().text())) {
				continue;
			}
			if (!SortIndexes.isSortIndex(one) || !(term.expression() instanceof Expression.Case)
					|| !(next.expression() instanceof Expression.Case)
					|| !Query.direction(term.expression()).equals(Query.direction(next.expression()))) {
				return false;
			}
			differences.add(term.expression().place().text() + " IS NOT " + next.expression().place().text());
		}
		return differences.isEmpty() || this.session
			.rows("SELECT 1 FROM main." + Quoting.name(one.table()) + " WHERE " + String.join(" OR ", differences)
					+ " LIMIT 1")
			.isEmpty();
	}

	/**
	 * SQLite compiles the new definition before it is stored, and reads it afterwards.
	 */
	private void takeOver(SchemaObject former, SchemaObject index) throws SQLException {
		this.session.rows("EXPLAIN " + index.create());
		new SchemaText(this.session)
			.write(List.of(ObjectQueries.renameIndex(former.name(), index.name(), index.sql())));
		this.session.executeStored(List.of("DROP INDEX IF EXISTS " + former.qualified()));
	}

}
