package io.github.dqlite4j.versions.internal.merging;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import org.jspecify.annotations.Nullable;

/**
 * A side of a merge with the migrations that it has run since the merge base.
 *
 * @param head its last commit
 * @param changes its changes since the merge base, at least in the tables that scripts
 * have used
 * @param log its alterations
 * @param records the migrations among them
 */
record MigratingSide(String head, Difference changes, List<Alteration> log, List<MigrationRecord> records) {

	MigratingSide(String head, Difference changes, List<Alteration> log) {
		this(head, changes, log, MigrationRecord.among(log));
	}

	/**
	 * Return the migrations that another side has run too. If an earlier release has run
	 * one there, only the history of the library tells.
	 */
	List<MigrationRecord> sharedWith(MigratingSide other) {
		Set<List<String>> applied = new HashSet<>();
		for (RowChanges history : other.changes.rows().values()) {
			if (Migration.fits(history.columns())) {
				history.rows().values().forEach((row) -> applied.add(script(row.to())));
				history.rows().values().forEach((row) -> applied.remove(script(row.from())));
			}
		}
		return this.records.stream()
			.filter((record) -> applied.contains(List.of(record.name(), record.checksum()))
					|| other.records.stream().anyMatch(record::isRunOf))
			.toList();
	}

	private static List<String> script(@Nullable Map<String, @Nullable Object> row) {
		Migration migration = new Migration(Decisions.orEmpty(row));
		return List.of(migration.name(), migration.checksum());
	}

	Stream<MigrationRecord.Step> steps() {
		return MigrationRecord.steps(this.records).stream();
	}

	/**
	 * Return whether a recorded script has made an alteration.
	 */
	boolean isRecorded(Alteration alteration) {
		return !alteration.undone()
				&& steps().anyMatch((step) -> step.change() != null && step.change().isLike(alteration.change()));
	}

	/**
	 * Return the tables that only recorded scripts have altered.
	 */
	Set<String> recordedTables() {
		Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		steps().filter((step) -> step.change() != null).forEach((step) -> tables.add(step.table()));
		this.log.stream().filter((entry) -> !isRecorded(entry)).forEach((entry) -> tables.remove(entry.table()));
		return tables;
	}

	/**
	 * Return the tables whose rows a data statement or a calculated default may meet.
	 */
	Set<String> accessedTables() {
		return accessedTables(this.records, this.log);
	}

	/**
	 * Return the statements of the scripts in one commit.
	 * @param scripts the scripts
	 * @param all the records of their side, of which no others may be in that commit
	 * @return none unless all can be repeated
	 */
	static List<String> statements(List<MigrationRecord> scripts, List<MigrationRecord> all) {
		boolean whole = !scripts.isEmpty() && scripts
			.equals(all.stream().filter((record) -> record.commit().equals(scripts.get(0).commit())).toList());
		return whole ? statements(scripts) : List.of();
	}

	/**
	 * Return the statements of some scripts, or none unless all can be repeated.
	 */
	static List<String> statements(List<MigrationRecord> scripts) {
		return scripts.stream()
			.allMatch((script) -> !script.statements().isEmpty()
					|| script.steps().stream().allMatch(MigrationRecord.Step::isOfOthers))
							? scripts.stream().flatMap((script) -> script.statements().stream()).toList() : List.of();
	}

	static Set<String> accessedTables(List<MigrationRecord> records, List<Alteration> log) {
		List<MigrationRecord.Step> steps = MigrationRecord.steps(records);
		Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		steps.stream().flatMap((step) -> Stream.ofNullable(step.access())).forEach((access) -> {
			tables.add(access.table());
			tables.addAll(access.sideEffects());
			access.reads().forEach((read) -> tables.add(read.table()));
		});
		steps.stream()
			.filter((step) -> step.change() != null && step.change().kind() == ColumnChange.Kind.ADD
					&& step.change().calculates())
			.forEach((step) -> tables.add(step.table()));
		if (!tables.isEmpty()) {
			Stream
				.concat(steps.stream().flatMap((step) -> Stream.ofNullable(step.change())),
						log.stream().map(Alteration::change))
				.filter((change) -> change.kind() == ColumnChange.Kind.RENAME_TABLE)
				.forEach((change) -> Collections.addAll(tables, change.from(), change.to()));
		}
		return tables;
	}

}
