package io.github.dqlite4j.development;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the user who has the other end of a connection, in Linux's lists of sockets. That
 * takes milliseconds. The engine has a quicker way, which needs native code.
 */
final class SocketOwners {

	private static final Logger logger = LoggerFactory.getLogger(SocketOwners.class);

	private static final Path IPV4 = Path.of("/proc/net/tcp");

	private static final Path IPV6 = Path.of("/proc/net/tcp6");

	/** ESTABLISHED, and the two states after a shutdown of the output. */
	private static final Set<String> CONNECTED = Set.of("01", "04", "05");

	private static final int STATE = 3;

	private static final int USER = 7;

	private static final int INODE = 9;

	/** A list can leave out a socket while others come and go. */
	private static final int ATTEMPTS = 3;

	private static final int CONNECT_MILLIS = 5000;

	private static final HexFormat HEX = HexFormat.of().withUpperCase();

	private SocketOwners() {
	}

	/**
	 * Look up a connection of this process to itself.
	 * @param host a loopback address
	 * @return nothing if the system does not name users
	 */
	static OptionalLong ownUser(InetAddress host) {
		if (!Files.isReadable(IPV4)) {
			return OptionalLong.empty();
		}
		try (ServerSocket listener = new ServerSocket(0, 1, host); Socket client = new Socket(Proxy.NO_PROXY)) {
			client.connect(listener.getLocalSocketAddress(), CONNECT_MILLIS);
			return userOf((InetSocketAddress) client.getLocalSocketAddress(),
					(InetSocketAddress) client.getRemoteSocketAddress());
		}
		catch (IOException ex) {
			logger.debug("The user of a connection can't be found", ex);
			return OptionalLong.empty();
		}
	}

	/**
	 * Find the user of the socket that connects {@code from} with {@code to}.
	 * @return nothing if no process of this machine has it. A closed socket stays in the
	 * list without an inode, and may show the user 0.
	 */
	static OptionalLong userOf(InetSocketAddress from, InetSocketAddress to) throws IOException {
		Optional<String[]> found = Optional.empty();
		for (int i = 0; i < ATTEMPTS && found.isEmpty(); i++) {
			// Java's sockets are in this list also for IPv4
			found = find(IPV6, asIpv6(from) + " " + asIpv6(to));
			if (found.isEmpty() && from.getAddress() instanceof Inet4Address) {
				found = find(IPV4, asListed(from) + " " + asListed(to));
			}
		}
		return found.filter((fields) -> CONNECTED.contains(fields[STATE]) && !fields[INODE].equals("0"))
			.map((fields) -> OptionalLong.of(Long.parseLong(fields[USER])))
			.orElseGet(OptionalLong::empty);
	}

	private static Optional<String[]> find(Path list, String ends) throws IOException {
		if (!Files.exists(list)) {
			return Optional.empty();
		}
		String text = ": " + ends + " ";
		try (Stream<String> lines = Files.lines(list)) {
			return lines.filter((line) -> line.contains(text)).findFirst().map((line) -> line.strip().split(" +"));
		}
		catch (UncheckedIOException ex) {
			throw ex.getCause();
		}
	}

	private static String asIpv6(InetSocketAddress end) {
		byte[] mapping = { 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1 };
		return ((end.getAddress() instanceof Inet4Address) ? words(mapping) : "") + asListed(end);
	}

	private static String asListed(InetSocketAddress end) {
		return words(end.getAddress().getAddress()) + ":" + HEX.toHexDigits((short) end.getPort());
	}

	/**
	 * The lists print each four bytes of an address as a number of this machine.
	 */
	private static String words(byte[] address) {
		StringBuilder text = new StringBuilder();
		ByteBuffer bytes = ByteBuffer.wrap(address).order(ByteOrder.nativeOrder());
		while (bytes.hasRemaining()) {
			text.append(HEX.toHexDigits(bytes.getInt()));
		}
		return text.toString();
	}

}
