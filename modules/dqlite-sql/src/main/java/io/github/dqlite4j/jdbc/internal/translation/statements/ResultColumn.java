package io.github.dqlite4j.jdbc.internal.translation.statements;

import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import org.jspecify.annotations.Nullable;

/**
 * How a result column is read.
 *
 * @param type its type, if the engine can't tell it
 * @param time whether it is a date or time
 * @param local whether it is an instant whose text is in the zone of the JVM
 * @param interval whether it is an interval
 * @param json whether it is JSON
 * @param label what PostgreSQL calls it, if that is not the engine's name
 * @param values what its values are, however they are read
 */
public record ResultColumn(@Nullable SqlType type, boolean time, boolean local, boolean interval, boolean json,
		@Nullable String label, ResultType values) {

}
