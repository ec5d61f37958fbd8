package io.github.dqlite4j.node.internal.engine;

import com.sun.jna.Library;
import com.sun.jna.Pointer;

/**
 * The function in {@code monitoring.h} that adds to the status of a node, with its C
 * name. Other builds of the engine and those of earlier releases lack it.
 */
interface EngineStatus extends Library {

	void dqlite_node_set_archive_state(Pointer node, int state);

}
