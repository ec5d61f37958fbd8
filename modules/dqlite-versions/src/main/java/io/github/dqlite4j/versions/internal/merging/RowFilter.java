package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.versions.internal.storage.Database;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the recorded WHERE of a statement for changed rows, in a scratch table.
 *
 * @param database the database of the merge
 */
record RowFilter(Database database) {

	private static final String SCRATCH = "vc_filtered";

	private static final int ROWS_AT_ONCE = 10_000;

	/**
	 * Return for each row whether the statement reads it.
	 * @param rows the rows, with {@code null} for one that does not exist
	 * @param usable for which of the rows the present tables answer the subqueries of a
	 * filter
	 */
	List<Match> match(DataAccess.Read read, List<@Nullable Map<String, @Nullable Object>> rows,
			Function<DataAccess.Filter, IntPredicate> usable) throws SQLException {
		List<Match> matches = new ArrayList<>();
		rows.forEach((row) -> matches.add((row != null) ? Match.YES : Match.NO));
		for (DataAccess.Filter filter : read.filters()) {
			IntPredicate evaluated = usable.apply(filter);
			Map<Integer, List<@Nullable Object>> open = new LinkedHashMap<>();
			for (int i = 0; i < rows.size(); i++) {
				if (matches.get(i) != Match.NO) {
					List<@Nullable Object> values = TracedRow.values(Objects.requireNonNull(rows.get(i)),
							filter.columns());
					if (evaluated.test(i) && Unknown.among(values) == null) {
						values.add(i);
						open.put(i, values);
					}
					else {
						matches.set(i, Match.MAYBE);
					}
				}
				if (open.size() == ROWS_AT_ONCE || i == rows.size() - 1 && !open.isEmpty()) {
					evaluate(read.alias(), filter, open, matches);
					open.clear();
				}
			}
		}
		return matches;
	}

	private void evaluate(String alias, DataAccess.Filter filter, Map<Integer, List<@Nullable Object>> rows,
			List<Match> matches) throws SQLException {
		try {
			this.database.undoneOnFailure(() -> {
				// without a rowid, a condition on it fails instead of giving a wrong
				// answer
				this.database.run(Stream.concat(filter.definitions().stream(), Stream.of("vc_row INT PRIMARY KEY"))
					.collect(Collectors.joining(", ", "CREATE TABLE " + SCRATCH + " (", ") WITHOUT ROWID")));
				this.database.updateAll("INSERT INTO " + SCRATCH + " VALUES ", List.copyOf(rows.values()), "");
				this.database.forEach((row) -> matches.set(row.getInt(1), Match.NO), "SELECT vc_row FROM " + SCRATCH
						+ " AS " + Database.quote(alias) + " WHERE NOT " + filter.sql());
				this.database.run("DROP TABLE " + SCRATCH);
				return true;
			});
		}
		catch (SQLException ex) {
			if (!String.valueOf(ex.getSQLState()).matches("(2[123]|42|0A).*")) {
				throw ex;
			}
			rows.keySet().forEach((i) -> matches.set(i, Match.MAYBE));
		}
	}

	enum Match {

		NO, MAYBE, YES

	}

}
