package io.github.dqlite4j.node.internal.tls;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.protocol.FrameReader;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the holder of a token reach the engine only while the cluster lists the reader,
 * and only after the engine has confirmed that it restricts the connection.
 */
final class ReaderGate {

	static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

	private static final Logger logger = LoggerFactory.getLogger(ReaderGate.class);

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private static final int MAX_MESSAGE = 64 * 1024;

	private static final int ERROR = 1;

	private final NodeTls.Readers readers;

	private final Map<Closeable, ReaderId> open = new ConcurrentHashMap<>();

	ReaderGate(NodeTls.Readers readers) {
		this.readers = readers;
	}

	/**
	 * Prepare a new connection to the engine for the requests of a reader.
	 * @throws IOException if the reader is refused, which it has been told
	 */
	void admit(ReaderId reader, TlsChannel client, NativeSocket engine) throws IOException {
		// drops the version of the protocol, which the engine gets from us
		client.tls().setSoTimeout((int) TIMEOUT.toMillis());
		client.input().readNBytes(Long.BYTES);
		client.tls().setSoTimeout(0);
		Response.Failure refusal = restrict(engine, reader) ? checkListed(reader)
				: new Response.Failure(FailureKind.NOT_AUTHORIZED_CODE, "the token of the reader " + reader.name()
						+ " is refused, because the node's engine can't keep a reader from writing: run the node with the bundled engine");
		if (refusal != null) {
			client.tls().getOutputStream().write(answer(refusal));
			throw refused(client.socket(), refusal);
		}
	}

	/**
	 * Check a reader whose connection the engine will take over, and restrict.
	 * @throws IOException if the reader is refused, which it has been told
	 */
	void admit(ReaderId reader, DirectChannel client) throws IOException {
		Response.Failure refusal = checkListed(reader);
		if (refusal != null) {
			Socket socket = client.descriptor().socket();
			new RecordExchange(client.cipher(), socket).send(answer(refusal));
			throw refused(socket, refusal);
		}
	}

	private static byte[] answer(Response.Failure refusal) throws IOException {
		FrameWriter answer = new FrameWriter(MAX_MESSAGE);
		answer.appendFailure(refusal);
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		answer.flushTo(bytes);
		return bytes.toByteArray();
	}

	private static TlsException refused(Socket client, Response.Failure refusal) {
		Handshakes.drain(client);
		return new TlsException(refusal.message(), null);
	}

	private static boolean restrict(NativeSocket engine, ReaderId reader) throws IOException {
		FrameWriter request = new FrameWriter(MAX_MESSAGE);
		request.appendHandshake();
		request.append(Request.reader(reader.name()));
		request.flushTo(engine.output());
		engine.setReadTimeout(TIMEOUT);
		Response response = Response.decode(new FrameReader(MAX_MESSAGE).read(engine.input()));
		engine.setReadTimeout(Duration.ZERO);
		return response instanceof Response.Empty;
	}

	private Response.@Nullable Failure checkListed(ReaderId reader) {
		try {
			return this.readers.list().contains(reader) ? null
					: new Response.Failure(FailureKind.NOT_AUTHORIZED_CODE,
							"the token of the reader " + reader.name()
									+ " was withdrawn, or is from before a restore: get a new one with 'dqlite reader "
									+ reader.name() + "'");
		}
		catch (IOException ex) {
			return new Response.Failure(ERROR,
					"the token of the reader " + reader.name() + " can't be checked now: " + ex.getMessage());
		}
	}

	/**
	 * Pass on the requests of an admitted reader until its connection ends.
	 */
	void serve(ReaderId reader, TlsLink link) {
		this.open.put(link, reader);
		try {
			link.decrypt();
		}
		finally {
			this.open.remove(link);
		}
	}

	void watch(ReaderId reader, DirectLinks.Link link) {
		this.open.put(link, reader);
	}

	/**
	 * Close the connections of withdrawn readers, and those of all readers if the list
	 * can't be read.
	 */
	void check() {
		this.open.keySet().removeIf((link) -> link instanceof DirectLinks.Link direct && !direct.isOpen());
		// a later connection may belong to a reader that is newer than the list
		Map<Closeable, ReaderId> checked = new HashMap<>(this.open);
		if (checked.isEmpty()) {
			return;
		}
		try {
			checked.values().removeAll(this.readers.list());
			checked.values()
				.forEach((reader) -> logger.info("Closing a connection of the withdrawn reader {}", reader.name()));
		}
		catch (IOException | RuntimeException ex) {
			logger.warn("Closing the connections of all readers, because their tokens can't be checked: {}",
					ex.getMessage());
		}
		checked.keySet().forEach(TlsLinks::closeQuietly);
	}

}
