package io.github.dqlite4j.client;

import org.jspecify.annotations.Nullable;

/**
 * The version of the data that a connection uses.
 *
 * @param branch the branch, or {@code null} for the main branch
 * @param at the commit, tag or instant to read, or {@code null} for the current state
 */
public record DataVersion(@Nullable String branch, @Nullable String at) {

}
