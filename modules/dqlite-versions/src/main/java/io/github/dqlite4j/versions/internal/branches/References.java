package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.Tag;
import io.github.dqlite4j.versions.internal.storage.Repository;
import org.jspecify.annotations.Nullable;

/**
 * Resolves references to commits.
 *
 * @param present the current branch
 * @param branch its name
 * @param branches all branches
 */
public record References(Repository present, String branch, Branches branches) {

	private static final Pattern HASH = Pattern.compile("[0-9a-f]{32}");

	private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");

	private static final Pattern OFFSET = Pattern.compile("(Z|:[0-9.]+[-+][0-9:]+)$");

	private static final Pattern ANCESTOR = Pattern.compile("(.+?)([~^])([0-9]{0,9})");

	/**
	 * Return the commit for a reference.
	 */
	public Commit resolve(String ref) throws SQLException {
		Matcher ancestor = ANCESTOR.matcher(ref);
		if (ancestor.matches()) {
			int number = ancestor.group(3).isEmpty() ? 1 : Integer.parseInt(ancestor.group(3));
			Commit commit = resolve(ancestor.group(1));
			boolean generations = ancestor.group(2).equals("~");
			for (int i = 0; i < (generations ? number : Math.min(number, 1)); i++) {
				int parent = generations ? 0 : number - 1;
				if (parent >= commit.parents().size()) {
					throw new SQLException("There is no commit '" + ref + "': " + commit.hash() + " has "
							+ commit.parents().size() + " parent(s)", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
				}
				commit = resolve(commit.parents().get(parent));
			}
			return commit;
		}
		Commit found = find(ref);
		if (found == null && instant(ref) != null) {
			throw new SQLException(
					"There is no state at " + ref + ": it is before the first commit, or its history was deleted",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		if (found == null) {
			throw new SQLException("There is no commit '" + ref + "': use a hash, a branch, a tag, HEAD or an instant",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		return found;
	}

	/**
	 * Return whether a reference ends with {@code ~} or {@code ^} and their number.
	 */
	static boolean hasAncestor(String ref) {
		return ANCESTOR.matcher(ref).matches();
	}

	/**
	 * Return whether a reference means the last commit of this branch, whichever that is.
	 */
	public boolean isHead(String ref) throws SQLException {
		return ref.equals("HEAD") || ref.equals(this.branch)
				|| ref.equalsIgnoreCase("HEAD") && !this.branches.names().contains(ref)
						&& this.branches.tags().stream().noneMatch((tag) -> tag.name().equals(ref));
	}

	static boolean isHash(String ref) {
		return HASH.matcher(ref).matches();
	}

	/**
	 * Find the commit for a reference without an ancestor. The name of a branch always
	 * means the branch, and that of a tag the tag, also if it could be read otherwise.
	 */
	@Nullable Commit find(String ref) throws SQLException {
		if (ref.equals("HEAD") || ref.equals(this.branch)) {
			return this.present.log().head();
		}
		Commit known = isHash(ref) ? this.present.log().find(ref) : null;
		return (known != null) ? known
				: this.branches.withSharedRegistry((all) -> findElsewhere(ref, all)).orElse(null);
	}

	private Optional<Commit> findElsewhere(String ref, Branches all) throws SQLException {
		if (all.names().contains(ref)) {
			return Optional.of(all.read(ref, (repository) -> repository.log().head()));
		}
		for (Tag tag : all.tags()) {
			if (tag.name().equals(ref)) {
				return Optional.of(resolve(tag.hash()));
			}
		}
		if (ref.equalsIgnoreCase("HEAD")) {
			return Optional.of(this.present.log().head());
		}
		Instant instant = instant(ref);
		if (instant != null) {
			return Optional.ofNullable(this.present.log().find(instant));
		}
		return isHash(ref) ? all.readAll((repository) -> Optional.ofNullable(repository.log().find(ref)))
			.values()
			.stream()
			.flatMap(Optional::stream)
			.findFirst() : Optional.empty();
	}

	/**
	 * Parse an instant. It is in UTC unless it has an offset, and a date is its
	 * beginning.
	 * @return the instant, or {@code null} if the text is none
	 */
	public static @Nullable Instant instant(String text) {
		try {
			String time = DATE.matcher(text).matches() ? text + "T00:00" : text.replace(' ', 'T');
			return OffsetDateTime.parse(time + (OFFSET.matcher(time).find() ? "" : "Z")).toInstant();
		}
		catch (DateTimeException ex) {
			return null;
		}
	}

}
