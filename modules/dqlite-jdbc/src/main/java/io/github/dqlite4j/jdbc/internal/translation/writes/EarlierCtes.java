package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.Context;
import io.github.dqlite4j.jdbc.internal.translation.Relation;
import io.github.dqlite4j.jdbc.internal.translation.Scope;
import org.jspecify.annotations.Nullable;

/**
 * What a part of a WITH that writes sees of those that have run before it. As in
 * PostgreSQL, it gets their results, and the tables as they were before the statement.
 */
public final class EarlierCtes {

	private final Map<String, MaterializedCte> results;

	private final Map<String, List<MaterializedCte>> inserted;

	private final Set<String> changed;

	private final boolean last;

	private Relation own = Relation.UNKNOWN;

	/**
	 * Create the view of one part. All names must be found in any case.
	 * @param results the tables of WITH that it can name
	 * @param inserted the new rows of tables, which are hidden from it
	 * @param changed the tables whose former rows are not known
	 * @param last whether its rows go to the application
	 */
	public EarlierCtes(Map<String, MaterializedCte> results, Map<String, List<MaterializedCte>> inserted,
			Set<String> changed, boolean last) {
		this.results = results;
		this.inserted = inserted;
		this.changed = changed;
		this.last = last;
	}

	public boolean keepsRows() {
		return !this.last;
	}

	public @Nullable MaterializedCte results(Query.Source source, boolean inView) {
		return (source.schema() == null && !inView) ? this.results.get(source.name()) : null;
	}

	public void returns(Relation columns) {
		this.own = columns;
	}

	/**
	 * Return a table for the rows of the part, once it is translated.
	 * @param names those that WITH gives the columns
	 * @param withRowid whether the driver has added the rowid as the last column
	 */
	public MaterializedCte newRows(List<String> names, boolean withRowid) throws SQLException {
		return new MaterializedCte(this.own, names, withRowid);
	}

	/**
	 * Put a query in the place of a table that an earlier part has made or changed.
	 * @return its columns, or {@code null} for any other table
	 */
	public @Nullable Relation replace(Context context, Splice text, Query.Source source, Scope scope)
			throws SQLException {
		String name = source.name();
		String alias = (source.alias() == null) ? " AS " + Quoting.identifier(name) : "";
		MaterializedCte rows = results(source, scope.isInView());
		if (rows != null) {
			if (rows.relation().columns().isEmpty()) {
				throw Unsupported.of("Reading " + name + ", a write without RETURNING,", "Add RETURNING to it");
			}
			text.put(source.place(), "(" + rows.query(context) + ")" + alias);
			rows.relation().columns().forEach((column) -> context.foreign(column.value()));
			return rows.relation();
		}
		List<MaterializedCte> hidden = this.inserted.get(name);
		if (this.changed.contains(name) || hidden != null && scope.hides(name)) {
			throw Unsupported.of("Reading the table " + name + " after a write inside WITH has changed it",
					"Take the new rows from RETURNING, and the former ones from a query of WITH that uses no write");
		}
		if (hidden == null) {
			return null;
		}
		text.put(source.place(),
				"(SELECT * FROM " + source.place().text() + " WHERE "
						+ hidden.stream().map((each) -> each.others(context)).collect(Collectors.joining(" AND ")) + ")"
						+ alias);
		return Relation.of(context.table(source.schema(), name));
	}

}
