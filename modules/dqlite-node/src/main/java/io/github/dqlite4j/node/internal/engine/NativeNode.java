package io.github.dqlite4j.node.internal.engine;

import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;
import io.github.dqlite4j.client.internal.ArchiveState;
import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.net.Deadline;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@code dqlite_node} of the C library. Not thread-safe.
 */
public final class NativeNode implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(NativeNode.class);

	/**
	 * {@code struct dqlite_node_info_ext}: size, id, address and role, each 64 bits wide.
	 */
	private static final int INFO_SIZE = 4 * Long.BYTES;

	private static final long VOTER = 0;

	private static final long CLUSTER_JOINING = -1;

	private static final int LONGEST_FAULT = 512;

	private static final int EBADMSG = 74;

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

	/**
	 * Nodes that did not stop. The engine may still call them.
	 */
	private static final Set<NativeNode> abandoned = ConcurrentHashMap.newKeySet();

	private final EngineLibrary library;

	private final Pointer node;

	/**
	 * Keeps the function reachable while the engine may call it.
	 */
	private EngineLibrary.@Nullable ConnectFunction connector;

	/**
	 * Keeps the cipher and its memory reachable while the engine may use them.
	 */
	private @Nullable TlsSockets tlsSockets;

	private final EngineNotices notices;

	private boolean started;

	/**
	 * Keeps {@link #setCluster} from a node that is being destroyed.
	 */
	private final ReentrantLock closing = new ReentrantLock();

	private boolean closed;

	/** Whether {@link #close()} leaves the destruction to {@link #releaseMemory()}. */
	private boolean keepsMemory;

	/** Keeps the node from being destroyed during an export. */
	private final ReentrantLock exporting = new ReentrantLock();

	private boolean destroyed;

	private NativeNode(EngineLibrary library, Pointer node) {
		this.library = library;
		this.node = node;
		this.notices = new EngineNotices(library, node);
	}

	/**
	 * Create a node without starting it.
	 * @param engine the engine
	 * @param id the node's id, not 0
	 * @param address the address at which other nodes and clients reach it
	 * @param dataDirectory an existing directory
	 * @return the node, which must be closed
	 * @throws NativeException if the engine reports an error
	 */
	public static NativeNode create(Engine engine, long id, String address, Path dataDirectory) throws NativeException {
		return create(engine, id, address, dataDirectory, FunctionBridge.SHARED);
	}

	/**
	 * Create a node with the functions of a bridge, which must stay reachable.
	 */
	static NativeNode create(Engine engine, long id, String address, Path dataDirectory, FunctionBridge functions)
			throws NativeException {
		PointerByReference out = new PointerByReference();
		int code = engine.library().dqlite_node_create(id, address, dataDirectory.toString(), out);
		Pointer node = out.getValue();
		if (code != 0) {
			String message = (node != null) ? engine.library().dqlite_node_errmsg(node) : null;
			if (node != null) {
				engine.library().dqlite_node_destroy(node);
			}
			throw new NativeException("create the node in " + dataDirectory, code, message);
		}
		engine.library().dqlite_node_set_functions(node, functions.table());
		return new NativeNode(engine.library(), node);
	}

	public void setNetworkLatency(Duration latency) throws NativeException {
		check("set the network latency to " + latency.toMillis() + " ms",
				this.library.dqlite_node_set_network_latency_ms(this.node, (int) latency.toMillis()));
	}

	public void setFailureDomain(long failureDomain) throws NativeException {
		check("set the failure domain to " + Long.toUnsignedString(failureDomain),
				this.library.dqlite_node_set_failure_domain(this.node, failureDomain));
	}

	/**
	 * Set the function that connects the engine to other nodes. The engine's own function
	 * does not resolve host names, and may block for minutes.
	 * @param function the function
	 * @throws NativeException if the engine reports an error
	 */
	public void connectBy(EngineLibrary.ConnectFunction function) throws NativeException {
		this.connector = function;
		check("set the function that connects to other nodes",
				this.library.dqlite_node_set_connect_func(this.node, function, null));
	}

	/**
	 * Set the cipher with which the engine serves encrypted sockets. Call this once.
	 * @return takes the sockets
	 */
	public TlsSockets encryptBy(Cipher cipher) {
		this.tlsSockets = new EngineSockets(this.library, this, cipher);
		return this.tlsSockets;
	}

	/**
	 * Return whether the system tells the engine which user has made a connection.
	 */
	public boolean knowsSocketOwners() {
		return this.library.dqlite_knows_socket_owners() != 0;
	}

	/**
	 * Admit only the TCP connections of this process's user and of root.
	 * @param refusal the message for others
	 * @param password by which the node knows them, or {@code null} if it
	 * {@link #knowsSocketOwners()}
	 * @throws NativeException if the engine reports an error
	 */
	public void admitOwnUser(String refusal, @Nullable String password) throws NativeException {
		check("admit only its own user", this.library.dqlite_node_admit_own_user(this.node, refusal, password));
	}

	/**
	 * Set how much of the log is kept.
	 * @param threshold the number of entries after which a snapshot is taken
	 * @param trailing the maximum number of entries to keep after a snapshot; never more
	 * than the size of the snapshot
	 * @throws NativeException if the engine reports an error
	 */
	public void setSnapshotParameters(int threshold, int trailing) throws NativeException {
		check("set the snapshot threshold to " + threshold + " and the trailing entries to " + trailing, this.library
			.dqlite_node_set_snapshot_params_v2(this.node, threshold, trailing, EngineLibrary.DYNAMIC_TRAILING));
	}

	/**
	 * Set how long a write waits in the engine's queue before it is rejected.
	 * @param timeout the timeout
	 * @throws NativeException if the engine reports an error
	 */
	public void setBusyTimeout(Duration timeout) throws NativeException {
		check("set the busy timeout to " + timeout.toMillis() + " ms",
				this.library.dqlite_node_set_busy_timeout(this.node, (int) timeout.toMillis()));
	}

	/**
	 * Set a limit.
	 * @param name the name of the limit
	 * @param value bytes or milliseconds, or 0 for no limit
	 * @throws NativeException if the engine does not know the limit
	 */
	public void setLimit(String name, long value) throws NativeException {
		check("set the limit " + name, this.library.dqlite_node_set_limit(this.node, name, value));
	}

	/**
	 * Limit the connections of clients.
	 * @param most their number, or 0 for no limit
	 */
	public void setMaxConnections(int most) {
		this.library.dqlite_node_set_max_connections(this.node, most);
		logger.debug("The dqlite node has max-connections={}", most);
	}

	/**
	 * Set the cluster that the node tells its clients. It then refuses the nodes of other
	 * clusters. Any thread may call this at any time.
	 * @param cluster the identity, or {@code null} for none
	 */
	public void setCluster(@Nullable ClusterIdentity cluster) {
		setCluster((cluster != null) ? cluster.value() : 0, (cluster != null) ? cluster.predecessor() : 0);
	}

	/**
	 * Refuse the nodes of all clusters that have an identity, until one is set.
	 */
	public void awaitCluster() {
		setCluster(CLUSTER_JOINING, 0);
	}

	private void setCluster(long value, long recoveredFrom) {
		unlessClosed(() -> this.library.dqlite_node_set_cluster(this.node, value, recoveredFrom));
	}

	/**
	 * Make the start fail if a log file is damaged. By default, the engine ignores the
	 * file and its entries.
	 * @throws NativeException if the engine reports an error
	 */
	public void refuseDamagedFiles() throws NativeException {
		check("keep damaged files", this.library.dqlite_node_set_auto_recovery(this.node, false));
	}

	/**
	 * Set where the node listens.
	 * @param address the numeric address
	 * @return whether the library accepts it
	 */
	public boolean bind(String address) {
		return this.library.dqlite_node_set_bind_address(this.node, address) == 0;
	}

	public void start() throws NativeException {
		check("start the node", this.library.dqlite_node_start(this.node));
		this.started = true;
		this.notices.follow();
	}

	/**
	 * Overwrite the list of members in the data directory with this node as the only
	 * member. The node must not be running.
	 * @param id the node's id
	 * @param address its new address
	 * @throws NativeException if the engine reports an error
	 */
	public void recoverAsOnlyMember(long id, String address) throws NativeException {
		byte[] text = address.getBytes(StandardCharsets.US_ASCII);
		try (Memory name = new Memory(text.length + 1L); Memory info = new Memory(INFO_SIZE)) {
			name.write(0, text, 0, text.length);
			name.setByte(text.length, (byte) 0);
			info.setLong(0, INFO_SIZE);
			info.setLong(Long.BYTES, id);
			info.setLong(2 * Long.BYTES, Pointer.nativeValue(name));
			info.setLong(3 * Long.BYTES, VOTER);
			check("move the node to the address " + address, this.library.dqlite_node_recover_ext(this.node, info, 1));
		}
	}

	/**
	 * Return why the node has stopped replicating. Any thread may call this at any time.
	 * @return a clause that continues "because", or {@code null} if it has not, or is
	 * closed
	 */
	public @Nullable String fault() {
		return text((bytes) -> this.library.dqlite_node_fault(this.node, bytes, bytes.length));
	}

	/**
	 * Have the node stop replicating. Any thread may call this at any time.
	 * @param cause a clause that continues "because"
	 */
	public void reportFault(String cause) {
		unlessClosed(() -> this.library.dqlite_node_report_fault(this.node, cause));
	}

	/**
	 * Return what the node can't write while it goes on. Any thread may call this at any
	 * time.
	 * @return sentences, or {@code null} if there is nothing
	 */
	public @Nullable String warning() {
		return text((bytes) -> this.library.dqlite_node_warning(this.node, bytes, bytes.length));
	}

	/**
	 * Have the node take a new snapshot, because its newest one is damaged. Any thread
	 * may call this at any time.
	 */
	public void replaceSnapshot() {
		unlessClosed(() -> this.library.dqlite_node_replace_snapshot(this.node));
	}

	/**
	 * Write a paged snapshot with all its pages. Any thread may call this, also for a
	 * closed node that has {@linkplain #keepMemory() kept its memory}.
	 * @param snapshot its file in the data directory
	 * @param target the new file
	 * @throws IOException if that fails; there is no such file then
	 */
	public void exportSnapshot(Path snapshot, Path target) throws IOException {
		this.exporting.lock();
		try {
			if (this.destroyed) {
				throw new IOException("The engine that has the pages of " + snapshot + " is not running");
			}
			int error = this.library.dqlite_node_export_snapshot(this.node, snapshot.getFileName().toString(),
					target.toString());
			if (error != 0) {
				throw new FileSystemException(snapshot.toString(), target.toString(),
						(error == EBADMSG) ? "A page is damaged" : LibC.INSTANCE.strerror(error));
			}
		}
		finally {
			this.exporting.unlock();
		}
	}

	/**
	 * Tell a leader whether to hold back the parts of large transactions. Any thread may
	 * call this.
	 */
	public void holdParts(boolean holds) {
		unlessClosed(() -> this.library.dqlite_node_hold_parts(this.node, holds ? 1 : 0));
	}

	/**
	 * Return the pages that the node wants from other members.
	 * @return none while it looks at the last offers, or if it is closed
	 */
	public List<BadPage> badPages() {
		return new BadPages(this.library, this).list();
	}

	/**
	 * Give the node a page of another member. It only takes what has the right checksum.
	 * @param applied the last entry that this member has applied
	 */
	public void offer(BadPage page, long applied, byte[] content) {
		new BadPages(this.library, this).offer(page, applied, content);
	}

	/**
	 * Set what the status of the node says about its archive.
	 */
	public void setArchiveState(ArchiveState state) {
		unlessClosed(() -> this.library.dqlite_node_set_archive_state(this.node, state.ordinal()));
	}

	/**
	 * Have the node take a snapshot, unless its last one has all applied entries. Any
	 * thread may call this.
	 */
	public void requestSnapshot() {
		unlessClosed(() -> this.library.dqlite_node_request_snapshot(this.node));
	}

	/**
	 * Return whether the {@link #fault()} is a page that differs from the leader's. Any
	 * thread may call this.
	 * @return {@code false} if the node is closed
	 */
	public boolean hasDiverged() {
		return callUnlessClosed(this.library::dqlite_node_has_diverged).orElse(0) != 0;
	}

	private void destroy() {
		this.library.dqlite_node_end_exports(this.node);
		this.exporting.lock();
		this.destroyed = true;
		this.exporting.unlock();
		this.library.dqlite_node_destroy(this.node);
	}

	private @Nullable String text(Consumer<byte[]> call) {
		byte[] bytes = new byte[LONGEST_FAULT];
		unlessClosed(() -> call.accept(bytes));
		return (bytes[0] != 0) ? Native.toString(bytes, "UTF-8") : null;
	}

	private void unlessClosed(Runnable call) {
		callUnlessClosed((node) -> {
			call.run();
			return 0;
		});
	}

	/**
	 * Call a function with the node, which does not begin to stop meanwhile.
	 * @return its result, or nothing if the node is closed
	 */
	OptionalInt callUnlessClosed(ToIntFunction<Pointer> call) {
		this.closing.lock();
		try {
			return this.closed ? OptionalInt.empty() : OptionalInt.of(call.applyAsInt(this.node));
		}
		finally {
			this.closing.unlock();
		}
	}

	/**
	 * Let a node keep its data when it is closed, until {@link #releaseMemory()}.
	 */
	public void keepMemory() {
		this.keepsMemory = true;
	}

	/**
	 * Return the last entry that a closed node has stored.
	 * @return its index, or -1 if the node has nothing that it could {@link #rescue()}
	 */
	public long storedIndex() {
		return this.keepsMemory ? this.library.dqlite_node_stored_index(this.node) : -1;
	}

	/**
	 * Return whether a closed node with a {@link #storedIndex()} can still read all its
	 * pages.
	 */
	public boolean hasAllPages() {
		return this.library.dqlite_node_check_pages(this.node) == 0;
	}

	/**
	 * Write the data of a closed node from memory into its directory, which must have no
	 * log and no snapshot.
	 * @throws NativeException if the engine reports an error
	 */
	public void rescue() throws NativeException {
		check("write its data from memory", this.library.dqlite_node_rescue(this.node));
	}

	/**
	 * Destroy a closed node if it has kept its memory.
	 */
	public void releaseMemory() {
		if (this.keepsMemory && this.closed) {
			this.keepsMemory = false;
			destroy();
		}
	}

	/**
	 * Stop and destroy the node. This closes the connections of its clients. If the node
	 * does not stop in time, it is {@linkplain #isAbandoned() abandoned}.
	 */
	@Override
	public void close() {
		this.closing.lock();
		this.closed = true;
		this.closing.unlock();
		boolean stopped = !this.started || stop();
		this.notices.close();
		if (!stopped) {
			this.keepsMemory = false;
			abandoned.add(this);
		}
		else if (!this.keepsMemory) {
			destroy();
		}
	}

	/**
	 * Return whether the node did not stop when it was closed. Its threads may still run
	 * and use its data directory until the process ends.
	 */
	public boolean isAbandoned() {
		return abandoned.contains(this);
	}

	private boolean stop() {
		FutureTask<Integer> stop = new FutureTask<>(() -> this.library.dqlite_node_stop(this.node));
		Thread thread = new Thread(stop, "dqlite-stop");
		thread.setDaemon(true);
		thread.start();
		Deadline deadline = Deadline.within(STOP_TIMEOUT);
		boolean interrupted = false;
		try {
			while (true) {
				try {
					int code = stop.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
					if (code != 0) {
						logger.warn("A dqlite node has not stopped cleanly: {} (error {})",
								this.library.dqlite_node_errmsg(this.node), code);
					}
					return true;
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
			}
		}
		catch (TimeoutException ex) {
			logger.error(
					"The engine of a dqlite node has not stopped within {} s. It keeps its port and its data"
							+ " directory until the process ends. All acknowledged writes are on disk.",
					STOP_TIMEOUT.toSeconds());
			return false;
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("The engine cannot be stopped", ex.getCause());
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	private void check(String operation, int code) throws NativeException {
		if (code != 0) {
			List<String> errors = this.notices.log();
			throw new NativeException(operation, code,
					errors.isEmpty() ? this.library.dqlite_node_errmsg(this.node) : String.join(" ", errors));
		}
	}

	/**
	 * Gives sockets to a node after their TLS handshake. The engine uses the descriptor
	 * of a closed socket again, so an id tells its links apart. Thread-safe.
	 */
	public interface TlsSockets {

		/**
		 * The most bytes that the engine gives to the cipher, or takes from it.
		 */
		int CAPACITY = 80 * 1024;

		/**
		 * Prepare a socket that the engine has dialed, and will get next.
		 * @throws SocketException if the caller must close the descriptor instead
		 */
		void attach(int descriptor, long id) throws SocketException;

		/**
		 * Have the node serve an accepted socket.
		 * @param reader the name in the client's token, or {@code null} if it may write
		 * @throws SocketException if the caller must close the descriptor instead
		 */
		void admit(int descriptor, long id, @Nullable String reader) throws SocketException;

		/**
		 * Return whether the engine still has a socket.
		 */
		boolean isOpen(int descriptor, long id);

		/**
		 * Shut a socket down if the engine still has it. The engine then closes it.
		 */
		void hangUp(int descriptor, long id);

	}

	/**
	 * Only the node's own thread calls this, so it must not block.
	 */
	public interface Cipher {

		/**
		 * Replace bytes by their records, or one record by its content.
		 * @param id the link
		 * @param bytes the bytes up to its limit, and then the result up to its position
		 * @return {@code false} if the link must end
		 */
		boolean convert(long id, boolean encrypts, ByteBuffer bytes);

	}

	/**
	 * A page that the node can't read from its disk.
	 *
	 * @param database the name of its database
	 * @param number its number, from 1
	 */
	public record BadPage(String database, int number) {
	}

	/**
	 * Thrown when the engine reports an error.
	 */
	public static final class NativeException extends Exception {

		private static final long serialVersionUID = 1L;

		NativeException(String operation, int code, @Nullable String message) {
			super("The engine could not " + operation + ": "
					+ ((message == null || message.isEmpty()) ? describe(code) : message) + " (error " + code + ")");
		}

		/**
		 * Describe the error codes of the Raft library for which the engine may have no
		 * message.
		 */
		private static String describe(int code) {
			return switch (code) {
				case 6 -> "a file is malformed";
				case 12 -> "a file is corrupt";
				case 18 -> "input or output failed";
				case 22 -> "no space is left";
				default -> "it does not say why";
			};
		}

	}

}
