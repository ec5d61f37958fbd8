package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

import io.github.dqlite4j.client.internal.NodePassword;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.disk.OwnerOnly;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link NodePassword} of a running node, where the system does not name the user of
 * a connection.
 */
public final class PasswordFile implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(PasswordFile.class);

	private final Path file;

	private final String password;

	private PasswordFile(Path file, String password) {
		this.file = file;
		this.password = password;
	}

	/**
	 * Write a new password.
	 * @param directory the data directory, which the node has locked
	 * @param node where the node listens
	 * @return the file, which the node closes when it stops
	 * @throws NodeStartException if it can't be written
	 */
	public static PasswordFile create(Path directory, InetSocketAddress node) throws NodeStartException {
		byte[] random = new byte[NodePassword.LENGTH / 2];
		new SecureRandom().nextBytes(random);
		String password = HexFormat.of().formatHex(random);
		Path file = directory.resolve(NodePassword.FILE);
		try {
			Files.deleteIfExists(file);
			OwnerOnly.close(Files.createFile(file, OwnerOnly.file(file)));
			Files.writeString(file, NodePassword.line(node, password));
		}
		catch (IOException ex) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_WRITABLE,
					"The file " + file + ", by which the node knows its own user, cannot be written: " + ex + ".",
					"Check the free space and the permissions of the directory.", ex);
		}
		logger.info("This system does not name the user of a connection, so the node admits those who can read {}",
				file);
		return new PasswordFile(file, password);
	}

	/**
	 * Return whether the system gives a user's number to others too. A user namespace
	 * shows all users that it does not map as one, usually {@code nobody}.
	 * @param user the number of the node's user
	 * @return whether a node of that user needs a password
	 */
	public static boolean isNeededFor(long user) {
		Path map = Path.of("/proc/self/uid_map");
		try {
			return user == Long.parseLong(Files.readAllLines(Path.of("/proc/sys/kernel/overflowuid")).get(0))
					&& Files.exists(map) && !Files.readString(map).strip().matches("0 +0 +4294967295");
		}
		catch (IOException ex) {
			logger.debug("The number of unmapped users can't be read, so the usual one is assumed", ex);
			return user == 65534;
		}
	}

	/**
	 * Return what a client must send.
	 * @return the password
	 */
	public String password() {
		return this.password;
	}

	@Override
	public void close() {
		try {
			Files.deleteIfExists(this.file);
		}
		catch (IOException ex) {
			logger.debug("The password in {} is of no more use, but can't be deleted", this.file, ex);
		}
	}

}
