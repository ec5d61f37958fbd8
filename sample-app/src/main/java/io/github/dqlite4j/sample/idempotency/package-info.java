/**
 * Lets a client repeat a write whose response it has not got.
 */
@NullMarked
package io.github.dqlite4j.sample.idempotency;

import org.jspecify.annotations.NullMarked;
