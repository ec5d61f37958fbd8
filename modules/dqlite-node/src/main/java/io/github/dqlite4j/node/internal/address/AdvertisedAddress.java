package io.github.dqlite4j.node.internal.address;

import java.net.UnknownHostException;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The address at which others reach a node, and the one on which it listens.
 *
 * @param address {@code host:port}; host names are not resolved
 * @param bind where the node listens
 */
public record AdvertisedAddress(NodeAddress address, TcpAddress bind) {

	private static final Logger logger = LoggerFactory.getLogger(AdvertisedAddress.class);

	/**
	 * Return the configured address.
	 * @param address the setting {@code address}, or {@code null}
	 * @param bind the setting {@code bind}, or {@code null}
	 * @return the address, or {@code null} if none is configured
	 * @throws NodeStartException if it is malformed or cannot be resolved
	 */
	public static @Nullable AdvertisedAddress configured(@Nullable String address, @Nullable String bind)
			throws NodeStartException {
		if (address == null) {
			if (bind != null) {
				throw new NodeStartException(Reason.ADDRESS_NOT_USABLE,
						"The dqlite node is to listen on " + bind + ", but has no address.",
						"Set its address as well: the one at which the other nodes and the clients reach it.");
			}
			return null;
		}
		TcpAddress resolved = (bind == null) ? TcpAddress.resolve(address) : TcpAddress.bind(bind);
		return new AdvertisedAddress(TcpAddress.parse(address), resolved);
	}

	/**
	 * Return whether another address leads to this node.
	 * @param other the other address
	 * @return {@code true} if it is equal, or resolves to the same IP address and port
	 */
	public boolean isSameAs(NodeAddress other) {
		if (this.address.equals(other)) {
			return true;
		}
		try {
			return TcpAddress.of(this.address).isAddressedBy(other);
		}
		catch (UnknownHostException ex) {
			logger.debug("Cannot tell whether {} is {}: {}", other, this.address, ex.getMessage());
			return false;
		}
	}

	/**
	 * Return whether other machines can connect to the node.
	 */
	public boolean listensBeyondLoopback() {
		return !this.bind.host().isLoopbackAddress();
	}

	@Override
	public String toString() {
		return this.address.toString();
	}

}
