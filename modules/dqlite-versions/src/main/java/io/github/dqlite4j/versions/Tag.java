package io.github.dqlite4j.versions;

import java.time.Instant;

/**
 * A name for a commit.
 *
 * @param name the name
 * @param hash the hash of the commit
 * @param author the author
 * @param date when the tag was created
 * @param message the message
 */
public record Tag(String name, String hash, Author author, Instant date, String message) {

}
