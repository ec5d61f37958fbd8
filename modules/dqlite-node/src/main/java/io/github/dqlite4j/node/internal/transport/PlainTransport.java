package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.NodePassword;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.engine.NativeNode.NativeException;
import org.jspecify.annotations.Nullable;

/**
 * Connections in plain text. The engine listens and connects by itself, and checks the
 * user of each connection ({@code own_user.h}).
 */
public final class PlainTransport implements Transport {

	private static final String REFUSAL = "admits only its own user and root, because it has no secret: connect as"
			+ " that user, or give the node and its clients a secret from 'dqlite secret' (DQLITE_SECRET)";

	private final boolean admitsEverybody;

	private volatile @Nullable PasswordFile passwordFile;

	/**
	 * Create the transport of a node without a secret, which admits only its own user and
	 * root.
	 */
	public PlainTransport() {
		this(false);
	}

	private PlainTransport(boolean admitsEverybody) {
		this.admitsEverybody = admitsEverybody;
	}

	/**
	 * Create the transport of a node that was told {@code plain}.
	 * @return a transport that admits whoever reaches the port
	 */
	public static PlainTransport forEverybody() {
		return new PlainTransport(true);
	}

	@Override
	public NodeEndpoint endpointOf(NodeAddress node) throws IOException {
		return TcpAddress.of(node);
	}

	@Override
	public ClusterAdministration administration(List<NodeAddress> nodes, Duration timeout) {
		return new ClusterAdministration(nodes, timeout);
	}

	@Override
	public EngineAddress engineAddress(TcpAddress bind) {
		return bind;
	}

	@Override
	public void restrictUsers(NativeNode node, Path directory, TcpAddress listen, boolean usersAreNamed)
			throws NodeStartException, NativeException {
		if (this.admitsEverybody) {
			return;
		}
		if (usersAreNamed) {
			node.admitOwnUser(REFUSAL, null);
		}
		else {
			PasswordFile file = PasswordFile.create(directory, listen.socketAddress());
			this.passwordFile = file;
			node.admitOwnUser(NodePassword.demand(REFUSAL, directory), file.password());
		}
	}

	@Override
	public void close() {
		PasswordFile file = this.passwordFile;
		this.passwordFile = null;
		if (file != null) {
			file.close();
		}
	}

}
