package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Tells the tables and views that versions and events create from those of an
 * application. A name does not tell: an application may have a table {@code vc_q_2024},
 * or even {@code vc_contested}. The record is the definition in the schema, which every
 * release has written in the same words, and which backups keep.
 */
public final class SystemTables {

	/**
	 * How the definitions begin, as patterns of GLOB.
	 */
	private static final List<String> DEFINITIONS = Stream.concat(Stream
		.of("vc_alteration (seq INTEGER PRIMARY KEY, hash", "vc_commit (hash TEXT PRIMARY KEY, parent TEXT, parent2",
				"vc_conflict (id TEXT PRIMARY KEY, branch", "vc_contested (id TEXT NOT NULL, row_id", "vc_dqlite_event",
				"vc_format (number INTEGER NOT NULL, upgraded", "vc_id_range (name TEXT PRIMARY KEY, first",
				"vc_merge (operation TEXT NOT NULL, source", "vc_merge_table (name TEXT NOT NULL)",
				"vc_merged (seq INTEGER PRIMARY KEY, hash", "vc_merged_table (seq INTEGER NOT NULL, name",
				"vc_origin (history INTEGER NOT NULL, key", "vc_point (gen INTEGER PRIMARY KEY, hash",
				"vc_renamed (name TEXT COLLATE NOCASE, former", "vc_schema (type TEXT NOT NULL, name",
				"vc_staged (name TEXT PRIMARY KEY) WITHOUT ROWID", "vc_type (\"INTEGER\" INTEGER",
				"vc_virtual_start (name TEXT PRIMARY KEY, digest", "vc_d_[0-9]* (vc_old INTEGER",
				"vc_h_[0-9]* (vc_gen INTEGER", "vc_m_[0-9]* (vc_run INTEGER",
				"dolt_conflicts (\"table\" TEXT PRIMARY KEY, num_conflicts",
				"dolt_ignore (pattern TEXT PRIMARY KEY, ignored",
				"dolt_settings (name TEXT PRIMARY KEY CHECK (name IN ('size_limit'",
				"\"dolt_conflicts_*\" (\"dolt_conflict_id\", \"from_root_ish\"",
				"\"dolt_constraint_violations_*\" (\"from_root_ish\"*, \"violation_type\"")
		.map((table) -> "CREATE TABLE " + table + "*"),
			Stream
				.of("vc_head AS*vc_point", "vc_live AS*vc_virtual", "vc_redefined AS*vc_live",
						"vc_virtual AS*CREATE VIRTUAL", "vc_[cisuw]_[0-9]* AS* vc_[diw]_[0-9]", "dolt_log AS*vc_head",
						"dolt_commits AS*vc_commit", "dolt_commit_ancestors AS*vc_commit", "dolt_status AS*vc_staged",
						"dolt_diff AS*vc_commit", "\"dolt_*\" AS* vc_[hs]_[0-9]")
				.map((view) -> "CREATE VIEW " + view + "*"))
		.toList();

	/**
	 * The condition that the column {@code sql} has the definition of one of them.
	 */
	public static final String CONDITION = DEFINITIONS.stream()
		.map((definition) -> "sql GLOB " + Quoting.literal(definition))
		.collect(Collectors.joining(" OR ", "(", ")"));

	private static final Pattern PATTERN = Pattern.compile(DEFINITIONS.stream()
		.map((glob) -> glob.replaceAll("[()]", "\\\\$0").replace("*", ".*?"))
		.collect(Collectors.joining("|")), Pattern.DOTALL);

	private SystemTables() {
	}

	/**
	 * Return whether a stored definition is that of one of them.
	 */
	public static boolean isDefinedBy(String sql) {
		return PATTERN.matcher(sql).lookingAt();
	}

}
