/**
 * What all rules work with. A rule gets the {@link Context} of its statement and the
 * {@link Value}s of its operands, and returns a value or SQL. Nothing here calls a rule.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.translation.model;

import org.jspecify.annotations.NullMarked;
