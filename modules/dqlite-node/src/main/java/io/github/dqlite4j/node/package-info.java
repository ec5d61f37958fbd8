/**
 * The API for applications, the starter and the tool: a node, its settings, and the
 * recovery of a cluster. Apart from the public types, this package only contains the
 * classes that assemble a node from the packages below.
 */
@NullMarked
package io.github.dqlite4j.node;

import org.jspecify.annotations.NullMarked;
