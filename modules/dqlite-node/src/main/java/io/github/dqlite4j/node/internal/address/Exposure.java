package io.github.dqlite4j.node.internal.address;

import java.io.IOException;
import java.nio.file.Path;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the network would reach a node, before it starts. What counts is
 * where it listens: {@code bind}, or else {@code address}, or else the address in its
 * directory. Changes no file.
 */
public final class Exposure {

	private static final Logger logger = LoggerFactory.getLogger(Exposure.class);

	/**
	 * Prints what {@code dqlite secret} does. The message has a command in place of a new
	 * secret, because many people can read a log.
	 */
	private static final String WITHOUT_TOOL = "python3 -c \"import os,zlib;b=os.urandom(32);"
			+ "print('dqsec1_%s%08x'%(b.hex(),zlib.crc32(b)))\"";

	private Exposure() {
	}

	/**
	 * Return where a node would listen, unless that is on loopback.
	 * @param directory its data directory, which need not exist
	 * @param address the setting {@code address}, or an empty text
	 * @param bind the setting {@code bind}, or an empty text
	 * @return the address, or {@code null} if only this machine would reach the node
	 * @throws NodeStartException if the address is malformed or cannot be resolved
	 */
	public static @Nullable TcpAddress beyondLoopback(Path directory, String address, String bind)
			throws NodeStartException {
		AdvertisedAddress configured = AdvertisedAddress.configured(address.isEmpty() ? null : address,
				bind.isEmpty() ? null : bind);
		TcpAddress listen = (configured != null) ? configured.bind() : stored(directory);
		return (listen != null && !listen.host().isLoopbackAddress()) ? listen : null;
	}

	/**
	 * Check a node that has neither a secret nor certificates.
	 * @param directory its data directory, which need not exist
	 * @param address the setting {@code address}, or an empty text
	 * @param bind the setting {@code bind}, or an empty text
	 * @throws NodeStartException if it would listen beyond loopback
	 */
	public static void requireLoopback(Path directory, String address, String bind) throws NodeStartException {
		TcpAddress listen = beyondLoopback(directory, address, bind);
		if (listen != null) {
			throw new NodeStartException(Reason.NO_SECRET,
					"The dqlite node would listen on " + listen
							+ (address.isEmpty() ? ", the address that is stored in " + directory + "," : "")
							+ " without a secret, so anyone who reaches that port could read and change all data."
							+ " Nothing was changed.",
					"Set DQLITE_SECRET to the same secret for all nodes and clients (with DqliteNode.Builder:"
							+ " tls(ClusterSecret.parse(secret).forNode(null))). Create it once, with 'dqlite secret' or"
							+ " with:\n  " + WITHOUT_TOOL
							+ "\nIf the cluster already runs without a secret, restart one node at a time with"
							+ " DQLITE_SECRET=plain,NEW, where NEW is that secret, then all again with NEW,plain, and then"
							+ " with NEW. To leave it open to everybody, set DQLITE_SECRET=plain.");
		}
	}

	private static @Nullable TcpAddress stored(Path directory) throws NodeStartException {
		NodeIdentity identity;
		try {
			identity = identity(directory);
		}
		catch (IOException ex) {
			// the start fails on the same files, and has the remedy
			logger.debug("The address in {} can't be read", directory, ex);
			return null;
		}
		return (identity != null) ? TcpAddress.resolve(identity.address()) : null;
	}

	/**
	 * A start rebuilds a lost or damaged identity from the log, so look there too.
	 */
	private static @Nullable NodeIdentity identity(Path directory) throws IOException {
		try {
			NodeIdentity identity = new IdentityFile(directory).read();
			if (identity != null || !DataDirectory.holdsNode(directory)
					|| DataDirectory.holdsDevelopmentNode(directory)) {
				return identity;
			}
		}
		catch (IdentityFile.MalformedIdentityException ex) {
			logger.debug("The identity in {} is damaged", directory, ex);
		}
		return StoppedNode.read(directory, null, false).identity();
	}

}
