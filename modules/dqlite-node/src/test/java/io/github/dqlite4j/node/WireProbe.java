package io.github.dqlite4j.node;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import io.github.dqlite4j.node.internal.transport.TcpAddress;

/**
 * Asks a node for its leader without using the driver.
 */
public final class WireProbe {

	private WireProbe() {
	}

	/**
	 * Return the leader that a node knows.
	 * @param address the address of the node
	 * @return the address of the leader, empty if unknown
	 */
	public static String leaderAt(String address) throws IOException {
		TcpAddress endpoint = TcpAddress.resolve(address);
		try (Socket socket = new Socket(endpoint.host(), endpoint.port())) {
			socket.setSoTimeout(10_000);
			ByteBuffer request = ByteBuffer.allocate(24).order(ByteOrder.LITTLE_ENDIAN);
			request.putLong(1).putInt(1).putInt(0).putLong(0);
			socket.getOutputStream().write(request.array());
			DataInputStream input = new DataInputStream(socket.getInputStream());
			ByteBuffer header = ByteBuffer.wrap(input.readNBytes(8)).order(ByteOrder.LITTLE_ENDIAN);
			ByteBuffer body = ByteBuffer.wrap(input.readNBytes(header.getInt(0) * 8)).order(ByteOrder.LITTLE_ENDIAN);
			return StandardCharsets.UTF_8.decode(body.position(8)).toString().split("\0", 2)[0];
		}
	}

}
