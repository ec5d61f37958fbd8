/**
 * The command {@code convert}. {@code OldColumns} and {@code Redefinitions} say what an
 * earlier release has stored in another way, and {@code Rehearsal} converts that in an
 * empty copy of the schema, which gives the {@code Plan}. {@code Survey} asks the real
 * rows what the plan would do to them, and {@code Conversion} carries it out. Begin at
 * {@code ConvertCommand}.
 */
@NullMarked
package io.github.dqlite4j.tool.internal.convert;

import org.jspecify.annotations.NullMarked;
