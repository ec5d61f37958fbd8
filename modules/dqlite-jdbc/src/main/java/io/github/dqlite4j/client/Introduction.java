package io.github.dqlite4j.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;

import io.github.dqlite4j.protocol.Request;
import org.jspecify.annotations.Nullable;

/**
 * What a session tells the node about itself. Its methods return the same object if
 * nothing changes.
 *
 * @param applicationName the name of the application, or {@code null}
 * @param localAddress the address of the client's end of the connection
 * @param mayIdle whether transactions are exempt from the node's limit on idle time
 * @param lockWaitMillis how long one request may wait for the write lock. A request keeps
 * its place in the node's queue for that long; one that is sent again goes to the end
 */
record Introduction(@Nullable String applicationName, String localAddress, boolean mayIdle, long lockWaitMillis) {

	private static final int LONGEST_NAME = 64;

	/**
	 * The bytes that a node keeps of a client's name.
	 */
	private static final int CLIENT_BYTES = 127;

	/**
	 * Leaves room for an address of IPv6.
	 */
	private static final int HOST_BYTES = 56;

	/**
	 * A change of the wait by fewer milliseconds is not worth a round trip.
	 */
	private static final long LOCK_WAIT_PRECISION = 100;

	private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]");

	static final String PROCESS = process();

	static Introduction of(ConnectionOptions options, String localAddress) {
		return new Introduction(options.applicationName(), localAddress, false, options.busyTimeout().toMillis());
	}

	private static String process() {
		String host = shortened(printable(hostName()), HOST_BYTES);
		return "process " + ProcessHandle.current().pid() + (host.isEmpty() ? "" : " on " + host);
	}

	/**
	 * Return the name of this machine. {@code InetAddress} would resolve it, which can
	 * take seconds.
	 */
	private static @Nullable String hostName() {
		try {
			return Files.readString(Path.of("/proc/sys/kernel/hostname"));
		}
		catch (IOException ex) {
			String name = System.getenv("COMPUTERNAME");
			return (name != null) ? name : System.getenv("HOSTNAME");
		}
	}

	private static String printable(@Nullable String name) {
		String text = UNPRINTABLE.matcher((name != null) ? name.strip() : "").replaceAll("?");
		int length = Math.min(text.codePointCount(0, text.length()), LONGEST_NAME);
		return text.substring(0, text.offsetByCodePoints(0, length));
	}

	private static String shortened(String name, int bytes) {
		CharBuffer text = CharBuffer.wrap(name);
		StandardCharsets.UTF_8.newEncoder().encode(text, ByteBuffer.allocate(Math.max(bytes, 0)), true);
		return text.flip().toString();
	}

	Introduction with(@Nullable String name, boolean idles) {
		return (Objects.equals(name, this.applicationName) && idles == this.mayIdle) ? this
				: new Introduction(name, this.localAddress, idles, this.lockWaitMillis);
	}

	Introduction withLockWait(long millis) {
		return (Math.abs(millis - this.lockWaitMillis) < LOCK_WAIT_PRECISION) ? this
				: new Introduction(this.applicationName, this.localAddress, this.mayIdle, millis);
	}

	/**
	 * Return the name by which an operator finds the client. It must end with the whole
	 * address, by which the driver finds it behind a proxy.
	 */
	String client() {
		String place = PROCESS + ", " + this.localAddress;
		String name = shortened(printable(this.applicationName),
				CLIENT_BYTES - (", " + place).getBytes(StandardCharsets.UTF_8).length);
		return name.isEmpty() ? place : name + ", " + place;
	}

	Request request() {
		return Request.introduce(client(), this.mayIdle, this.lockWaitMillis);
	}

}
