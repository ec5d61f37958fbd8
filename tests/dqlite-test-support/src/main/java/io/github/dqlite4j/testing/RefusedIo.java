package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Refuses system calls to the processes that are started with {@link #wrapper()}, by the
 * library {@code refused-io.c}.
 */
public final class RefusedIo {

	/**
	 * What a node logs if it gets no asynchronous or direct I/O.
	 */
	public static final String NOTICE = "uses plain synchronous writes";

	private final Path library;

	private final Path errors;

	/**
	 * Compile the library, which refuses nothing yet.
	 * @param directory an existing directory for its files
	 * @throws IOException if it can't be compiled
	 */
	public RefusedIo(Path directory) throws IOException {
		this.library = PreloadedLibrary.compile("refused-io", directory);
		this.errors = Files.write(directory.resolve("refused-io"), new byte[Call.values().length]).toAbsolutePath();
	}

	/**
	 * Return the command prefix that starts a process with the library. Libraries that
	 * are already preloaded stay first.
	 */
	public List<String> wrapper() {
		return List.of("env", "REFUSED_IO=" + this.errors, "sh", "-c",
				"LD_PRELOAD=\"${LD_PRELOAD:+$LD_PRELOAD:}$0\" exec \"$@\"", this.library.toString());
	}

	/**
	 * Set the answer to a call, in running and in later processes.
	 * @return this object
	 * @throws IOException if the processes can't be told
	 */
	public RefusedIo answer(Call call, Errno error) throws IOException {
		try (RandomAccessFile file = new RandomAccessFile(this.errors.toFile(), "rw")) {
			file.seek(call.ordinal());
			file.write(error.number);
		}
		return this;
	}

	/**
	 * The calls, in the order of the library.
	 */
	public enum Call {

		/** Creating a context for asynchronous I/O. */
		IO_SETUP,

		/** Starting an asynchronous write. */
		IO_SUBMIT,

		/** Fetching its result. */
		IO_GETEVENTS,

		/** Setting {@code O_DIRECT}. */
		DIRECT_IO,

		/** Every second {@code pwrite} with {@code O_DSYNC}. The others are short. */
		SYNCHRONOUS_WRITE,

		/** Asking who owns a socket, by netlink or in {@code /proc/net}. */
		SOCKET_OWNER

	}

	/**
	 * Errors of Linux, and {@code NONE} for a call that is allowed.
	 */
	public enum Errno {

		NONE(0), EPERM(1), EINTR(4), EAGAIN(11), EINVAL(22), ENOSPC(28), ENOSYS(38);

		private final int number;

		Errno(int number) {
			this.number = number;
		}

	}

}
