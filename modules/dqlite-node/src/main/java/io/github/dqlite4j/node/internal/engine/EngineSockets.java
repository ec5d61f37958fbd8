package io.github.dqlite4j.node.internal.engine;

import java.net.SocketException;
import java.nio.ByteBuffer;

import com.sun.jna.Callback;
import com.sun.jna.CallbackReference;
import com.sun.jna.CallbackThreadInitializer;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import org.jspecify.annotations.Nullable;

/**
 * Passes sockets to the engine, and the bytes of their records between it and the cipher.
 */
final class EngineSockets implements NativeNode.TlsSockets {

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

	private final EngineLibrary functions;

	private final NativeNode node;

	private final NativeNode.Cipher cipher;

	EngineSockets(EngineLibrary functions, NativeNode node, NativeNode.Cipher cipher) {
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

	@Override
	public void attach(int descriptor, long id) throws SocketException {
		check(this.functions.dqlite_tls_attach(descriptor, id, this.shared));
	}

	@Override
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

	@Override
	public boolean isOpen(int descriptor, long id) {
		return this.functions.dqlite_tls_is_open(descriptor, id) != 0;
	}

	@Override
	public void hangUp(int descriptor, long id) {
		this.functions.dqlite_tls_hang_up(descriptor, id);
	}

	/**
	 * The function in {@code struct tls_cipher}.
	 */
	interface Run extends Callback {

		/**
		 * Convert what the engine has put into the struct.
		 */
		void invoke();

	}

}
