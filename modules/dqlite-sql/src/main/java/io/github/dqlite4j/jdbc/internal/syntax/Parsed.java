package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A tree with the text that its places are in.
 *
 * @param <T> the kind of tree
 * @param sql the text
 * @param tree the tree
 * @param spellings the parts that only other databases parse. One comes after those
 * inside it
 * @param tables the names that stand where a table does
 * @param doubt the first part that the parser has not understood
 */
public record Parsed<T>(String sql, T tree, List<Spelling> spellings, List<String> tables, @Nullable Doubt doubt) {
}
