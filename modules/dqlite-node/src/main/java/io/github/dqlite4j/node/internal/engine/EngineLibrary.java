package io.github.dqlite4j.node.internal.engine;

import com.sun.jna.Callback;
import com.sun.jna.Library;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;
import org.jspecify.annotations.Nullable;

/**
 * The functions of the engine, with their C names. A {@code dqlite_node *} is a
 * {@link Pointer}, and ids are unsigned 64-bit numbers. Functions that change a node and
 * return {@code int} return 0 on success. {@link NativeNode} ensures that only one thread
 * at a time uses a node.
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

	// dqlite.h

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

	// the limits, the identity of the cluster, and the notices

	int dqlite_node_set_limit(Pointer node, String name, long value);

	void dqlite_node_set_max_connections(Pointer node, long most);

	void dqlite_node_set_cluster(Pointer node, long value, long recoveredFrom);

	int dqlite_node_take_notice(Pointer node, byte[] text, long size);

	// node_fault.h, snapshot_retry.h and data_rescue.h

	void dqlite_node_fault(Pointer node, byte[] text, long size);

	void dqlite_node_report_fault(Pointer node, String cause);

	void dqlite_node_warning(Pointer node, byte[] text, long size);

	void dqlite_node_replace_snapshot(Pointer node);

	long dqlite_node_stored_index(Pointer node);

	int dqlite_node_rescue(Pointer node);

	// the page file, and the newer formats of the log

	int dqlite_node_export_snapshot(Pointer node, String name, String path);

	void dqlite_node_end_exports(Pointer node);

	int dqlite_node_check_pages(Pointer node);

	void dqlite_node_hold_parts(Pointer node, int holds);

	void dqlite_node_request_snapshot(Pointer node);

	int dqlite_node_has_diverged(Pointer node);

	// page_mending.h

	int dqlite_node_bad_page(Pointer node, int place, byte[] database, long size);

	void dqlite_node_offer_page(Pointer node, String database, int number, long applied, byte[] content);

	// monitoring.h

	void dqlite_node_set_archive_state(Pointer node, int state);

	// java_functions.h

	void dqlite_node_set_functions(Pointer node, Pointer table);

	// own_user.h

	int dqlite_knows_socket_owners();

	int dqlite_node_admit_own_user(Pointer node, String refusal, @Nullable String password);

	// tls_link.h and tls_admission.h

	int dqlite_tls_attach(int descriptor, long id, Pointer cipher);

	int dqlite_tls_is_open(int descriptor, long id);

	void dqlite_tls_hang_up(int descriptor, long id);

	int dqlite_node_admit(Pointer node, int descriptor, long id, Pointer cipher, @Nullable String reader);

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
