package io.github.dqlite4j.node.internal.engine;

import com.sun.jna.Callback;
import com.sun.jna.Library;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;
import org.jspecify.annotations.Nullable;

/**
 * The functions of {@code dqlite.h} that every supported version of libdqlite has, with
 * their C names. A {@code dqlite_node *} is a {@link Pointer}, and ids are unsigned
 * 64-bit numbers. Functions that return {@code int} return 0 on success.
 * {@link NativeNode} ensures that only one thread at a time uses a node.
 */
public interface EngineLibrary extends Library {

	/**
	 * The error code for an invalid value, returned for example by
	 * {@link #dqlite_node_set_bind_address}.
	 */
	int MISUSE = 2;

	/**
	 * {@code DQLITE_SNAPSHOT_TRAILING_DYNAMIC}.
	 */
	int DYNAMIC_TRAILING = 1;

	int dqlite_node_create(long id, String address, String dataDirectory, PointerByReference node);

	void dqlite_node_destroy(Pointer node);

	int dqlite_node_set_bind_address(Pointer node, String address);

	int dqlite_node_set_network_latency_ms(Pointer node, int milliseconds);

	int dqlite_node_set_snapshot_params_v2(Pointer node, int threshold, int trailing, int strategy);

	int dqlite_node_set_busy_timeout(Pointer node, int milliseconds);

	int dqlite_node_set_auto_recovery(Pointer node, boolean enabled);

	/**
	 * Set the function that connects the node to other nodes.
	 * @param node a node that was not started
	 * @param function the function; the caller must keep a reference to it while the node
	 * exists
	 * @param argument passed to the function
	 * @return 0, or an error
	 */
	int dqlite_node_set_connect_func(Pointer node, ConnectFunction function, @Nullable Pointer argument);

	int dqlite_node_set_failure_domain(Pointer node, long failureDomain);

	int dqlite_node_start(Pointer node);

	int dqlite_node_stop(Pointer node);

	/**
	 * Overwrite the list of members in a data directory.
	 * @param node a node that was not started
	 * @param infos an array of {@code struct dqlite_node_info_ext}, as {@link NativeNode}
	 * lays it out
	 * @param count the number of elements in {@code infos}
	 * @return 0, or an error of the raft library
	 */
	int dqlite_node_recover_ext(Pointer node, Pointer infos, int count);

	@Nullable String dqlite_node_errmsg(@Nullable Pointer node);

	long dqlite_generate_node_id(String address);

	/**
	 * {@code int (*)(void *, const char *, int *)}: connects to another node. Called by
	 * threads of the engine; may block, must not throw.
	 */
	interface ConnectFunction extends Callback {

		/**
		 * Connect to a node.
		 * @param argument the argument that was set with the function
		 * @param address the address of the other node, as in the Raft log
		 * @param descriptor receives a connected, blocking stream socket, which the
		 * engine closes
		 * @return 0, or any other value if the connection fails
		 */
		int invoke(@Nullable Pointer argument, Pointer address, Pointer descriptor);

	}

}
