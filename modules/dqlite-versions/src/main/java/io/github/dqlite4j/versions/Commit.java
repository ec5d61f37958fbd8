package io.github.dqlite4j.versions;

import java.time.Instant;
import java.util.List;

/**
 * A committed version of the data.
 *
 * @param hash the unique hash, which has 32 hexadecimal digits
 * @param parents the hashes of the parents: none for the first commit, two for a merge
 * @param author the author
 * @param date when the commit was made
 * @param message the commit message
 */
public record Commit(String hash, List<String> parents, Author author, Instant date, String message) {

}
