package io.github.dqlite4j.client;

import java.io.IOException;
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
	 * A change of the wait by fewer milliseconds is not worth a round trip.
	 */
	private static final long LOCK_WAIT_PRECISION = 100;

	private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]");

	static final String PROCESS = process();

	static Introduction of(ConnectionOptions options, String localAddress) {
		return new Introduction(options.applicationName(), localAddress, false, options.busyTimeout().toMillis());
	}

	private static String process() {
		String host = printable(hostName());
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

	Introduction with(@Nullable String name, boolean idles) {
		return (Objects.equals(name, this.applicationName) && idles == this.mayIdle) ? this
				: new Introduction(name, this.localAddress, idles, this.lockWaitMillis);
	}

	Introduction withLockWait(long millis) {
		return (Math.abs(millis - this.lockWaitMillis) < LOCK_WAIT_PRECISION) ? this
				: new Introduction(this.applicationName, this.localAddress, this.mayIdle, millis);
	}

	/**
	 * Return the name by which an operator finds the client.
	 */
	String client() {
		String name = printable(this.applicationName);
		return (name.isEmpty() ? "" : name + ", ") + PROCESS + ", " + this.localAddress;
	}

	Request request() {
		return Request.introduce(client(), this.mayIdle, this.lockWaitMillis);
	}

}
