package io.github.dqlite4j.versions.internal.storage;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;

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
 */
public record Draft(String hash, Author author, Instant date, String message, @Nullable String merged,
		boolean allowsEmpty) {

	private static final int HASH_BYTES = 16;

	private static final SecureRandom random = new SecureRandom();

	/**
	 * Create a draft with the current date. The commit is only made if something has
	 * changed.
	 * @param author the author
	 * @param message the commit message
	 * @return the draft
	 */
	public static Draft of(Author author, String message) {
		return new Draft(newHash(), author, Instant.now(), message, null, false);
	}

	private static String newHash() {
		byte[] bytes = new byte[HASH_BYTES];
		random.nextBytes(bytes);
		return HexFormat.of().formatHex(bytes);
	}

	/**
	 * Return the commit that follows a parent.
	 */
	public Commit after(String parent) {
		return new Commit(this.hash, (this.merged != null) ? List.of(parent, this.merged) : List.of(parent),
				this.author, this.date, this.message);
	}

	/**
	 * Return this draft for a merge of another commit.
	 */
	public Draft merging(String commit) {
		return new Draft(this.hash, this.author, this.date, this.message, commit, true);
	}

	/**
	 * Return this draft for a commit that is made even if nothing has changed.
	 * @return the draft
	 */
	public Draft allowingEmpty() {
		return new Draft(this.hash, this.author, this.date, this.message, this.merged, true);
	}

	/**
	 * Return this draft with a further paragraph in its message, unless that is empty.
	 */
	public Draft noting(String note) {
		return note.isEmpty() ? this : new Draft(this.hash, this.author, this.date, this.message + "\n\n" + note,
				this.merged, this.allowsEmpty);
	}

	/**
	 * Return this draft with another date.
	 * @param instant the date
	 * @return the draft
	 */
	public Draft at(Instant instant) {
		return new Draft(this.hash, this.author, instant, this.message, this.merged, this.allowsEmpty);
	}

}
