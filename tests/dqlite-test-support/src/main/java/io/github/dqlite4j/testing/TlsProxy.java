package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import org.jspecify.annotations.Nullable;

/**
 * A proxy for a node, with or without TLS.
 */
public final class TlsProxy implements AutoCloseable {

	private final Relay<RecordingLink> relay;

	private final Map<String, String> replacements = new ConcurrentHashMap<>();

	private final AtomicInteger connections = new AtomicInteger();

	private final AtomicInteger bursts = new AtomicInteger();

	private volatile InetSocketAddress target;

	private volatile @Nullable SSLContext context;

	private volatile boolean needsClient;

	private volatile boolean stalled;

	private volatile boolean closed;

	private volatile int lastRecordType;

	private volatile String[] protocols = { "TLSv1.3", "TLSv1.2" };

	private TlsProxy(String host, String target, @Nullable SSLContext context) throws IOException {
		this.target = Relay.socketAddress(target);
		this.context = context;
		this.relay = new Relay<>(new InetSocketAddress(host, 0), () -> this.target, RecordingLink::new);
	}

	/**
	 * Start a proxy without TLS.
	 * @param target the {@code host:port} on which the node listens
	 */
	public static TlsProxy plain(String target) throws IOException {
		return new TlsProxy("127.0.0.1", target, null);
	}

	/**
	 * Start a proxy that uses TLS for its clients.
	 * @param target the {@code host:port} on which the node listens
	 * @param context the SSL context with its certificate
	 */
	public static TlsProxy tls(String target, SSLContext context) throws IOException {
		return tls("127.0.0.1", target, context);
	}

	/**
	 * Start a proxy that uses TLS for its clients.
	 * @param host the IP address to listen on
	 * @param target the {@code host:port} on which the node listens
	 * @param context the SSL context with its certificate
	 */
	public static TlsProxy tls(String host, String target, SSLContext context) throws IOException {
		return new TlsProxy(host, target, context);
	}

	/**
	 * Return the address of the proxy.
	 */
	public String address() {
		return this.relay.address();
	}

	/**
	 * Return the port of the proxy.
	 */
	public int port() {
		return this.relay.port();
	}

	/**
	 * Require client certificates.
	 */
	public TlsProxy needClient() {
		this.needsClient = true;
		return this;
	}

	/**
	 * Support only one version of TLS.
	 */
	public TlsProxy protocol(String protocol) {
		this.protocols = new String[] { protocol };
		return this;
	}

	/**
	 * Use another certificate for new connections.
	 */
	public void use(SSLContext context) {
		this.context = context;
	}

	/**
	 * Connect new clients to another node.
	 */
	public void forwardTo(String target) {
		this.target = Relay.socketAddress(target);
	}

	/**
	 * Replace an address in all responses of the node. Both addresses must have the same
	 * length.
	 */
	public TlsProxy replace(String address, String other) {
		if (address.length() != other.length()) {
			throw new IllegalArgumentException(address + " and " + other + " differ in length");
		}
		this.replacements.put(address, other);
		return this;
	}

	/**
	 * Return the number of accepted connections.
	 */
	public int connections() {
		return this.connections.get();
	}

	/**
	 * Return how often clients have sent data.
	 */
	public int bursts() {
		return this.bursts.get();
	}

	/**
	 * Return the first byte of the last data from a client, which is the record type for
	 * TLS.
	 */
	public int lastRecordType() {
		return this.lastRecordType;
	}

	/**
	 * Stop reading data from clients.
	 */
	public void stall() {
		this.stalled = true;
	}

	/**
	 * Close all connections.
	 */
	public void cut() {
		this.relay.cut((link) -> true);
	}

	@Override
	public void close() {
		this.closed = true;
		try {
			this.relay.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * A connection through the proxy.
	 */
	private final class RecordingLink implements Relay.Link {

		@Override
		public Socket accept(Socket client) throws IOException {
			TlsProxy proxy = TlsProxy.this;
			proxy.connections.incrementAndGet();
			SSLContext current = proxy.context;
			if (current == null) {
				return client;
			}
			SSLSocket secured = (SSLSocket) current.getSocketFactory().createSocket(client, null, true);
			secured.setUseClientMode(false);
			secured.setNeedClientAuth(proxy.needsClient);
			secured.setEnabledProtocols(proxy.protocols);
			secured.startHandshake();
			return secured;
		}

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			TlsProxy proxy = TlsProxy.this;
			byte[] buffer = new byte[16 * 1024];
			for (int count = client.read(buffer); count >= 0; count = client.read(buffer)) {
				proxy.bursts.incrementAndGet();
				proxy.lastRecordType = buffer[0];
				node.write(buffer, 0, count);
				while (proxy.stalled && !proxy.closed) {
					LockSupport.parkNanos(10_000_000);
				}
			}
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			byte[] buffer = new byte[16 * 1024];
			for (int count = node.read(buffer); count >= 0; count = node.read(buffer)) {
				String text = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
				for (Map.Entry<String, String> replacement : TlsProxy.this.replacements.entrySet()) {
					text = text.replace(replacement.getKey(), replacement.getValue());
				}
				client.write(text.getBytes(StandardCharsets.ISO_8859_1));
				client.flush();
			}
		}

	}

}
