/**
 * Job queues with row locks.
 */
@NullMarked
package io.github.dqlite4j.libraries.queues;

import org.jspecify.annotations.NullMarked;
