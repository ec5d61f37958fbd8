package io.github.dqlite4j.jdbc.metadata;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.MetadataQueries;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.WrittenIndex;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * Queries the indexes of tables, including those of constraints, which have the name of
 * their constraint if there is one. The column name of an expression is its text.
 */
public final class CatalogIndexes {

	private static final String INDEXES = CatalogQuery.OBJECTS + MetadataQueries.INDEX_COLUMNS;

	private CatalogIndexes() {
	}

	public static ResultSet indexes(Connection connection, @Nullable String catalog, @Nullable String schema,
			@Nullable String table, boolean uniqueOnly) throws SQLException {
		Map<String, List<Term>> indexes = new CatalogQuery(INDEXES).inSchema("o.name", catalog, schema)
			.named("o.name", table)
			.append(uniqueOnly ? " and i.\"unique\"" : "")
			.append(" and i.name not glob '" + SortKeys.PREFIX + "*' order by x.seqno")
			.list(connection, Term::read)
			.stream()
			.collect(Collectors.groupingBy((term) -> term.table() + '\n' + term.index()));
		CatalogRows rows = new CatalogRows("TABLE_CAT", "TABLE_SCHEM", "TABLE_NAME", "NON_UNIQUE", "INDEX_QUALIFIER",
				"INDEX_NAME", "TYPE", "ORDINAL_POSITION", "COLUMN_NAME", "ASC_OR_DESC", "CARDINALITY", "PAGES",
				"FILTER_CONDITION");
		for (List<Term> terms : indexes.values()) {
			add(rows, terms);
		}
		return rows.toResultSet(connection, "NON_UNIQUE", "INDEX_NAME", "ORDINAL_POSITION");
	}

	private static void add(CatalogRows rows, List<Term> terms) throws SQLException {
		Term first = terms.get(0);
		String name = first.index();
		List<String> columns = new ArrayList<>();
		String condition = null;
		if (first.declared()) {
			condition = readDeclaration(first.sql(), columns);
			// a name that belongs to the table, as in MySQL
			name = name.startsWith(first.table() + ".") ? name.substring(first.table().length() + 1) : name;
		}
		else {
			terms.forEach((term) -> columns.add(String.valueOf(term.column())));
			name = Objects.requireNonNullElse(TableDefinition.parse(first.sql()).keyName(columns), name);
		}
		for (int i = 0; i < terms.size(); i++) {
			Term term = terms.get(i);
			rows.add(null, null, term.table(), !term.unique(), null, name, DatabaseMetaData.tableIndexOther, i + 1,
					Objects.requireNonNullElse(term.column(), columns.get(i)), term.descending() ? "D" : "A", null,
					null, condition);
		}
	}

	/**
	 * Read the parts of an index that only the text of {@code CREATE INDEX} contains.
	 * @param sql the text
	 * @param terms receives the indexed columns and expressions, without {@code
	 * COLLATE}, {@code ASC} and {@code DESC}
	 * @return the condition of a partial index, or {@code null}
	 */
	private static @Nullable String readDeclaration(String sql, List<String> terms) throws SQLException {
		Statement.Index index = Statement.Index.parse(WrittenIndex.of(sql));
		index.list().forEach((term) -> terms.add(term.value().place().text()));
		return (index.where() != null) ? index.where().place().text() : null;
	}

	/**
	 * One term of an index: a column, or {@code null} for an expression.
	 */
	private record Term(String table, String index, boolean unique, boolean declared, @Nullable String column,
			boolean descending, String sql) {

		static Term read(ResultSet row) throws SQLException {
			return new Term(row.getString(1), row.getString(2), row.getBoolean(3), row.getBoolean(4), row.getString(5),
					row.getBoolean(6), row.getString(7));
		}

	}

}
