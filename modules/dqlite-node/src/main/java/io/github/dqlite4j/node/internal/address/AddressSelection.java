package io.github.dqlite4j.node.internal.address;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.transport.PortReservation;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the address for a start from the configured address and the one stored in the
 * data directory. {@link AddressChange} decides whether the node may move.
 */
public final class AddressSelection {

	private static final Logger logger = LoggerFactory.getLogger(AddressSelection.class);

	private final DataDirectory directory;

	private final @Nullable NodeIdentity stored;

	private final @Nullable AdvertisedAddress configured;

	/**
	 * Prepare the selection.
	 * @param directory the data directory
	 * @param stored the identity in it, or {@code null} if there is none
	 * @param configured the configured address, or {@code null} if there is none
	 */
	public AddressSelection(DataDirectory directory, @Nullable NodeIdentity stored,
			@Nullable AdvertisedAddress configured) {
		this.directory = directory;
		this.stored = stored;
		this.configured = configured;
	}

	/**
	 * Reserve the port to listen on.
	 * @return the reservation
	 * @throws NodeStartException if the address is in use
	 */
	public PortReservation reserve() throws NodeStartException {
		if (this.configured != null) {
			return PortReservation.of(this.configured.bind());
		}
		if (this.stored == null) {
			return PortReservation.anyOnLoopback();
		}
		try {
			return PortReservation.of(TcpAddress.resolve(this.stored.address()));
		}
		catch (NodeStartException ex) {
			if (ex.reason() == Reason.ADDRESS_IN_USE && this.stored.mayMove()) {
				logger.debug("The dqlite node in {} needs another port", this.directory.path(), ex);
				return PortReservation.anyOnLoopback();
			}
			throw ex;
		}
	}

	private boolean isStored(AdvertisedAddress address) {
		return this.stored != null && address.isSameAs(NodeAddress.parse(this.stored.address()));
	}

	/**
	 * Return the node's address and where it listens.
	 * @param port the reserved port
	 * @return the stored address, unless the node moves
	 */
	public AdvertisedAddress select(PortReservation port) {
		AdvertisedAddress selected = (this.configured != null) ? this.configured
				: new AdvertisedAddress(NodeAddress.parse(port.address().toString()), port.address());
		return (this.stored != null && isStored(selected))
				? new AdvertisedAddress(NodeAddress.parse(this.stored.address()), selected.bind()) : selected;
	}

}
