package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChanges;
import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.merging.MigrationTrace.Hit;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import io.github.dqlite4j.versions.internal.text.RowText;
import org.jspecify.annotations.Nullable;

/**
 * The rule for recorded migrations: a script that calculates from rows is run, not
 * merged. If one side has run it, the merge is refused where the other has changed what
 * it reads. If both have, see {@link SharedMigrations}.
 */
public final class MigrationRule {

	private static final int MAX_SHOWN = 3;

	private final Repository repository;

	private final Timeline timeline;

	private final MigratingSide ours;

	private final MigratingSide theirs;

	private final String branch;

	private MigrationRule(Repository repository, String branch, Timeline timeline, Sides sides) throws SQLException {
		String head = repository.log().head().hash();
		Set<String> tables = MigratingSide
			.accessedTables(Stream.concat(sides.ourAlterations().stream(), sides.theirAlterations().stream()).toList());
		for (SchemaObject table : repository.history().tables(Long.MAX_VALUE).values()) {
			if (Migration.fits(ColumnChanges.creating(table.sql()).stream().map(ColumnChange::column).toList())) {
				tables.add(table.name());
			}
		}
		this.repository = repository;
		this.branch = branch;
		this.timeline = timeline;
		this.ours = new MigratingSide(head, timeline.sinceBase(head, tables), sides.ourAlterations());
		this.theirs = new MigratingSide(timeline.source(), timeline.sinceBase(timeline.source(), tables),
				sides.theirAlterations());
	}

	/**
	 * Check a merge before it changes anything.
	 * @param branch the name of the current branch
	 * @param forced whether to refuse nothing
	 * @return the sides with what the records say about them
	 */
	public static Sides apply(Repository ours, String branch, Timeline timeline, Sides sides, boolean forced)
			throws SQLException {
		if (Stream.concat(sides.ourAlterations().stream(), sides.theirAlterations().stream())
			.noneMatch((entry) -> entry.isMigration() && !entry.undone())) {
			return sides.with(Sides.Recorded.none(forced));
		}
		return sides.with(new MigrationRule(ours, branch, timeline, sides).apply(forced));
	}

	private Sides.Recorded apply(boolean forced) throws SQLException {
		// two scripts with one version come first, because neither can be run on the
		// other side
		AppliedMigrations.arrange(this.repository, this.theirs.changes(), Sides.Recorded.none(true));
		new RenamedColumns(this.repository.database()).addAll(this.theirs.changes().renamed());
		MigratingSide yielding = (!this.branch.equals(Versions.MAIN) && this.timeline.isFromMain()) ? this.ours
				: this.theirs;
		SharedMigrations shared = new SharedMigrations(this.repository.database(), this.timeline, this.ours,
				this.theirs, yielding);
		if (!forced) {
			refuse(missed(this.theirs, this.ours, (yielding == this.ours) ? shared.unchanged() : Set.of()),
					"%s has calculated from rows of %s that are different on " + this.branch.replace("%", "%%"),
					"Run the script on " + this.branch + ", and then merge again or delete the branch");
			refuse(missed(this.ours, this.theirs, (yielding == this.theirs) ? shared.unchanged() : Set.of()),
					"%s has run on " + this.branch.replace("%", "%%") + " without the incoming changes of %s",
					"Run the script on the branch of these changes too, commit, and merge that branch; or make the changes again here");
			refuse(shared.unresolved(),
					"both sides have run %s, and its results can't be separated from other changes of %s",
					"Make the other changes again on a new branch from main, and delete the old one");
		}
		return new Sides.Recorded(forced, this.ours.recordedTables(), this.theirs.recordedTables(), shared.bases(),
				(yielding == this.theirs) ? shared.unchanged() : Set.of(), shared.written());
	}

	/**
	 * Return the changes of one side that matter to the scripts that only the other has
	 * run.
	 * @param ignored tables whose changes the merge leaves behind
	 */
	private List<Hit> missed(MigratingSide migrating, MigratingSide writing, Set<String> ignored) throws SQLException {
		List<MigrationRecord> own = new ArrayList<>(migrating.records());
		own.removeAll(migrating.sharedWith(writing));
		Set<String> accessed = migrating.accessedTables();
		if (own.isEmpty() || accessed.isEmpty()) {
			return List.of();
		}
		MigrationTrace trace = new MigrationTrace(this.repository.database(), writing.changes().before(),
				(table, changed) -> (writing == this.ours) ? changed || !writing.changes().changes(table)
						: !writing.changes().changes(table) && !migrating.changes().changes(table));
		trace.add(writing.changes(), (table) -> accessed.contains(table) && !ignored.contains(table));
		addOwnChanges(trace, migrating, own.get(0));
		if (writing == this.ours && this.branch.equals(Versions.MAIN)) {
			addUnversioned(trace, accessed);
		}
		for (Alteration entry : Alteration.without(migrating.log(), writing.log())) {
			for (MigrationRecord record : MigrationRecord.among(List.of(entry))) {
				if (own.contains(record)) {
					trace.follow(record);
				}
			}
			if (!entry.isMigration() && !migrating.isRecorded(entry)
					&& entry.change().kind() != ColumnChange.Kind.DROP_TABLE) {
				trace.alter(own.get(0).script(), entry.table(), entry.change());
			}
		}
		return trace.hits().values().stream().flatMap(List::stream).toList();
	}

	/**
	 * The scripts have seen what their own side had changed before in the same rows. A
	 * new row that both sides have is no difference.
	 */
	private void addOwnChanges(MigrationTrace trace, MigratingSide side, MigrationRecord first) throws SQLException {
		for (RowChanges all : side.changes().rows().values()) {
			trace.table(all.table()).rows.removeIf(
					(row) -> row.from == null && row.to != null && all.hasKey() && !all.key().contains(TableShape.ROWID)
							&& Optional.ofNullable(all.rows().get(all.keyOf(row.to)))
								.filter((same) -> RowChanges.areEqual(same.to(), row.to))
								.isPresent());
		}
		for (RowChanges earlier : this.timeline.has(first.parent())
				? this.timeline.sinceBase(first.parent(), side.accessedTables()).rows().values()
				: List.<RowChanges>of()) {
			for (TracedRow row : trace.table(earlier.table()).rows) {
				RowChange edit = (row.from != null) ? earlier.rows().get(earlier.keyOf(row.from)) : null;
				Decisions.orEmpty((edit != null) ? edit.to() : null).forEach((column, value) -> {
					if (row.to == null || !row.differsIn(List.of(column))) {
						row.states().forEach((state) -> state.replace(column, value));
					}
				});
			}
		}
	}

	/**
	 * A table without versions is empty on a branch, so a script there has seen none of
	 * its rows.
	 */
	private void addUnversioned(MigrationTrace trace, Set<String> accessed) throws SQLException {
		Database database = this.repository.database();
		for (String table : database.strings(Repository.UNVERSIONED_TABLES)) {
			trace.table(table).untraced |= accessed.contains(table)
					&& database.exists("SELECT 1 FROM " + Database.quote(table));
		}
	}

	/**
	 * @param reason a format for the script and the table
	 */
	private static void refuse(List<Hit> hits, String reason, String remedy) throws ConstraintViolationException {
		if (hits.isEmpty()) {
			return;
		}
		List<ConstraintViolation> violations = hits.stream()
			.map((hit) -> new ConstraintViolation(hit.table(), "migration", row(hit),
					reason.formatted(hit.script(), hit.table()) + ". " + remedy))
			.distinct()
			.limit(Violations.MOST)
			.toList();
		Map<String, String> examples = new LinkedHashMap<>();
		hits.forEach((hit) -> examples.computeIfAbsent(reason.formatted(hit.script(), hit.table()),
				(text) -> row(hit).isEmpty() ? text : text + ", such as " + RowText.of(row(hit))));
		throw new ConstraintViolationException(
				"Nothing was changed: " + examples.values().stream().limit(MAX_SHOWN).collect(Collectors.joining("; "))
						+ ". " + remedy + ". The option --force takes the rows as they are",
				SqlState.INTEGRITY_CONSTRAINT_VIOLATION, 0, violations);
	}

	private static Map<String, @Nullable Object> row(Hit hit) {
		RowChange change = hit.change();
		return Decisions.orEmpty((change == null) ? null : (change.to() != null) ? change.to() : change.from());
	}

	/**
	 * The commits around a merge, which may be on several branches.
	 */
	public interface Timeline {

		/**
		 * Return the commit that is merged.
		 */
		String source();

		/**
		 * Return whether the main branch has that commit.
		 */
		boolean isFromMain() throws SQLException;

		/**
		 * Return whether the state of a commit can be read.
		 */
		boolean has(String commit) throws SQLException;

		/**
		 * Compare some tables of the merge base and of a commit.
		 */
		Difference sinceBase(String commit, Set<String> tables) throws SQLException;

		/**
		 * Compare some tables of two commits.
		 */
		Difference between(String from, String to, Set<String> tables) throws SQLException;

		/**
		 * Return the alterations on the way between two commits.
		 */
		List<Alteration> alterations(String from, String to) throws SQLException;

		/**
		 * Return the tables of a commit.
		 */
		Sides.Tables tables(String commit);

	}

}
