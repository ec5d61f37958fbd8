package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;

/**
 * Reserves a port until the engine listens on it. The socket is bound but does not
 * listen. The operating system then assigns the port to no other socket that asks for a
 * free one, while the engine can still bind it, because both set {@code SO_REUSEADDR}.
 */
public final class PortReservation implements AutoCloseable {

	private final Socket socket;

	private PortReservation(Socket socket) {
		this.socket = socket;
	}

	/**
	 * Reserve any free port on the loopback interface.
	 * @return the reservation
	 * @throws NodeStartException if there is no free port
	 */
	public static PortReservation anyOnLoopback() throws NodeStartException {
		return new PortReservation(bind(new InetSocketAddress("127.0.0.1", 0)));
	}

	/**
	 * Reserve a port.
	 * @param address the address
	 * @return the reservation
	 * @throws NodeStartException if the port is in use, or the address does not belong to
	 * this machine
	 */
	public static PortReservation of(TcpAddress address) throws NodeStartException {
		return new PortReservation(bind(address.socketAddress()));
	}

	private static Socket bind(InetSocketAddress address) throws NodeStartException {
		String text = address.getAddress().getHostAddress() + ":" + address.getPort();
		Socket socket = new Socket();
		try {
			socket.setReuseAddress(true);
			socket.bind(address);
			return socket;
		}
		catch (IOException ex) {
			close(socket);
			if (ex instanceof BindException && String.valueOf(ex.getMessage()).contains("in use")) {
				throw new NodeStartException(Reason.ADDRESS_IN_USE,
						"The dqlite node cannot listen on " + text + ": the port is in use by another process or node.",
						"Stop the other process (find it with 'ss -ltnp'), or give this node another address.", ex);
			}
			throw new NodeStartException(Reason.ADDRESS_NOT_USABLE,
					"The dqlite node cannot listen on " + text + ": " + ex.getMessage() + ".",
					"Give the node an address of this machine (listed by 'ip address') and a port that it may use. If"
							+ " others reach it at an address that does not belong to this machine, set where to"
							+ " listen with the setting 'bind', for example to 0.0.0.0:" + address.getPort() + ".",
					ex);
		}
	}

	public TcpAddress address() {
		return new TcpAddress(this.socket.getLocalAddress(), this.socket.getLocalPort());
	}

	@Override
	public void close() {
		close(this.socket);
	}

	private static void close(Socket socket) {
		try {
			socket.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("A socket that was never connected cannot be closed", ex);
		}
	}

}
