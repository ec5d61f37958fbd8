package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.hook.CatalogAdditions.Column;
import io.github.dqlite4j.jdbc.internal.hook.CatalogAdditions.View;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Tag;
import io.github.dqlite4j.versions.history.BranchVersions;
import io.github.dqlite4j.versions.internal.merging.MergeState;
import io.github.dqlite4j.versions.internal.merging.PendingMerge;
import io.github.dqlite4j.versions.internal.merging.StoredConflicts;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Literals;

/**
 * The system tables that no database contains. Their rows become part of the query.
 *
 * @param versions the versions of the connection
 */
record SystemTables(BranchVersions versions) {

	static final String BRANCHES = "dolt_branches";

	static final List<View> VIEWS = List.of(
			view(BRANCHES, "name", "hash", "latest_committer", "latest_committer_email",
					"latest_commit_date TIMESTAMP(9)", "latest_commit_message", "remote", "branch"),
			view("dolt_tags", "tag_name", "tag_hash", "tagger", "email", "date TIMESTAMP(9)", "message"),
			view("dolt_merge_status", "is_merging BOOLEAN", "source", "source_commit", "target", "unmerged_tables",
					"operation"),
			view("dolt_schema_conflicts", "table_name", "base_schema", "our_schema", "their_schema", "description"),
			view("dolt_constraint_violations", "table", "num_violations INTEGER"));

	/**
	 * Describe a table.
	 * @param columns the names, followed by the type unless it is {@code TEXT}
	 */
	private static View view(String name, String... columns) {
		return new View(name,
				Stream.of(columns)
					.map((column) -> column.split(" "))
					.map((parts) -> new Column(parts[0], (parts.length > 1) ? parts[1] : "TEXT"))
					.toList());
	}

	static boolean isTable(String name) {
		return !columns(name).isEmpty();
	}

	static List<String> columns(String table) {
		return VIEWS.stream()
			.filter((view) -> view.name().equals(table))
			.flatMap((view) -> view.columns().stream())
			.map(Column::name)
			.toList();
	}

	/**
	 * Return the query for the rows of a table.
	 * @param name the name in lower case
	 */
	String query(String name) throws SQLException {
		return Literals.query(columns(name), switch (name) {
			case BRANCHES -> branches();
			case "dolt_tags" -> tags();
			case "dolt_merge_status" -> List.of(mergeStatus());
			case "dolt_constraint_violations" -> violations();
			default -> List.<List<Object>>of();
		});
	}

	/**
	 * Return a query for {@code dolt_diff} that also says whether uncommitted new tables
	 * have rows. The stored view can't refer to them.
	 */
	Optional<String> diffWithNewTables() throws SQLException {
		StringBuilder cases = new StringBuilder();
		for (String table : this.versions.present().database().strings("""
				SELECT name FROM vc_live WHERE type = 'table'
				AND name COLLATE NOCASE NOT IN (SELECT name FROM vc_schema WHERE gone IS NULL)""")) {
			cases.append(
					" WHEN " + Literals.of(table) + " THEN EXISTS (SELECT 1 FROM main." + Database.quote(table) + ")");
		}
		return cases.isEmpty() ? Optional.empty()
				: Optional
					.of("SELECT commit_hash, table_name, committer, email, date, message, coalesce(data_change = 1, "
							+ "CASE table_name" + cases + " END) AS data_change, schema_change FROM main.dolt_diff");
	}

	private List<List<Object>> branches() throws SQLException {
		List<List<Object>> rows = new ArrayList<>();
		for (Branch branch : this.versions.branches()) {
			rows.add(List.of(branch.name(), branch.head().hash(), branch.head().author().name(),
					branch.head().author().email(), branch.head().date(), branch.head().message(), "", ""));
		}
		return rows;
	}

	private List<List<Object>> tags() throws SQLException {
		List<List<Object>> rows = new ArrayList<>();
		for (Tag tag : this.versions.tags()) {
			rows.add(List.of(tag.name(), tag.hash(), tag.author().name(), tag.author().email(), tag.date(),
					tag.message()));
		}
		return rows;
	}

	private List<@Nullable Object> mergeStatus() throws SQLException {
		PendingMerge merge = this.versions.pendingMerge();
		List<@Nullable Object> row = new ArrayList<>(List.of(merge != null));
		if (merge != null) {
			List<String> open = new StoredConflicts(this.versions.present().database()).open();
			row.add(merge.source());
			row.add((merge.commit() != null) ? merge.commit() : this.versions.resolve(merge.source()).hash());
			row.add(this.versions.branch());
			row.add(open.isEmpty() ? null : String.join(", ", open));
			row.add(merge.operation().noun());
		}
		while (row.size() < columns("dolt_merge_status").size()) {
			row.add(null);
		}
		return row;
	}

	private List<List<Object>> violations() throws SQLException {
		Database database = this.versions.present().database();
		List<List<Object>> rows = new ArrayList<>();
		for (String table : new MergeState(database).tablesWithViolations()) {
			database.forEach((count) -> rows.add(List.of(table, count.getLong(1))),
					"SELECT count(*) FROM " + Database.quote(MergeState.VIOLATIONS + table));
		}
		return rows;
	}

}
