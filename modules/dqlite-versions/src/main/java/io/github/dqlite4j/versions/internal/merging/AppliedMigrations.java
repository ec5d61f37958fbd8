package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.TableShape;

/**
 * Merges a table in which Flyway or Liquibase records its migrations. Each branch numbers
 * them in its own order, so rows are matched by version or ID, and the new ones of the
 * other side follow those of this one.
 */
final class AppliedMigrations {

	private final String table;

	/**
	 * The present rows by the name of their migration, in their order.
	 */
	private final Map<String, List<Migration>> ours;

	private final List<Migration> removed = new ArrayList<>();

	private final List<Migration> added = new ArrayList<>();

	/**
	 * Our rows of the migrations that the other side has run too.
	 */
	private final List<Migration> shared = new ArrayList<>();

	private AppliedMigrations(Database database, String table) throws SQLException {
		List<String> columns = TableShape.of(database, table).columns();
		this.table = table;
		this.ours = byName(database
			.query((row) -> new Migration(Row.read(row, columns, 1)),
					"SELECT " + Database.quote(columns) + " FROM " + Database.quote(table))
			.stream());
	}

	/**
	 * Return a difference whose changes of such tables fit the present rows.
	 * @throws DefinitionConflictException if the sides have run different scripts under
	 * one name, or the rows of one script would be there twice
	 */
	static Difference arrange(Repository ours, Difference difference, Sides.Recorded recorded) throws SQLException {
		Map<String, RowChanges> rows = new LinkedHashMap<>(difference.rows());
		rows.keySet().removeIf(recorded.kept()::contains);
		for (RowChanges theirs : difference.rows().values()) {
			if (Migration.fits(theirs.columns()) && ours.history().tables(Long.MAX_VALUE).containsKey(theirs.table())
					&& History.tables(difference.after()).containsKey(theirs.table())) {
				AppliedMigrations migrations = new AppliedMigrations(ours.database(), theirs.table());
				rows.put(theirs.table(), migrations.arrange(theirs));
				new DoubledRows(ours, difference, recorded).requireNone(theirs.table(), migrations.shared);
			}
		}
		return new Difference(difference.before(), difference.after(), difference.redefined(), rows,
				difference.renamed());
	}

	private static Map<String, List<Migration>> byName(Stream<Migration> rows) {
		return rows.filter((migration) -> !migration.row().isEmpty())
			.sorted(Comparator.comparing(Migration::rank))
			.collect(Collectors.groupingBy(Migration::name));
	}

	private RowChanges arrange(RowChanges theirs) throws SQLException {
		Map<String, List<Migration>> before = byName(
				theirs.rows().values().stream().map((change) -> new Migration(Decisions.orEmpty(change.from()))));
		Map<String, List<Migration>> after = byName(
				theirs.rows().values().stream().map((change) -> new Migration(Decisions.orEmpty(change.to()))));
		if (fitAsTheyAre(before, after)) {
			return theirs;
		}
		Set<String> names = new TreeSet<>(before.keySet());
		names.addAll(after.keySet());
		List<Migration> following = new ArrayList<>();
		for (String name : names) {
			following.addAll(merge(copy(this.ours, name), copy(before, name), copy(after, name)));
		}
		following.sort(Comparator.comparing(Migration::rank));
		long rank = all(this.ours).mapToLong(Migration::rank).max().orElse(0);
		for (Migration migration : following) {
			rank = Math.max(rank + 1, migration.rank());
			this.added.add(migration.withRank(rank));
		}
		RowChanges changes = theirs.emptied();
		if (theirs.key().contains(TableShape.ROWID)) {
			// the row IDs of the two sides have nothing to do with each other
			changes = changes.by(List.of());
		}
		for (Migration migration : this.removed) {
			changes.add(migration.row(), null);
		}
		for (Migration migration : this.added) {
			changes.add(null, migration.row());
		}
		return changes;
	}

	private static List<Migration> copy(Map<String, List<Migration>> rows, String name) {
		return new ArrayList<>(rows.getOrDefault(name, List.of()));
	}

	private static Stream<Migration> all(Map<String, List<Migration>> rows) {
		return rows.values().stream().flatMap(List::stream);
	}

	/**
	 * Return whether nothing of this side is in the way, as in a fast-forward.
	 */
	private boolean fitAsTheyAre(Map<String, List<Migration>> before, Map<String, List<Migration>> after) {
		Set<Long> taken = new HashSet<>();
		for (String name : this.ours.keySet()) {
			for (Migration own : copy(this.ours, name)) {
				if (copy(before, name).stream().noneMatch(own::isSameRow)) {
					taken.add(own.rank());
					if (copy(after, name).stream()
						.anyMatch((next) -> !own.isRepeatable() || own.rank() > next.rank())) {
						return false;
					}
				}
			}
		}
		return all(after).map(Migration::rank).noneMatch(taken::contains) && all(before)
			.allMatch((former) -> copy(this.ours, former.name()).stream().anyMatch(former::isSameRow));
	}

	/**
	 * Merge the rows of one migration.
	 * @return the rows that have to follow ours
	 */
	private List<Migration> merge(List<Migration> own, List<Migration> before, List<Migration> after)
			throws SQLException {
		for (Migration former : before) {
			Migration present = own.stream().filter(former::hasScriptOf).reduce((first, last) -> last).orElse(null);
			Migration next = after.stream()
				.filter((row) -> !row.isRepeatable() || row.hasScriptOf(former))
				.findFirst()
				.orElse(null);
			if (present != null) {
				own.remove(present);
				this.removed.add(present);
				if (next != null) {
					this.added.add(present.changed(former, next));
				}
			}
			// a row that has only moved is nothing new, even if this side has undone it
			if (next != null && (present != null || next.hasScriptOf(former))) {
				after.remove(next);
			}
		}
		// a negative rank is the lease of a migration that is still running
		after.removeIf((row) -> row.rank() < 0);
		if (own.isEmpty() || after.isEmpty()) {
			return after;
		}
		Migration our = own.get(own.size() - 1);
		Migration their = after.get(after.size() - 1);
		if (our.hasScriptOf(their)) {
			this.shared.add(our);
			return List.of();
		}
		if (our.isRepeatable() || our.isDeletion() || after.get(0).isDeletion()) {
			return after;
		}
		throw new DefinitionConflictException("Nothing was changed: " + our.name() + " in " + this.table + " is "
				+ our.script() + " on this branch, and " + their.script()
				+ " on the other. Undo one of them with dolt_revert or dolt_reset, "
				+ "run it under another version or ID, and try again", List.of(this.table));
	}

}
