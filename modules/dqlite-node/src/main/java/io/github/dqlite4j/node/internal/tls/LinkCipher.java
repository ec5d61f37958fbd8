package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.node.internal.engine.NativeNode.Cipher;
import io.github.dqlite4j.node.internal.engine.NativeNode.TlsSockets;

/**
 * Encrypts and decrypts on the thread of the engine. Whatever fails here ends one link.
 * Another thread logs it, because a logger can block.
 */
final class LinkCipher implements Cipher {

	/**
	 * Each may ask for new keys, and the answer waits in the heap for the next write.
	 */
	private static final int MOST_EMPTY_RECORDS = 100;

	private final Map<Long, ? extends Session> sessions;

	/**
	 * The JDK's ciphers work on arrays, and would copy other buffers in small pieces.
	 */
	private final ByteBuffer source = ByteBuffer.allocate(TlsSockets.CAPACITY);

	/**
	 * The JDK wants room for a whole record, even for the last few bytes.
	 */
	private final ByteBuffer target = ByteBuffer.allocate(3 * TlsSockets.CAPACITY / 2);

	private final TlsLinks links;

	LinkCipher(Map<Long, ? extends Session> sessions, TlsLinks links) {
		this.sessions = sessions;
		this.links = links;
	}

	@Override
	public boolean convert(long id, boolean encrypts, ByteBuffer bytes) {
		Session session = this.sessions.get(id);
		if (session == null || session.hasFailed) {
			return false;
		}
		try {
			this.source.clear().put(bytes).flip();
			this.target.clear();
			if (encrypts) {
				encrypt(session);
			}
			else {
				decrypt(session);
			}
			bytes.clear().put(this.target.flip());
			return true;
		}
		catch (IOException | RuntimeException | Error ex) {
			session.hasFailed = true;
			this.links.runSoon(() -> this.links.failures().reportEnd(session.peer, ex));
			return false;
		}
	}

	private void encrypt(Session session) throws IOException {
		session.emptyRecords = 0;
		while (this.source.hasRemaining()) {
			SSLEngineResult result = session.cipher.wrap(this.source, this.target);
			check(result, result.bytesProduced() > 0);
		}
	}

	private void decrypt(Session session) throws IOException {
		SSLEngineResult result = session.cipher.unwrap(this.source, this.target);
		check(result, !this.source.hasRemaining());
		if (result.bytesProduced() == 0 && ++session.emptyRecords > MOST_EMPTY_RECORDS) {
			throw new TlsException("has sent more than " + MOST_EMPTY_RECORDS + " records without content", null);
		}
	}

	/**
	 * A second handshake would decide on this thread who may enter.
	 */
	private static void check(SSLEngineResult result, boolean hasAdvanced) throws IOException {
		if (result.getStatus() == Status.CLOSED) {
			throw new SSLException("it has closed the connection");
		}
		if (result.getStatus() != Status.OK || result.getHandshakeStatus() == HandshakeStatus.NEED_TASK
				|| !hasAdvanced) {
			throw new TlsException(
					"has begun a second handshake, or sent a bad record: let it open a new connection instead", null);
		}
	}

	/**
	 * What the cipher knows of a link.
	 */
	static class Session {

		private final String peer;

		private final SSLEngine cipher;

		private int emptyRecords;

		private boolean hasFailed;

		Session(String peer, SSLEngine cipher) {
			this.peer = peer;
			this.cipher = cipher;
		}

	}

}
