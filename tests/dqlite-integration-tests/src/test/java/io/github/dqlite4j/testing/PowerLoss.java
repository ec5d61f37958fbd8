package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

import com.sun.jna.Library;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;

/**
 * Makes sockets behave like those of a machine without power: a filter drops all that
 * arrives, so the system answers nothing. The sockets stay open until this object is
 * closed, even if their process is killed.
 */
public final class PowerLoss implements AutoCloseable {

	private static final C LIBRARY = Native.load(null, C.class);

	private static final int PIDFD_OPEN = 434;

	private static final int PIDFD_GETFD = 438;

	private static final int EBADF = 9;

	private static final int SOL_SOCKET = 1;

	private static final int SO_LINGER = 13;

	private static final int SO_ATTACH_FILTER = 26;

	private static final int SO_DETACH_FILTER = 27;

	private static final int AF_INET = 2;

	private static final int AF_INET6 = 10;

	private static final int ADDRESS_SIZE = 128;

	/** The instruction of a filter that accepts 0 bytes. */
	private static final long RETURN_ZERO = 6;

	private final List<Integer> sockets = new ArrayList<>();

	private PowerLoss() {
	}

	/**
	 * Silence the connections that this process has to a node. Later ones are not
	 * affected.
	 * @param port the port of a node that no other test uses
	 */
	public static PowerLoss ofClientsOf(int port) throws IOException {
		return ofOwn((socket) -> portOf(socket, LIBRARY::getpeername) == port);
	}

	/**
	 * Silence one connection that this process has to a node.
	 * @param port the port of the node
	 * @param ownPort the port of this end
	 */
	public static PowerLoss ofClient(int port, int ownPort) throws IOException {
		return ofOwn((socket) -> portOf(socket, LIBRARY::getpeername) == port
				&& portOf(socket, LIBRARY::getsockname) == ownPort);
	}

	private static PowerLoss ofOwn(IntPredicate isChosen) throws IOException {
		PowerLoss loss = new PowerLoss();
		for (int descriptor : socketsOf(ProcessHandle.current().pid())) {
			if (isChosen.test(descriptor)) {
				loss.take(LIBRARY.dup(descriptor), isChosen);
			}
		}
		return loss;
	}

	/**
	 * Silence all sockets of some processes, also those that listen.
	 * @param processes paused children of this process
	 */
	public static PowerLoss of(List<Long> processes) throws IOException {
		PowerLoss loss = new PowerLoss();
		for (long process : processes) {
			int handle = (int) LIBRARY.syscall(PIDFD_OPEN, process, 0, 0);
			check(handle, "open the process " + process);
			try {
				for (int descriptor : socketsOf(process)) {
					loss.take((int) LIBRARY.syscall(PIDFD_GETFD, handle, descriptor, 0),
							(socket) -> portOf(socket, LIBRARY::getsockname) >= 0);
				}
			}
			finally {
				LIBRARY.close(handle);
			}
		}
		return loss;
	}

	private static List<Integer> socketsOf(long process) throws IOException {
		List<Integer> descriptors = new ArrayList<>();
		try (DirectoryStream<Path> entries = Files.newDirectoryStream(Path.of("/proc/" + process + "/fd"))) {
			for (Path entry : entries) {
				if (isSocket(entry)) {
					descriptors.add(Integer.valueOf(entry.getFileName().toString()));
				}
			}
		}
		return descriptors;
	}

	private static boolean isSocket(Path entry) throws IOException {
		try {
			return Files.readSymbolicLink(entry).toString().startsWith("socket:");
		}
		catch (NoSuchFileException ex) {
			// it was closed since it was listed
			return false;
		}
	}

	private void take(int socket, IntPredicate isChosen) throws IOException {
		if (socket < 0 && Native.getLastError() == EBADF) {
			return;
		}
		check(socket, "share a socket");
		if (!isChosen.test(socket)) {
			LIBRARY.close(socket);
			return;
		}
		this.sockets.add(socket);
		try (Memory instruction = new Memory(Long.BYTES); Memory program = new Memory(2L * Long.BYTES)) {
			instruction.setLong(0, RETURN_ZERO);
			program.setLong(0, 1);
			program.setPointer(Long.BYTES, instruction);
			check(LIBRARY.setsockopt(socket, SOL_SOCKET, SO_ATTACH_FILTER, program, (int) program.size()),
					"filter a socket");
		}
	}

	/**
	 * Return the port of one end, or -1 unless it is a socket of IP with such an end.
	 */
	private static int portOf(int socket, End end) {
		try (Memory address = new Memory(ADDRESS_SIZE)) {
			boolean isIp = end.read(socket, address, new int[] { ADDRESS_SIZE }) == 0
					&& (address.getShort(0) == AF_INET || address.getShort(0) == AF_INET6);
			return isIp ? Short.toUnsignedInt(Short.reverseBytes(address.getShort(Short.BYTES))) : -1;
		}
	}

	private static void check(int result, String what) throws IOException {
		if (result < 0) {
			throw new IOException("The system does not let the test " + what + ": error " + Native.getLastError());
		}
	}

	/**
	 * Let the sockets go on, as after a failure of the network.
	 */
	public void restore() {
		release(SO_DETACH_FILTER);
	}

	/**
	 * Give the sockets up. Once their owner has closed them too, the other ends get a
	 * reset, as from a machine that has started again.
	 */
	@Override
	public void close() {
		release(SO_LINGER);
	}

	private void release(int option) {
		try (Memory onAndZero = new Memory(Long.BYTES)) {
			onAndZero.setLong(0, 1);
			for (int socket : this.sockets) {
				LIBRARY.setsockopt(socket, SOL_SOCKET, option, onAndZero, Long.BYTES);
				LIBRARY.close(socket);
			}
		}
		this.sockets.clear();
	}

	/**
	 * Reads the address of one end of a socket.
	 */
	@FunctionalInterface
	private interface End {

		int read(int socket, Pointer address, int[] length);

	}

	/**
	 * Functions of the C library.
	 */
	private interface C extends Library {

		long syscall(long number, long first, long second, long third);

		int getsockname(int socket, Pointer address, int[] length);

		int getpeername(int socket, Pointer address, int[] length);

		int setsockopt(int socket, int level, int option, Pointer value, int length);

		int dup(int descriptor);

		int close(int descriptor);

	}

}
