package io.github.dqlite4j.jdbc.internal.definitions.steps;

import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import org.jspecify.annotations.Nullable;

/**
 * The result of a query in a DO block.
 *
 * @param names those of its columns
 * @param types their types
 * @param rows the values. Each is the text of a literal, or what the engine has returned
 * if that is a number of unknown type
 */
public record Selection(List<String> names, List<ResultType> types, List<List<@Nullable Object>> rows) {

}
