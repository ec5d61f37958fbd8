package io.github.dqlite4j.node.internal.address;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.transport.Parallel;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A host name that makes a node listen on loopback. Debian and Ubuntu give a machine's
 * own name the address 127.0.1.1, so {@code db1:9001} is right for the other machines,
 * but they find its port closed.
 *
 * @param name the name, with the port
 * @param listen what it resolves to
 */
public record LoopbackName(NodeAddress name, TcpAddress listen) {

	private static final Logger logger = LoggerFactory.getLogger(LoopbackName.class);

	/** IP addresses and localhost, with which loopback is no surprise. */
	private static final Pattern EXPLICIT = Pattern.compile("[0-9.]+|.*:.*|(?i)(.*[.])?localhost[.]?");

	private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(2);

	/**
	 * Return the name by which a node listens on loopback, or {@code null} if there is
	 * none.
	 * @param bind the setting {@code bind}, if any
	 */
	public static @Nullable LoopbackName of(AdvertisedAddress address, @Nullable String bind) {
		NodeAddress name = (bind != null) ? NodeAddress.parse(bind) : address.address();
		return (address.bind().host().isLoopbackAddress() && !EXPLICIT.matcher(name.host()).matches())
				? new LoopbackName(name, address.bind()) : null;
	}

	/**
	 * Warn of the name, unless all other nodes are on this machine. It is no error yet,
	 * because a proxy may forward to the node.
	 * @param peers the other nodes
	 */
	public void check(List<NodeAddress> peers) {
		if (!areLocal(peers)) {
			logger.warn("{} {}", problem(), remedy());
		}
	}

	/**
	 * Add the name to a failed join.
	 */
	public NodeStartException explain(NodeStartException failure, List<NodeAddress> peers) {
		if (failure.reason() != Reason.JOIN_FAILED || areLocal(peers)) {
			return failure;
		}
		return new NodeStartException(failure.reason(), problem() + " " + failure.problem(),
				remedy() + " " + failure.remedy(), failure);
	}

	private static boolean areLocal(List<NodeAddress> peers) {
		return !peers.isEmpty() && Parallel.ask(peers, LoopbackName::isLocal, LOOKUP_TIMEOUT)
			.values()
			.stream()
			.allMatch((answer) -> Boolean.TRUE.equals(answer.value()));
	}

	private static boolean isLocal(NodeAddress peer) throws IOException {
		InetAddress host = TcpAddress.of(peer).host();
		return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
	}

	private String problem() {
		return "The name " + this.name.host() + " resolves to the loopback address "
				+ this.listen.host().getHostAddress() + " here, so other machines can't reach the dqlite node.";
	}

	private String remedy() {
		return "Set 'bind' to 0.0.0.0:" + this.listen.port()
				+ ", or give the name this machine's network address in /etc/hosts."
				+ " If loopback is intended, set 'bind' to " + this.listen + ".";
	}

}
