package io.github.dqlite4j.node.internal.transport;

import java.io.IOException;
import java.net.Inet6Address;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import com.sun.jna.NativeLibrary;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the socket that other engines leave open when a node fails to start. Otherwise
 * its port would stay in use until the process ends.
 */
final class AbandonedListener {

	private static final Logger logger = LoggerFactory.getLogger(AbandonedListener.class);

	private static final String LISTENING = "0A";

	private static final int ADDRESS = 1;

	private static final int STATE = 3;

	private static final int INODE = 9;

	private static final int LOCAL_INODE = 6;

	private AbandonedListener() {
	}

	/**
	 * Close this process's listening socket on an address, if there is one.
	 * @param address the address of the failed node
	 */
	static void close(TcpAddress address) {
		if (address.host() instanceof Inet6Address) {
			// engines with an IPv6 address are not known to leave a socket open
			return;
		}
		try {
			for (String line : Files.readAllLines(Path.of("/proc/self/net/tcp"))) {
				String[] columns = line.strip().split("\\s+");
				if (columns[ADDRESS].equals(kernelForm(address)) && columns[STATE].equals(LISTENING)) {
					closeDescriptors("socket:[" + columns[INODE] + "]");
				}
			}
		}
		catch (IOException ex) {
			logger.warn("The port {} stays in use until this process ends", address, ex);
		}
	}

	/**
	 * Close this process's local listening socket on an address, if there is one.
	 * @param address the address of the failed node
	 */
	static void close(LocalAddress address) {
		try {
			for (String line : Files.readAllLines(Path.of("/proc/self/net/unix"), StandardCharsets.ISO_8859_1)) {
				String[] columns = line.strip().split("\\s+");
				if (columns[columns.length - 1].equals(address.toString())) {
					closeDescriptors("socket:[" + columns[LOCAL_INODE] + "]");
				}
			}
		}
		catch (IOException ex) {
			logger.warn("The local socket {} stays open until this process ends", address, ex);
		}
	}

	/**
	 * Return an address as listed by the kernel: the host in hexadecimal and native byte
	 * order, followed by the port.
	 */
	private static String kernelForm(TcpAddress address) {
		int number = ByteBuffer.wrap(address.host().getAddress()).order(ByteOrder.nativeOrder()).getInt();
		return String.format(Locale.ROOT, "%08X:%04X", number, address.port());
	}

	private static void closeDescriptors(String target) throws IOException {
		List<Path> descriptors;
		try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
			descriptors = files.filter((file) -> pointsTo(file, target)).toList();
		}
		for (Path descriptor : descriptors) {
			int number = Integer.parseInt(descriptor.getFileName().toString());
			NativeLibrary.getProcess().getFunction("close").invokeInt(new Object[] { number });
		}
	}

	private static boolean pointsTo(Path descriptor, String target) {
		try {
			return Files.readSymbolicLink(descriptor).toString().equals(target);
		}
		catch (IOException ex) {
			// closed after the directory was listed
			return false;
		}
	}

}
