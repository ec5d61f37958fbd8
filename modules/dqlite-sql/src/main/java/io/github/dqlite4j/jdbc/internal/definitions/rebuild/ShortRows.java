package io.github.dqlite4j.jdbc.internal.definitions.rebuild;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.SchemaText;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.steps.StoredStatements;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * The rows that have not been written since a column was added. They end before that
 * column, and SQLite reads its present default in place of their value. So another
 * default would change them, and break their indexes.
 *
 * @param session the connection
 * @param old the table as it is
 */
record ShortRows(StoredStatements session, TableDraft old) {

	private static final String MARKER = "x'64716c697465346a2073686f727420726f77'";

	private static final String KEY = "SELECT name FROM pragma_index_list(?, 'main') WHERE origin = 'pk'";

	/**
	 * Write their values into these rows, if a new definition has other defaults for
	 * them.
	 * @return {@code false} if that is needed and not possible
	 */
	boolean fillUp(TableDraft next) throws SQLException {
		String column = lastAtRisk(next);
		if (column == null || !anyLacks(column)) {
			return true;
		}
		SchemaObject table = this.old.table();
		List<SchemaObject> objects = this.session
			.rows(ObjectQueries.objects("tbl_name = ? COLLATE NOCASE"), table.name())
			.stream()
			.map(SchemaObject::of)
			.toList();
		ColumnDraft plain = this.old.columns()
			.stream()
			.filter((each) -> isPlain(each, objects))
			.findFirst()
			.orElse(null);
		if (plain == null) {
			return false;
		}
		// an update writes all columns, but leaves the pages of whole rows alone
		List<SchemaObject> triggers = objects.stream().filter((object) -> object.is("trigger")).toList();
		List<String> script = new ArrayList<>(triggers.stream().map(SchemaObject::drop).toList());
		script.add("UPDATE %1$s SET %2$s = %2$s".formatted(table.qualified(), Quoting.identifier(plain.name())));
		triggers.forEach((trigger) -> script.add(trigger.create()));
		this.session.executeStored(script);
		return true;
	}

	/**
	 * Return the last column that gets another default, unless all rows have it for
	 * certain. A row that has a column has those before it too.
	 */
	private @Nullable String lastAtRisk(TableDraft next) throws SQLException {
		for (int i = this.old.columns().size() - 1; i >= 0; i--) {
			ColumnDraft column = this.old.columns().get(i);
			if (column.isGenerated() || ObjectName.isAmong(column.name(), this.old.primaryColumns())) {
				continue;
			}
			if (column.has(Kind.NOT_NULL) && !column.has(Kind.DEFAULT)) {
				return null;
			}
			if (!column.text(Kind.DEFAULT).equals(next.column(column.name()).text(Kind.DEFAULT))) {
				return column.name();
			}
		}
		return null;
	}

	/**
	 * SQL does not show the length of a row, so the column gets a marker as its default
	 * for a moment. An index has the old default, and must not answer.
	 */
	private boolean anyLacks(String column) throws SQLException {
		SchemaObject table = this.old.table();
		String scan = this.old.hasRowid() ? " NOT INDEXED"
				: " INDEXED BY " + Quoting.name(this.session.texts(KEY, table.name()).get(0));
		TableDraft marked = new TableDraft(table);
		marked.column(column).set(Kind.DEFAULT, Clause.of(column, "DEFAULT " + MARKER));
		SchemaText schema = new SchemaText(this.session);
		schema.redefine(table.name(), marked.toString());
		boolean found = !this.session
			.rows("SELECT 1 FROM " + table.qualified() + scan + " WHERE +" + Quoting.identifier(column) + " = " + MARKER
					+ " LIMIT 1")
			.isEmpty();
		schema.redefine(table.name(), table.sql());
		return found;
	}

	/**
	 * Return whether assigning a column changes no index, and checks no foreign key.
	 */
	private boolean isPlain(ColumnDraft column, List<SchemaObject> objects) {
		return !column.isGenerated() && this.old.clauses()
			.stream()
			.noneMatch((clause) -> (clause.isKey() || clause.is(Kind.FOREIGN_KEY)) && clause.uses(column.name()))
				&& objects.stream().noneMatch((each) -> each.is("index") && StoredIndex.of(each).uses(column.name()));
	}

}
