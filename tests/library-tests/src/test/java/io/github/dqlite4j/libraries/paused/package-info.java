/**
 * An application with row locks, beside a transaction that pauses.
 */
@NullMarked
package io.github.dqlite4j.libraries.paused;

import org.jspecify.annotations.NullMarked;
