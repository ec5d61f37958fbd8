package io.github.dqlite4j.node.internal.engine;

import com.sun.jna.Library;
import com.sun.jna.Pointer;

/**
 * The functions for the page file in {@code snapshot_store.h} and {@code data_rescue.h},
 * and for the newer formats of the log, with their C names. Other builds of the engine
 * and those of earlier releases lack them.
 */
interface EnginePages extends Library {

	int dqlite_node_export_snapshot(Pointer node, String name, String path);

	void dqlite_node_end_exports(Pointer node);

	int dqlite_node_check_pages(Pointer node);

	void dqlite_node_hold_parts(Pointer node, int holds);

	void dqlite_node_request_snapshot(Pointer node);

	int dqlite_node_has_diverged(Pointer node);

}
