package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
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

	private final Set<Integer> citexts = new HashSet<>();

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

	/**
	 * Return the rows that earlier parts have added to a table, which this part must not
	 * see, or {@code null}.
	 */
	public @Nullable List<MaterializedCte> insertedInto(String table) {
		return this.inserted.get(table);
	}

	/**
	 * Return whether an earlier part has changed a table, whose former rows are then not
	 * known.
	 */
	public boolean hasChanged(String table) {
		return this.changed.contains(table);
	}

	/**
	 * Note the results of the part.
	 * @param query the part, or {@code null} if it is a write
	 */
	public void returns(Context context, Relation columns, @Nullable Query query) throws SQLException {
		this.own = columns;
		this.citexts.clear();
		for (int i = 0; i < columns.columns().size(); i++) {
			boolean isCitext = (query != null)
					? CitextColumn.COLLATION.equals(context.analysis().of(query).row().at(i).collation())
					: columns.at(i).column() instanceof Table.Column column
							&& context.storedType(column).collation().contains(CitextColumn.COLLATION);
			if (isCitext) {
				this.citexts.add(i);
			}
		}
	}

	/**
	 * Return a table for the rows of the part, once it is translated.
	 * @param names those that WITH gives the columns
	 * @param withRowid whether the driver has added the rowid as the last column
	 */
	public MaterializedCte newRows(List<String> names, boolean withRowid) throws SQLException {
		return new MaterializedCte(this.own, Set.copyOf(this.citexts), names, withRowid);
	}

}
