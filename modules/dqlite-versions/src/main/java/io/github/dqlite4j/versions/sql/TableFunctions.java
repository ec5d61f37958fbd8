package io.github.dqlite4j.versions.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.MergePreview;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.TableDiff;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.history.BranchVersions;
import io.github.dqlite4j.versions.internal.branches.Review.Comparison;
import io.github.dqlite4j.versions.internal.branches.Review.Side;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.storage.ColumnTypes;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Literals;
import io.github.dqlite4j.versions.internal.text.RowText;
import org.jspecify.annotations.Nullable;

/**
 * The functions for a review, whose rows become part of the query.
 *
 * @param versions the versions of the connection
 */
record TableFunctions(BranchVersions versions) {

	/**
	 * How the functions are called.
	 */
	private static final Map<String, String> FORMS = Map.of("dolt_diff", "(from, to, table) or (range, table)",
			"dolt_diff_summary", "(from, to[, table]) or (range[, table])", "dolt_log", "(revision, …)",
			"dolt_preview_merge_conflicts", "(ours, theirs, table)", "dolt_preview_merge_conflicts_summary",
			"(ours, theirs)", "dolt_preview_merge_violations", "(ours, theirs)", "dolt_preview_merge_discarded",
			"(ours, theirs)");

	static boolean exists(String name) {
		return FORMS.containsKey(name);
	}

	/**
	 * Return the query for the rows of a function.
	 * @param name the name in lower case
	 */
	String query(String name, List<@Nullable String> values) throws SQLException {
		List<String> arguments = Arguments.withoutNull(name, values);
		if (name.equals("dolt_log")) {
			return log(arguments);
		}
		return switch (name + "/" + arguments.size()) {
			case "dolt_diff/2", "dolt_diff/3" ->
				diff(compare(arguments.subList(0, arguments.size() - 1)), arguments.get(arguments.size() - 1));
			case "dolt_diff_summary/1", "dolt_diff_summary/2", "dolt_diff_summary/3" -> summary(arguments);
			case "dolt_preview_merge_conflicts/3" -> conflicts(preview(arguments), arguments.get(2));
			case "dolt_preview_merge_conflicts_summary/2" -> conflictSummary(preview(arguments));
			case "dolt_preview_merge_violations/2" -> Literals.query(
					List.of("table", "violation_type", "violation_info", "row"),
					preview(arguments).violations()
						.stream()
						.map((each) -> List.of(each.table(), each.type(), each.description(), RowText.of(each.row())))
						.toList());
			case "dolt_preview_merge_discarded/2" -> Literals.query(List.of("table", "column", "num_values"),
					preview(arguments).discarded()
						.stream()
						.map((each) -> List.<Object>of(each.table(), each.column(), each.count()))
						.toList());
			default -> throw new SQLSyntaxErrorException(
					name + " has the arguments " + FORMS.get(name) + ", but got " + arguments,
					SqlState.UNDEFINED_FUNCTION);
		};
	}

	private Comparison compare(List<String> refs) throws SQLException {
		return (refs.size() == 1) ? this.versions.review().compare(refs.get(0))
				: this.versions.review().compare(refs.get(0), refs.get(1));
	}

	private String diff(Comparison comparison, String table) throws SQLException {
		Rows rows = new Rows(List.of("to_", "from_"),
				List.of("diff_type", "to_commit", "to_commit_date", "from_commit", "from_commit_date"));
		for (RowChange change : comparison.rows()) {
			if (change.table().equalsIgnoreCase(table)) {
				List<@Nullable Object> rest = new ArrayList<>(List.of(change.type()));
				for (Side side : List.of(comparison.to(), comparison.from())) {
					Commit commit = side.commit();
					rest.add(side.name());
					rest.add((commit != null) ? commit.date() : null);
				}
				rows.add(rest, change.to(), change.from());
			}
		}
		ColumnTypes types = new ColumnTypes(this.versions.present().database(), table);
		Difference difference = comparison.difference();
		Map<String, StoredType> before = types.of(History.tables(difference.before()).get(table), difference.renamed());
		Map<String, StoredType> after = types.of(History.tables(difference.after()).get(table), difference.renamed());
		return rows.query(types, rows.isEmpty() ? columns(table) : List.of(), (prefix, column) -> {
			StoredType to = after.getOrDefault(column, before.getOrDefault(column, types.present(column)));
			StoredType from = before.getOrDefault(column, to);
			return prefix.equals("to_") ? to.widenedBy(from) : from.widenedBy(to);
		});
	}

	/**
	 * Return the columns of a table, for a result without rows.
	 */
	private Set<String> columns(String table) throws SQLException {
		Set<String> columns = new LinkedHashSet<>(
				this.versions.present().database().strings("SELECT name FROM pragma_table_info(?)", table));
		if (columns.isEmpty()) {
			columns.addAll(this.versions.columns(table));
		}
		return columns;
	}

	private String summary(List<String> arguments) throws SQLException {
		int refs = (arguments.size() < 3 && (arguments.size() == 1 || arguments.get(0).contains(".."))) ? 1 : 2;
		List<List<Object>> rows = new ArrayList<>();
		for (TableDiff table : compare(arguments.subList(0, refs)).tables()) {
			if (arguments.size() == refs || table.table().equalsIgnoreCase(arguments.get(refs))) {
				rows.add(List.of(table.type().equals("added") ? "" : table.table(),
						table.type().equals("dropped") ? "" : table.table(), table.type(), table.dataChange(),
						table.schemaChange()));
			}
		}
		if (rows.isEmpty() && arguments.size() > refs) {
			columns(arguments.get(refs));
		}
		return Literals.query(List.of("from_table_name", "to_table_name", "diff_type", "data_change", "schema_change"),
				rows);
	}

	private String log(List<String> arguments) throws SQLException {
		List<String> revisions = new ArrayList<>();
		boolean excluding = false;
		for (String argument : arguments) {
			if (argument.equals("--not")) {
				excluding = true;
			}
			else if (argument.startsWith("-") && !argument.equals("--merges")) {
				throw new SQLSyntaxErrorException(
						"The option " + argument + " is unknown: the options of dolt_log are --not and --merges",
						SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
			}
			else if (!argument.equals("--merges")) {
				revisions.add(excluding ? "^" + argument : argument);
			}
		}
		if (revisions.stream().allMatch((revision) -> revision.startsWith("^"))) {
			revisions.add("HEAD");
		}
		List<List<Object>> rows = new ArrayList<>();
		for (Commit commit : this.versions.review().log(revisions)) {
			if (commit.parents().size() > 1 || !arguments.contains("--merges")) {
				rows.add(List.of(commit.hash(), commit.author().name(), commit.author().email(), commit.date(),
						commit.message()));
			}
		}
		return Literals.query(List.of("commit_hash", "committer", "email", "date", "message"), rows);
	}

	private MergePreview preview(List<String> arguments) throws SQLException {
		String ours = arguments.get(0);
		if (ours.equals("HEAD") || ours.equals(this.versions.branch())) {
			return this.versions.previewMerge(arguments.get(1));
		}
		try (Connection branch = this.versions.connect(ours, null)) {
			return branch.unwrap(Versions.class).previewMerge(this.versions.resolve(arguments.get(1)).hash());
		}
	}

	private String conflicts(MergePreview preview, String table) throws SQLException {
		if (!preview.conflictingDefinitions().isEmpty()) {
			throw new SQLException(
					"The rows can't be compared, because the definitions of "
							+ String.join(", ", preview.conflictingDefinitions()) + " are in conflict",
					SqlState.INTEGRITY_CONSTRAINT_VIOLATION);
		}
		Rows rows = new Rows(List.of("base_", "our_", "their_"), List.of("their_diff_type", "our_diff_type"));
		List<Conflict> conflicts = preview.conflicts()
			.stream()
			.filter((conflict) -> conflict.table().equalsIgnoreCase(table))
			.toList();
		for (Conflict conflict : conflicts) {
			List<@Nullable Object> types = new ArrayList<>();
			types.add(new RowChange(table, conflict.base(), conflict.theirs()).type());
			types.add(new RowChange(table, conflict.base(), conflict.ours()).type());
			rows.add(types, conflict.base(), conflict.ours(), conflict.theirs());
		}
		ColumnTypes types = new ColumnTypes(this.versions.present().database(), table);
		return rows.query(types, rows.isEmpty() ? columns(table) : List.of(),
				(prefix, column) -> types.inConflicts(column, conflicts));
	}

	private static String conflictSummary(MergePreview preview) {
		Map<String, int[]> counts = new TreeMap<>();
		preview.conflicts().forEach((conflict) -> counts.computeIfAbsent(conflict.table(), (name) -> new int[3])[0]++);
		preview.conflictingDefinitions().forEach((table) -> counts.computeIfAbsent(table, (name) -> new int[3])[1]++);
		preview.violations().forEach((row) -> counts.computeIfAbsent(row.table(), (name) -> new int[3])[2]++);
		List<List<Object>> rows = new ArrayList<>();
		counts.forEach((table, count) -> rows.add(List.of(table, count[0], count[1], count[2])));
		return Literals
			.query(List.of("table", "num_data_conflicts", "num_schema_conflicts", "num_constraint_violations"), rows);
	}

	/**
	 * Rows with several states side by side, and further columns after them.
	 */
	private static final class Rows {

		private final List<String> prefixes;

		private final List<String> further;

		private final Set<String> columns = new LinkedHashSet<>();

		private final List<Map<String, @Nullable Object>> rows = new ArrayList<>();

		Rows(List<String> prefixes, List<String> further) {
			this.prefixes = prefixes;
			this.further = further;
		}

		boolean isEmpty() {
			return this.rows.isEmpty();
		}

		@SafeVarargs
		final void add(List<@Nullable Object> rest, @Nullable Map<String, @Nullable Object>... states) {
			Map<String, @Nullable Object> row = new LinkedHashMap<>();
			for (int i = 0; i < rest.size(); i++) {
				row.put(this.further.get(i), rest.get(i));
			}
			for (int i = 0; i < states.length; i++) {
				Map<String, @Nullable Object> state = states[i];
				String prefix = this.prefixes.get(i);
				if (state != null) {
					this.columns.addAll(state.keySet());
					state.forEach((column, value) -> row.put(prefix + column, value));
				}
			}
			this.rows.add(row);
		}

		String query(ColumnTypes types, Collection<String> more, BiFunction<String, String, StoredType> type)
				throws SQLException {
			this.columns.addAll(more);
			Map<String, StoredType> names = new LinkedHashMap<>();
			this.prefixes.forEach((prefix) -> this.columns
				.forEach((column) -> names.put(prefix + column, type.apply(prefix, column))));
			this.further.forEach((name) -> names.putIfAbsent(name, StoredType.ofCommit(name)));
			List<List<@Nullable Object>> values = new ArrayList<>();
			for (Map<String, @Nullable Object> row : this.rows) {
				List<@Nullable Object> cells = new ArrayList<>();
				names.keySet().forEach((name) -> cells.add(row.get(name)));
				values.add(cells);
			}
			return types.query(names, values);
		}

	}

}
