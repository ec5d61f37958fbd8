package io.github.dqlite4j.jdbc.internal.definitions.rebuild;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ExistingRowErrors;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.SchemaText;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.steps.StoredStatements;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredIdentity;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Gives a table another definition without copying its rows, if both definitions store
 * them in the same way. The result is that of a {@link Rebuild} without conversions.
 * <p>
 * {@code ALTER TABLE t ALTER c TYPE varchar(200)} becomes
 * {@code UPDATE sqlite_schema SET sql = 'CREATE TABLE t (…, c varchar(200))'}. SQLite
 * would accept any text there, so it first has to create an empty table from it. That
 * table also shows which indexes the keys need, and by which numbers they are found.
 * Queries check what has become stricter, except for foreign keys.
 */
public final class TableEdit {

	private static final String TRIAL = "dqlite_trial";

	private static final String OF_KEY = "sqlite_autoindex_";

	/**
	 * Selects the name of the index of each key, and all that its entries depend on.
	 */
	private static final String KEYS = """
			SELECT l.name, l.origin || group_concat(format(' %d %d %d %s', x.seqno, x.cid, x."desc", upper(x.coll)))
			FROM pragma_index_list(?, 'main') l, pragma_index_xinfo(l.name, 'main') x WHERE l.origin <> 'c'
			GROUP BY l.name ORDER BY length(l.name), l.name""";

	private final StoredStatements session;

	private final SchemaObject table;

	private final TableDraft old;

	private final TableDraft next;

	private final ReorderedColumns reordered;

	/**
	 * Plan an edit.
	 * @param table the table as it is
	 * @param definition the CREATE TABLE that is to be stored
	 */
	public TableEdit(StoredStatements session, SchemaObject table, String definition) {
		this.session = session;
		this.table = table;
		this.old = new TableDraft(table);
		this.next = new TableDraft(table.withSql(definition));
		this.reordered = ReorderedColumns.between(this.old, this.next);
	}

	/**
	 * Plan the edit of a lasting table from one stored definition to another.
	 */
	public static TableEdit of(StoredStatements session, String table, String stored, String definition) {
		return new TableEdit(session, new SchemaObject("main", "table", table, table, stored), definition);
	}

	/**
	 * Return whether the columns of the table, its primary key and its counter stay as
	 * they are stored. There may be further columns behind them.
	 */
	public boolean keepsColumns() {
		List<ColumnDraft> columns = this.next.columns();
		return !this.table.isTemporary() && columns.size() >= this.old.columns().size()
				&& storageOf(this.old).equals(storageOf(this.next)) && IntStream.range(0, this.old.columns().size())
					.allMatch((i) -> storageOf(this.old.columns().get(i)).equals(storageOf(columns.get(i))));
	}

	private static List<Object> storageOf(TableDraft draft) {
		TableDefinition table = TableDefinition.parse(draft.table().sql());
		return List.of(table.withoutRowid(), table.has(TableDefinition.Option.Kind.STRICT), draft.primaryColumns(),
				table.rowidAlias() != null, table.hasCounter() ? StoredIdentity.firstId(table) : "no counter");
	}

	private List<String> storageOf(ColumnDraft column) {
		return List.of(column.name(), SqlType.affinity(column.type()), column.form().name(),
				this.reordered.names().contains(column.name()) ? "" : column.text(Kind.COLLATE),
				column.text(Kind.GENERATED));
	}

	/**
	 * Edit the table, in the open transaction.
	 * @return {@code false} if it has to be rebuilt instead, and nothing has changed
	 * @throws SQLException if rows violate the new definition. The caller must roll back
	 */
	public boolean run() throws SQLException {
		if (!keepsColumns() || this.next.columns().size() != this.old.columns().size()
				|| this.reordered.mayRefuseRows(this.session)) {
			return false;
		}
		String definition = this.next.table().sql();
		try {
			this.session.executeStored(List.of("CREATE TABLE main." + TRIAL + " ("
					+ definition.substring(TableDefinition.parse(definition).body().start())));
		}
		catch (SQLSyntaxErrorException ex) {
			// a CHECK may name its table. Otherwise the rebuild reports the mistake
			return false;
		}
		requireFittingRows();
		List<String> writes = new ArrayList<>(List.of(ObjectQueries.redefineTable(this.table.name(), definition)));
		List<String> drops = new ArrayList<>(List.of("DROP TABLE main." + TRIAL));
		boolean possible = renumberKeys(writes, drops) && new ShortRows(this.session, this.old).fillUp(this.next);
		if (possible) {
			new SchemaText(this.session).write(writes);
		}
		// this also makes SQLite read what was written
		this.session.executeStored(possible ? drops : drops.subList(0, 1));
		if (possible) {
			this.reordered.reindex(this.session);
		}
		return possible;
	}

	/**
	 * The index of a key has no definition, and only its number among the keys says to
	 * which it belongs. That of a dropped key gets one, so that it can be dropped.
	 * @return whether each key has its index already, and they keep their order
	 */
	private boolean renumberKeys(List<String> writes, List<String> drops) throws SQLException {
		List<List<String>> needed = new ArrayList<>(this.session.rows(KEYS, TRIAL));
		for (List<String> index : this.session.rows(KEYS, this.table.name())) {
			if (!needed.isEmpty() && this.reordered.comparable(needed.get(0).get(1))
				.equals(this.reordered.comparable(index.get(1)))) {
				String name = OF_KEY + this.table.name() + needed.remove(0).get(0).substring((OF_KEY + TRIAL).length());
				if (!name.equals(index.get(0))) {
					writes.add(ObjectQueries.renameIndex(index.get(0), name, ""));
				}
			}
			else {
				String name = "dqlite_dropped_" + drops.size();
				writes.add(ObjectQueries.renameIndex(index.get(0), name,
						"CREATE INDEX " + name + " ON " + Quoting.name(this.table.name()) + " ("
								+ Quoting.name(this.old.columns().get(0).name()) + ")"));
				drops.add("DROP INDEX main." + name);
			}
		}
		return needed.isEmpty();
	}

	/**
	 * This needs the old definition: SQLite takes the word of a NOT NULL.
	 */
	private void requireFittingRows() throws SQLException {
		List<String> known = new ArrayList<>(
				this.old.clauses().stream().filter((each) -> each.is(Kind.CHECK)).map(Clause::expression).toList());
		Map<String, List<String>> labels = labels(this.old);
		Map<String, List<String>> newLabels = labels(this.next);
		for (ColumnDraft column : this.next.columns()) {
			if (column.has(Kind.NOT_NULL) && !this.old.column(column.name()).has(Kind.NOT_NULL)
					&& hasRow(Quoting.identifier(column.name()) + " IS NULL")) {
				throw ExistingRowErrors.hasNulls(this.table.name(), column.name());
			}
			List<String> former = labels.getOrDefault(column.name(), List.of());
			if (!former.isEmpty() && newLabels.getOrDefault(column.name(), List.of()).containsAll(former)) {
				column.clauses().stream().filter(Clause::isOfEnum).map(Clause::expression).forEach(known::add);
			}
		}
		for (Clause clause : this.next.clauses()) {
			if (clause.is(Kind.CHECK) && !known.contains(clause.expression())
					&& clause.refusesRowOf(this.table, this.session)) {
				throw ExistingRowErrors.ofCheck(this.table.name(), clause.toString());
			}
		}
	}

	private static Map<String, List<String>> labels(TableDraft draft) {
		Map<String, List<String>> labels = new HashMap<>();
		TableDefinition.parse(draft.table().sql())
			.columns()
			.forEach((column) -> labels.put(column.name(), EnumColumn.labels(column)));
		return labels;
	}

	private boolean hasRow(String condition) throws SQLException {
		return !this.session.rows("SELECT 1 FROM " + this.table.qualified() + " WHERE " + condition + " LIMIT 1")
			.isEmpty();
	}

}
