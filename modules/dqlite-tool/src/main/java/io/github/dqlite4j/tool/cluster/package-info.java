/**
 * Commands for running clusters.
 */
@NullMarked
package io.github.dqlite4j.tool.cluster;

import org.jspecify.annotations.NullMarked;
