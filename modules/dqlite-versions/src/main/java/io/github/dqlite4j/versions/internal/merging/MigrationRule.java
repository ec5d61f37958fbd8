package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChanges;
import io.github.dqlite4j.versions.Commit;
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
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.text.RowText;
import org.jspecify.annotations.Nullable;

/**
 * The rule for recorded migrations in merges, reverts and cherry-picks: a script that
 * calculates from rows is run, not merged. If only one side has it, the other must not
 * have changed what it reads: see {@link MissedChanges}. If both have run it, see
 * {@link SharedMigrations}.
 */
public final class MigrationRule {

	private static final int MAX_SHOWN = 3;

	static final String NEW_SCRIPT = "Undo the script with a new one";

	private final Repository repository;

	private final Request request;

	private final Timeline timeline;

	private final MigratingSide ours;

	private final MigratingSide theirs;

	private MigrationRule(Repository repository, Request request, Timeline timeline, Sides sides) throws SQLException {
		String head = repository.log().head().hash();
		List<Alteration> log = Stream.concat(sides.ourAlterations().stream(), sides.theirAlterations().stream())
			.toList();
		Set<String> tables = MigratingSide.accessedTables(
				Stream.concat(MigrationRecord.among(log).stream(), MigrationRecord.undoneAmong(log).stream()).toList(),
				log);
		for (SchemaObject table : repository.history().tables(Long.MAX_VALUE).values()) {
			if (Migration.fits(ColumnChanges.creating(table.sql()).stream().map(ColumnChange::column).toList())) {
				tables.add(table.name());
			}
		}
		this.repository = repository;
		this.request = request;
		this.timeline = timeline;
		this.ours = new MigratingSide(head, timeline.sinceBase(head, tables), sides.ourAlterations());
		this.theirs = new MigratingSide(timeline.source(), timeline.sinceBase(timeline.source(), tables),
				sides.theirAlterations());
	}

	/**
	 * Check a merge before it changes anything.
	 * @return the sides with what the records say about them
	 */
	public static Sides apply(Repository ours, Request request, Timeline timeline, Sides sides) throws SQLException {
		Commit reverted = (request.operation == Operation.REVERT && !request.forced) ? timeline.commit(timeline.base())
				: null;
		if (reverted != null) {
			MigratingSide undoing = new MigratingSide(timeline.source(),
					timeline.sinceBase(timeline.source(), Set.of()), sides.theirAlterations());
			refuse(new MixedCommit(reverted, undoing, timeline).hits(request.rehearsal),
					"the revert of \"%s\" would also undo changes of %s that the application may have made",
					"They are mixed with the script's own, or it may have overwritten them, so a row that is named can be of either. "
							+ NEW_SCRIPT,
					"undoes those changes too");
		}
		if (Stream.concat(sides.ourAlterations().stream(), sides.theirAlterations().stream())
			.noneMatch(Alteration::isMigration)) {
			return sides.with(Sides.Recorded.none(request.forced));
		}
		return sides.with(new MigrationRule(ours, request, timeline, sides).apply());
	}

	private Sides.Recorded apply() throws SQLException {
		// two scripts with one version come first, because neither can be run on the
		// other side
		AppliedMigrations.arrange(this.repository, this.theirs.changes(), Sides.Recorded.none(true));
		new RenamedColumns(this.repository.database()).addAll(this.theirs.changes().renamed());
		boolean weYield = !this.request.branch.equals(Versions.MAIN) && this.timeline.isFromMain();
		SharedMigrations shared = new SharedMigrations(this.repository.database(), this.timeline, this.ours,
				this.theirs, weYield ? this.ours : this.theirs, this.request.rehearsal);
		Set<String> kept = weYield ? Set.of() : shared.unchanged();
		if (!this.request.forced) {
			requireNoMissedChanges(weYield ? shared.unchanged() : Set.of(), kept);
			refuse(shared.unresolved(),
					"both sides have run %s, and its results can't be separated from other changes of %s",
					"Make the other changes again on a new branch from main, and delete the old one");
		}
		return new Sides.Recorded(this.request.forced, this.ours.recordedTables(), this.theirs.recordedTables(),
				shared.bases(), kept, shared.written());
	}

	/**
	 * Refuse the changes of each side that do not fit the scripts of the other.
	 * @param ourIgnored the tables of the current branch whose changes the merge leaves
	 * behind
	 * @param theirIgnored the same for the other side
	 */
	private void requireNoMissedChanges(Set<String> ourIgnored, Set<String> theirIgnored) throws SQLException {
		Database database = this.repository.database();
		MissedChanges present = new MissedChanges(database, this.request, this.timeline, this.theirs, this.ours, true);
		MissedChanges incoming = new MissedChanges(database, this.request, this.timeline, this.ours, this.theirs,
				false);
		String branch = this.request.branch;
		String inFormat = branch.replace("%", "%%");
		refuse(present.beforeScripts(ourIgnored), "%s has calculated from rows of %s that are different on " + inFormat,
				"Run the script on " + branch + ((this.request.operation == Operation.MERGE)
						? ", and then merge again or delete the branch" : " instead"));
		refuse(incoming.beforeScripts(theirIgnored),
				"%s has run on " + inFormat + " without the incoming changes of %s",
				waysAround() + "; or make the changes again here");
		refuse(present.afterUndoneScripts(),
				"%s would be undone, but not for the rows of %s that " + inFormat + " has written after it",
				NEW_SCRIPT + " that converts these rows too; or undo these changes first");
		present.requireRepeatableScripts();
		refuse(incoming.afterUndoneScripts(),
				inFormat + " lacks %s, but the incoming changes of %s were made after that script",
				"Run the script on " + branch + ", and try again");
	}

	/**
	 * Return how incoming changes get through the scripts that they have missed. Those of
	 * a revert have no branch yet.
	 */
	private String waysAround() {
		if (this.request.operation != Operation.REVERT) {
			return "Run the script on the branch of these changes too, commit, and merge that branch";
		}
		return "Create a branch with dolt_branch('undo', '" + this.timeline.base()
				+ "'), and revert that commit there. Then run the later scripts on that branch, commit, and merge it";
	}

	static void refuse(List<Hit> hits, String reason, String remedy) throws ConstraintViolationException {
		refuse(hits, reason, remedy, "takes the rows as they are");
	}

	/**
	 * @param reason a format for the script and the table
	 * @param forcing what the option to refuse nothing does
	 */
	private static void refuse(List<Hit> hits, String reason, String remedy, String forcing)
			throws ConstraintViolationException {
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
						+ ". " + remedy + ". The option --force " + forcing + ". In Java, that is"
						+ " MergeOptions.asForced, or revertForced, cherryPickForced and resetForced of Versions",
				SqlState.INTEGRITY_CONSTRAINT_VIOLATION, 0, violations);
	}

	private static Map<String, @Nullable Object> row(Hit hit) {
		RowChange change = hit.change();
		return Decisions.orEmpty((change == null) ? null : (change.to() != null) ? change.to() : change.from());
	}

	/**
	 * What is asked for.
	 *
	 * @param branch the name of the current branch
	 * @param operation what brings the changes
	 * @param forced whether to refuse nothing
	 * @param rehearsal settles doubts, if that is possible
	 */
	public record Request(String branch, Operation operation, boolean forced, @Nullable Rehearsal rehearsal) {

	}

	/**
	 * The commits around a merge, which may be on several branches.
	 */
	public interface Timeline {

		/**
		 * Return the merge base, which is the commit that a revert takes back.
		 */
		String base();

		/**
		 * Return a commit, or {@code null} if its state can't be read.
		 */
		@Nullable Commit commit(String hash) throws SQLException;

		/**
		 * Return the first parent of a commit, or {@code null} unless the states of both
		 * can be read.
		 */
		default @Nullable String parent(String hash) throws SQLException {
			Commit commit = commit(hash);
			return (commit != null && !commit.parents().isEmpty() && has(commit.parents().get(0)))
					? commit.parents().get(0) : null;
		}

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
