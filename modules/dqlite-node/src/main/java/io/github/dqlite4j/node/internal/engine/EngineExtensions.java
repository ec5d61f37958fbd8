package io.github.dqlite4j.node.internal.engine;

import com.sun.jna.Library;
import com.sun.jna.Pointer;

/**
 * The functions that only the bundled engine has, with their C names.
 */
interface EngineExtensions extends Library {

	/**
	 * The level of a notice if there is none.
	 */
	int NO_NOTICE = 0;

	/**
	 * The level of a notice about a fault of the node.
	 */
	int ERROR = 2;

	/**
	 * The level of a notice that asks for no action.
	 */
	int INFO = 3;

	int dqlite_node_set_limit(Pointer node, String name, long value);

	void dqlite_node_set_max_connections(Pointer node, long most);

	void dqlite_node_set_cluster(Pointer node, long value, long recoveredFrom);

	int dqlite_node_take_notice(Pointer node, byte[] text, long size);

}
