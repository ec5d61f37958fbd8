package io.github.dqlite4j.node.internal.engine;

import com.sun.jna.Library;
import com.sun.jna.Pointer;

/**
 * The functions of {@code page_mending.h}, with their C names. Other builds of the engine
 * and those of earlier releases lack them.
 */
interface EngineMending extends Library {

	int dqlite_node_bad_page(Pointer node, int place, byte[] database, long size);

	void dqlite_node_offer_page(Pointer node, String database, int number, long applied, byte[] content);

}
