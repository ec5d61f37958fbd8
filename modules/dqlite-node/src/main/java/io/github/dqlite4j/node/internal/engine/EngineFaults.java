package io.github.dqlite4j.node.internal.engine;

import com.sun.jna.Library;
import com.sun.jna.Pointer;

/**
 * The functions of {@code node_fault.h}, {@code snapshot_retry.h} and
 * {@code data_rescue.h}, with their C names. Other builds of the engine and those of
 * earlier releases lack them.
 */
interface EngineFaults extends Library {

	void dqlite_node_fault(Pointer node, byte[] text, long size);

	void dqlite_node_report_fault(Pointer node, String cause);

	void dqlite_node_warning(Pointer node, byte[] text, long size);

	void dqlite_node_replace_snapshot(Pointer node);

	long dqlite_node_stored_index(Pointer node);

	int dqlite_node_rescue(Pointer node);

}
