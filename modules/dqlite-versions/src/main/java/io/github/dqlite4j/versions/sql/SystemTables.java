package io.github.dqlite4j.versions.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.Tag;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.history.BranchVersions;
import io.github.dqlite4j.versions.internal.storage.Literals;

/**
 * The system tables that cover several branches. No database contains them, so their rows
 * become part of the query.
 */
final class SystemTables {

	private final VersionedConnection connection;

	SystemTables(VersionedConnection connection) {
		this.connection = connection;
	}

	/**
	 * Return the query for the rows of a table.
	 * @param name the name in lower case
	 * @param arguments the arguments in parentheses
	 * @return the query, or {@code null} if there is no such table
	 */
	@Nullable String query(String name, List<@Nullable Object> arguments) throws SQLException {
		List<String> texts = arguments.stream().map(String::valueOf).toList();
		return switch (name + "/" + texts.size()) {
			case "dolt_branches/0" -> branches();
			case "dolt_tags/0" -> tags();
			case "dolt_merge_status/0" -> mergeStatus();
			case "dolt_schema_conflicts/0" -> Literals
				.query(List.of("table_name", "base_schema", "our_schema", "their_schema", "description"), List.of());
			case "dolt_constraint_violations/0" -> Literals.query(List.of("table", "num_violations"), List.of());
			case "dolt_diff/3" -> diff(texts.get(0), texts.get(1), texts.get(2));
			case "dolt_preview_merge_conflicts/3" -> conflicts(texts.get(0), texts.get(1), texts.get(2));
			default -> null;
		};
	}

	private String branches() throws SQLException {
		List<List<Object>> rows = new ArrayList<>();
		for (Branch branch : this.connection.versions().branches()) {
			rows.add(List.of(branch.name(), branch.head().hash(), branch.head().author().name(),
					branch.head().author().email(), branch.head().date(), branch.head().message(), "", ""));
		}
		return Literals.query(List.of("name", "hash", "latest_committer", "latest_committer_email",
				"latest_commit_date", "latest_commit_message", "remote", "branch"), rows);
	}

	private String mergeStatus() throws SQLException {
		BranchVersions versions = this.connection.versions();
		String source = versions.conflictingBranch();
		String commit = (source != null) ? versions.resolve(source).hash() : null;
		return "SELECT " + ((source != null) ? 1 : 0) + " AS is_merging, " + Literals.of(source) + " AS source, "
				+ Literals.of(commit) + " AS source_commit, " + Literals.of((source != null) ? versions.branch() : null)
				+ " AS target, (SELECT group_concat(\"table\", ', ') FROM main.dolt_conflicts) AS unmerged_tables";
	}

	private String tags() throws SQLException {
		List<List<Object>> rows = new ArrayList<>();
		for (Tag tag : this.connection.versions().tags()) {
			rows.add(List.of(tag.name(), tag.hash(), tag.author().name(), tag.author().email(), tag.date(),
					tag.message()));
		}
		return Literals.query(List.of("tag_name", "tag_hash", "tagger", "email", "date", "message"), rows);
	}

	private String diff(String from, String to, String table) throws SQLException {
		Rows rows = new Rows(table, "to_", "from_");
		for (RowChange change : this.connection.versions().diff(from, to)) {
			if (change.table().equalsIgnoreCase(table)) {
				rows.add(change.type(), change.to(), change.from());
			}
		}
		return rows.query("diff_type");
	}

	/**
	 * Return the conflicts that a merge would have.
	 */
	private String conflicts(String ours, String theirs, String table) throws SQLException {
		Rows rows = new Rows(table, "base_", "our_", "their_");
		try (Connection branch = this.connection.versions().connect(ours, null)) {
			branch.unwrap(Versions.class).merge(theirs, MergeOptions.DEFAULT.asDryRun());
		}
		catch (MergeConflictException ex) {
			for (Conflict conflict : ex.conflicts()) {
				if (conflict.table().equalsIgnoreCase(table)) {
					rows.add(new RowChange(table, conflict.base(), conflict.theirs()).type(), conflict.base(),
							conflict.ours(), conflict.theirs());
				}
			}
		}
		return rows.query("their_diff_type");
	}

	/**
	 * Rows with several states side by side.
	 */
	private final class Rows {

		private final String table;

		private final List<String> prefixes;

		private final Set<String> columns = new LinkedHashSet<>();

		private final List<List<Map<String, @Nullable Object>>> rows = new ArrayList<>();

		private final List<String> types = new ArrayList<>();

		Rows(String table, String... prefixes) {
			this.table = table;
			this.prefixes = List.of(prefixes);
		}

		@SafeVarargs
		final void add(String type, @Nullable Map<String, @Nullable Object>... states) {
			List<Map<String, @Nullable Object>> row = new ArrayList<>();
			for (Map<String, @Nullable Object> state : states) {
				row.add((state != null) ? state : Map.of());
			}
			row.forEach((state) -> this.columns.addAll(state.keySet()));
			this.rows.add(row);
			this.types.add(type);
		}

		String query(String type) throws SQLException {
			if (this.rows.isEmpty()) {
				this.columns.addAll(SystemTables.this.connection.versions().columns(this.table));
			}
			List<String> names = new ArrayList<>();
			this.prefixes.forEach((prefix) -> this.columns.forEach((column) -> names.add(prefix + column)));
			names.add(type);
			List<List<@Nullable Object>> values = new ArrayList<>();
			for (List<Map<String, @Nullable Object>> row : this.rows) {
				List<@Nullable Object> cells = new ArrayList<>();
				row.forEach((state) -> this.columns.forEach((column) -> cells.add(state.get(column))));
				cells.add(this.types.get(values.size()));
				values.add(cells);
			}
			return Literals.query(names, values);
		}

	}

}
