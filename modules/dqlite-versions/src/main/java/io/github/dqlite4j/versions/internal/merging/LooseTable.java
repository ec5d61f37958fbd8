package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * A merged table without its checks, its {@code NOT NULL} and its new unique keys. It
 * takes any merged row in place, so queries can find the few rows that violate them.
 */
final class LooseTable {

	private final SchemaObject table;

	private final String definition;

	private final List<SchemaObject> uniqueIndexes = new ArrayList<>();

	private final List<SchemaObject> newIndexes = new ArrayList<>();

	/**
	 * What follows {@code WHERE} in each search.
	 */
	private final List<String> searches = new ArrayList<>();

	/**
	 * Find the constraints to leave out.
	 * @param table its merged definition
	 * @param present the definitions before the merge
	 * @param target all merged ones
	 */
	LooseTable(SchemaObject table, Set<SchemaObject> present, Set<SchemaObject> target) {
		this.table = table;
		TableDraft old = draft(History.tables(present).getOrDefault(table.name(), table));
		TableDraft draft = draft(table);
		List<String> conditions = new ArrayList<>();
		for (Clause clause : draft.clauses()) {
			if (clause.is(Kind.CHECK)) {
				conditions.add("NOT (" + clause.expression() + "\n)");
				draft.remove(clause);
			}
			else if (clause.is(Kind.NOT_NULL) && !draft.primaryColumns().containsAll(clause.columns())) {
				conditions.add(Database.quote(clause.columns()) + " IS NULL");
				draft.remove(clause);
			}
			else if (clause.is(Kind.UNIQUE) && !old.hasKey(clause.columns(), List.of())) {
				List<Term> terms = clause.node().key().terms();
				searchDuplicates(terms.isEmpty() ? Database.quote(clause.columns()) : list(terms), "1");
				draft.remove(clause);
			}
		}
		if (!conditions.isEmpty()) {
			this.searches.add(0, String.join(" OR ", conditions));
		}
		this.definition = draft.toString();
		for (SchemaObject object : target) {
			Statement.Index index = (object.type().equals("index") && object.table().equalsIgnoreCase(table.name()))
					? Statement.Index.parse(object.sql()) : null;
			if (index != null && index.unique()) {
				this.uniqueIndexes.add(object);
				if (!present.contains(object)) {
					this.newIndexes.add(object);
					searchDuplicates(list(index.list()), (index.where() != null) ? index.where().place().text() : "1");
				}
			}
		}
	}

	private static TableDraft draft(SchemaObject table) {
		return new TableDraft(table.name(), table.sql());
	}

	private static String list(List<Term> terms) {
		return terms.stream()
			.map((term) -> "(" + term.expression().place().text() + ")")
			.collect(Collectors.joining(", "));
	}

	private void searchDuplicates(String terms, String condition) {
		this.searches.add(
				"(%2$s) AND (%1$s) IN (SELECT %1$s FROM %3$s WHERE %2$s GROUP BY %1$s HAVING count(*) > 1) ORDER BY %1$s"
					.formatted(terms, condition, Database.quote(this.table.name())));
	}

	/**
	 * Put this table in the place of the merged one.
	 */
	void replaceIn(Set<SchemaObject> target) {
		target.remove(this.table);
		target.add(this.table.withSql(this.definition));
		this.newIndexes.forEach(target::remove);
	}

	/**
	 * Find the rows that violate a constraint. They alone are inserted into the merged
	 * table, so that the engine gives the reasons. The caller must roll that back.
	 */
	void findViolations(Database database, Violations violations) throws SQLException {
		String name = Database.quote(this.table.name());
		TableShape shape = TableShape.of(database, this.table.name());
		List<String> columns = shape.columns().subList(shape.isKeyless() ? 1 : 0, shape.columns().size());
		Map<List<@Nullable Object>, List<@Nullable Object>> rows = new LinkedHashMap<>();
		for (String search : this.searches) {
			database.forEach((found) -> {
				Row row = Row.read(found, shape.columns(), 1);
				rows.put(TableContent.comparable(TableContent.values(shape.columns(), row)),
						TableContent.values(columns, row));
			}, "SELECT " + Database.quote(shape.columns()) + " FROM " + name + " WHERE " + search + " LIMIT "
					+ Violations.MOST);
		}
		if (!rows.isEmpty()) {
			database.run("DROP TABLE " + name, this.table.sql());
			for (SchemaObject index : this.uniqueIndexes) {
				database.run(index.sql());
			}
			violations.insert(this.table.name(), columns, List.copyOf(rows.values()));
		}
	}

}
