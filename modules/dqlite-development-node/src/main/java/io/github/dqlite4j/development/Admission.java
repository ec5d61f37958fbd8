package io.github.dqlite4j.development;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.client.internal.NodePassword;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.transport.PasswordFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whom a development node lets in, by the rule of the engine's
 * {@code own_user.h}: its own user and root. Where the system does not name users, they
 * are those who send the {@link NodePassword}. Thread-safe.
 */
final class Admission implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Admission.class);

	private static final String REMEDY = "connect as that user, or use the dqlite engine with a secret";

	private static final String REFUSAL = "is a development node, which admits only its own user and root: " + REMEDY;

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final int MOST_BYTES = 4096;

	private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

	private final OptionalLong user;

	private final @Nullable PasswordFile passwordFile;

	private final String refusal;

	private final AtomicLong nextWarningAt = new AtomicLong(System.nanoTime());

	private Admission(OptionalLong user, @Nullable PasswordFile passwordFile, String refusal) {
		this.user = user;
		this.passwordFile = passwordFile;
		this.refusal = refusal;
	}

	static Admission ofEverybody() {
		return new Admission(OptionalLong.empty(), null, REFUSAL);
	}

	static Admission ofOwnUser(Path directory, InetSocketAddress node) throws NodeStartException {
		OptionalLong user = SocketOwners.ownUser(node.getAddress());
		if (user.isPresent() && !PasswordFile.isNeededFor(user.getAsLong())) {
			return new Admission(user, null, REFUSAL);
		}
		return new Admission(OptionalLong.empty(), PasswordFile.create(directory, node),
				NodePassword.demand(REFUSAL, directory));
	}

	/**
	 * Check a new connection, on its own thread.
	 * @return whether to serve it; if not, it has been told why
	 */
	boolean admits(Socket client) throws IOException {
		if (this.passwordFile != null) {
			return awaitPassword(client, this.passwordFile.password());
		}
		if (this.user.isEmpty()) {
			return true;
		}
		OptionalLong other = SocketOwners.userOf((InetSocketAddress) client.getRemoteSocketAddress(),
				(InetSocketAddress) client.getLocalSocketAddress());
		if (other.equals(this.user) || other.equals(OptionalLong.of(0))) {
			return true;
		}
		// a connection without a user is closed already, as that of a probe
		other.ifPresent((number) -> warn("of the user " + number));
		sendRefusal(client);
		return false;
	}

	private void sendRefusal(Socket client) throws IOException {
		new ResponseBuffer(client).putLong(FailureKind.NOT_AUTHORIZED_CODE).putText(this.refusal).send(0);
	}

	/**
	 * Reads one byte at a time, so that all that follows the password stays in the
	 * socket.
	 */
	private boolean awaitPassword(Socket client, String password) throws IOException {
		sendRefusal(client);
		byte[] expected = password.getBytes(StandardCharsets.US_ASCII);
		byte[] last = new byte[expected.length];
		long end = System.nanoTime() + PATIENCE.toNanos();
		int received = 0;
		try {
			while (received < MOST_BYTES && !MessageDigest.isEqual(last, expected)) {
				client.setSoTimeout((int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())));
				int next = client.getInputStream().read();
				if (next < 0) {
					break;
				}
				received++;
				System.arraycopy(last, 1, last, 0, last.length - 1);
				last[last.length - 1] = (byte) next;
			}
			return MessageDigest.isEqual(last, expected);
		}
		finally {
			if (received > 0 && !MessageDigest.isEqual(last, expected)) {
				warn("that has not sent the password from its data directory");
			}
		}
	}

	private void warn(String reason) {
		long due = this.nextWarningAt.get();
		long now = System.nanoTime();
		if (now - due >= 0 && this.nextWarningAt.compareAndSet(due, now + WARNING_INTERVAL.toNanos())) {
			logger.warn("The development node has refused a connection {}. It admits only its own user and root: {}."
					+ " This is logged at most once a minute.", reason, REMEDY);
		}
	}

	@Override
	public void close() {
		if (this.passwordFile != null) {
			this.passwordFile.close();
		}
	}

}
