/**
 * The native library: {@link EngineLoader} finds and loads it, and {@link NativeNode}
 * runs its nodes. Knows nothing about clusters and connections.
 */
@NullMarked
package io.github.dqlite4j.node.internal.engine;

import org.jspecify.annotations.NullMarked;
