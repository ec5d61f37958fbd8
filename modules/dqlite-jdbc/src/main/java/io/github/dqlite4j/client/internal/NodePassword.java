package io.github.dqlite4j.client.internal;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The password by which a client shows that it runs as the node's user, where the system
 * can't tell the node. The node makes a new one at each start, and keeps it in a file
 * that only its user can read.
 * <p>
 * Such a node answers the first request of each connection with a refusal that names the
 * directory of this file. A client that can read it sends the password, and begins anew
 * on the same connection with the version of the protocol.
 * <p>
 * Any server could name that directory. So the file also has the address of its node, and
 * the password is sent to no other.
 */
public final class NodePassword {

	/**
	 * The name of the file.
	 */
	public static final String FILE = "dqlite-node.password";

	/**
	 * The number of characters, which {@code own_user.h} has too.
	 */
	public static final int LENGTH = 32;

	private static final Logger logger = LoggerFactory.getLogger(NodePassword.class);

	/**
	 * A failure has no other field than its text, so the directory ends that.
	 */
	private static final String BEFORE_DIRECTORY = ". It knows its user by the file " + FILE + " in ";

	private NodePassword() {
	}

	/**
	 * Add to a refusal where the password is.
	 * @param refusal the message for those who can't read it
	 * @param directory the directory of the file
	 * @return the message to send
	 */
	public static String demand(String refusal, Path directory) {
		return refusal + BEFORE_DIRECTORY + directory.toAbsolutePath();
	}

	/**
	 * Return the content of the file.
	 * @param node where the node listens
	 * @param password its password
	 * @return a line with both
	 */
	public static String line(InetSocketAddress node, String password) {
		return node.getAddress().getHostAddress() + " " + node.getPort() + " " + password;
	}

	/**
	 * Read the password that a node has asked for.
	 * @param refusal its answer to the first request
	 * @param node the other end of the connection
	 * @return the bytes to send, or {@code null} if this user has no password for it
	 */
	public static byte @Nullable [] find(Response.Failure refusal, InetSocketAddress node) {
		int start = refusal.message().indexOf(BEFORE_DIRECTORY);
		if (start < 0 || !node.getAddress().isLoopbackAddress()) {
			return null;
		}
		String directory = refusal.message().substring(start + BEFORE_DIRECTORY.length());
		try {
			Path file = Path.of(directory, FILE);
			// Windows would log in to the host of \\host\share, and a pipe would block
			boolean isLocal = file.isAbsolute() && !file.toString().startsWith("\\\\");
			return (isLocal && Files.isRegularFile(file)) ? read(file, line(node, "")) : null;
		}
		catch (IOException | InvalidPathException ex) {
			logger.debug("The password of the node at {} can't be read", node, ex);
			return null;
		}
	}

	private static byte @Nullable [] read(Path file, String address) throws IOException {
		try (InputStream in = Files.newInputStream(file)) {
			boolean isOfNode = new String(in.readNBytes(address.length()), StandardCharsets.US_ASCII).equals(address);
			byte[] password = in.readNBytes(LENGTH);
			return (isOfNode && password.length == LENGTH) ? password : null;
		}
	}

}
