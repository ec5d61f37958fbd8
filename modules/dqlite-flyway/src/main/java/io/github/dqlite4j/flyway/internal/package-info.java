/**
 * What Flyway loads besides the type of the database, and what the starter uses.
 */
@NullMarked
package io.github.dqlite4j.flyway.internal;

import org.jspecify.annotations.NullMarked;
