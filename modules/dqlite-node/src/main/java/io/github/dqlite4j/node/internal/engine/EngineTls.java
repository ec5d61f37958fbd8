package io.github.dqlite4j.node.internal.engine;

import com.sun.jna.Library;
import com.sun.jna.Pointer;
import org.jspecify.annotations.Nullable;

/**
 * The functions in {@code tls_link.h} and {@code tls_admission.h}, with their C names.
 * Other builds of the engine and those of earlier releases lack them.
 */
interface EngineTls extends Library {

	int dqlite_tls_attach(int descriptor, long id, Pointer cipher);

	int dqlite_tls_is_open(int descriptor, long id);

	void dqlite_tls_hang_up(int descriptor, long id);

	int dqlite_node_admit(Pointer node, int descriptor, long id, Pointer cipher, @Nullable String reader);

}
