package io.github.dqlite4j.node.engine;

import java.net.SocketException;
import java.nio.ByteBuffer;

import com.sun.jna.Callback;
import com.sun.jna.CallbackReference;
import com.sun.jna.CallbackThreadInitializer;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import org.jspecify.annotations.Nullable;

/**
 * Gives sockets to a node after their TLS handshake. The engine uses the descriptor of a
 * closed socket again, so an id tells its links apart. Thread-safe.
 */
public final class TlsSockets {

	/**
	 * The most bytes that the engine gives to the cipher, or takes from it.
	 */
	public static final int CAPACITY = 80 * 1024;

	// the fields of struct tls_cipher, after the function

	private static final int LINK = 8;

	private static final int ENCRYPTS = 16;

	private static final int LENGTH = 20;

	private static final int NEW_LENGTH = 24;

	private static final int ROOM = 28;

	private static final int BYTES = 32;

	private final Memory shared = new Memory(BYTES + CAPACITY);

	private final ByteBuffer fields = this.shared.getByteBuffer(0, BYTES);

	private final ByteBuffer bytes = this.shared.getByteBuffer(BYTES, CAPACITY);

	private final Run run = this::convert;

	private final EngineTls functions;

	private final NativeNode node;

	private final Cipher cipher;

	TlsSockets(EngineTls functions, NativeNode node, Cipher cipher) {
		this.functions = functions;
		this.node = node;
		this.cipher = cipher;
		// the thread of the node stays attached to the JVM until it ends
		Native.setCallbackThreadInitializer(this.run, new CallbackThreadInitializer(true, false));
		this.shared.setPointer(0, CallbackReference.getFunctionPointer(this.run));
		this.fields.putInt(ROOM, CAPACITY);
	}

	private void convert() {
		this.bytes.clear().limit(this.fields.getInt(LENGTH));
		if (this.cipher.convert(this.fields.getLong(LINK), this.fields.getInt(ENCRYPTS) != 0, this.bytes)) {
			this.fields.putInt(NEW_LENGTH, this.bytes.position());
		}
	}

	/**
	 * Prepare a socket that the engine has dialed, and will get next.
	 * @throws SocketException if the caller must close the descriptor instead
	 */
	public void attach(int descriptor, long id) throws SocketException {
		check(this.functions.dqlite_tls_attach(descriptor, id, this.shared));
	}

	/**
	 * Have the node serve an accepted socket.
	 * @param reader the name in the client's token, or {@code null} if it may write
	 * @throws SocketException if the caller must close the descriptor instead
	 */
	public void admit(int descriptor, long id, @Nullable String reader) throws SocketException {
		check(this.node
			.callUnlessClosed((node) -> this.functions.dqlite_node_admit(node, descriptor, id, this.shared, reader))
			.orElseThrow(() -> new SocketException("The node is stopping")));
	}

	private static void check(int error) throws SocketException {
		if (error != 0) {
			throw new SocketException("The engine does not take the socket: " + LibC.INSTANCE.strerror(error));
		}
	}

	/**
	 * Return whether the engine still has a socket.
	 */
	public boolean isOpen(int descriptor, long id) {
		return this.functions.dqlite_tls_is_open(descriptor, id) != 0;
	}

	/**
	 * Shut a socket down if the engine still has it. The engine then closes it.
	 */
	public void hangUp(int descriptor, long id) {
		this.functions.dqlite_tls_hang_up(descriptor, id);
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
	 * The function in {@code struct tls_cipher}.
	 */
	public interface Run extends Callback {

		/**
		 * Convert what the engine has put into the struct.
		 */
		void invoke();

	}

}
