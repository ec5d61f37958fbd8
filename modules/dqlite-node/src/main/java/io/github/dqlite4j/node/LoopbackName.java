package io.github.dqlite4j.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.transport.Parallel;
import io.github.dqlite4j.node.transport.TcpAddress;

/**
 * A host name that makes a node listen on loopback. Debian and Ubuntu give a machine's
 * own name the address 127.0.1.1, so {@code db1:9001} is right for the other machines,
 * but they find its port closed.
 *
 * @param name the name, with the port
 * @param listen what it resolves to
 */
record LoopbackName(NodeAddress name, TcpAddress listen) {

	private static final Logger logger = LoggerFactory.getLogger(LoopbackName.class);

	/** IP addresses and localhost, with which loopback is no surprise. */
	private static final Pattern EXPLICIT = Pattern.compile("[0-9.]+|.*:.*|(?i)(.*[.])?localhost[.]?");

	private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(2);

	/**
	 * Return the name by which a node listens on loopback, or {@code null} if there is
	 * none.
	 * @param bind the setting {@code bind}, if any
	 */
	static @Nullable LoopbackName of(AdvertisedAddress address, @Nullable String bind) {
		NodeAddress name = (bind != null) ? NodeAddress.parse(bind) : address.address();
		return (address.bind().host().isLoopbackAddress() && !EXPLICIT.matcher(name.host()).matches())
				? new LoopbackName(name, address.bind()) : null;
	}

	/**
	 * Report the name, unless all other nodes are on this machine.
	 * @param peers the other nodes
	 * @param isNew whether the node has yet to join. A member only warns, because its
	 * application can work with the other members
	 * @throws NodeStartException if a new node has a peer on another machine
	 */
	void check(List<NodeAddress> peers, boolean isNew) throws NodeStartException {
		Set<Place> places = places(peers);
		if (isNew && places.contains(Place.REMOTE)) {
			throw new NodeStartException(Reason.ADDRESS_NOT_USABLE, problem(), remedy());
		}
		if (!places.equals(Set.of(Place.LOCAL))) {
			logger.warn("{} {}", problem(), remedy());
		}
	}

	/**
	 * Add the name to a failed join. The names of the peers may not have resolved at the
	 * time of the check.
	 */
	NodeStartException explain(NodeStartException failure, List<NodeAddress> peers) {
		if (failure.reason() != Reason.JOIN_FAILED || places(peers).equals(Set.of(Place.LOCAL))) {
			return failure;
		}
		return new NodeStartException(failure.reason(), problem() + " " + failure.problem(),
				remedy() + " " + failure.remedy(), failure);
	}

	private static Set<Place> places(List<NodeAddress> peers) {
		return Parallel.ask(peers, LoopbackName::place, LOOKUP_TIMEOUT)
			.values()
			.stream()
			.map((answer) -> Objects.requireNonNullElse(answer.value(), Place.UNKNOWN))
			.collect(Collectors.toSet());
	}

	private static Place place(NodeAddress peer) throws IOException {
		InetAddress host = TcpAddress.of(peer).host();
		return (host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null) ? Place.LOCAL
				: Place.REMOTE;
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

	private enum Place {

		LOCAL, REMOTE, UNKNOWN

	}

}
