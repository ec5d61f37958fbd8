/**
 * What an application sees of its embedded node, and the wait for its cluster at the
 * start.
 */
@NullMarked
package io.github.dqlite4j.spring.internal.node;

import org.jspecify.annotations.NullMarked;
