package io.github.dqlite4j.versions;

/**
 * A line of commits with its own tables.
 *
 * @param name the name
 * @param head the last commit
 */
public record Branch(String name, Commit head) {

}
