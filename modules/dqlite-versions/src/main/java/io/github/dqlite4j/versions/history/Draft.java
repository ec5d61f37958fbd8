package io.github.dqlite4j.versions.history;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.Author;

/**
 * A commit that has not been made yet.
 *
 * @param hash the random hash, which tells the client whether the commit was applied if
 * the response was lost
 * @param author the author
 * @param date the date
 * @param message the commit message
 * @param merged the hash of the merged commit, or {@code null}
 * @param allowsEmpty whether to make the commit even if nothing has changed
 * @deprecated this is not API: use {@link io.github.dqlite4j.versions.Versions} or SQL
 */
@Deprecated
public record Draft(String hash, Author author, Instant date, String message, @Nullable String merged,
		boolean allowsEmpty) {

	/**
	 * Create a draft with the current date. The commit is only made if something has
	 * changed.
	 * @param author the author
	 * @param message the commit message
	 * @return the draft
	 */
	public static Draft of(Author author, String message) {
		return new Draft(io.github.dqlite4j.versions.internal.storage.Draft.of(author, message).hash(), author,
				Instant.now(), message, null, false);
	}

	/**
	 * Return this draft for a commit that is made even if nothing has changed.
	 * @return the draft
	 */
	public Draft allowingEmpty() {
		return new Draft(this.hash, this.author, this.date, this.message, this.merged, true);
	}

	/**
	 * Return this draft with another date.
	 * @param instant the date
	 * @return the draft
	 */
	public Draft at(Instant instant) {
		return new Draft(this.hash, this.author, instant, this.message, this.merged, this.allowsEmpty);
	}

	io.github.dqlite4j.versions.internal.storage.Draft current() {
		return new io.github.dqlite4j.versions.internal.storage.Draft(this.hash, this.author, this.date, this.message,
				this.merged, this.allowsEmpty);
	}

}
