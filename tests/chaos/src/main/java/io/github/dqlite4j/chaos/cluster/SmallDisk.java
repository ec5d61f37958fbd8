package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An in-memory file system of limited size. It requires no privileges where user
 * namespaces are allowed. A helper process holds it in its own namespace and exits when
 * its standard input is closed, at the latest with this process. Programs that use it
 * must be started with {@link #wrapper()}.
 */
public final class SmallDisk implements AutoCloseable {

	/**
	 * About 90 MB for the data, and twice the reserve of a node, which a node requires to
	 * start.
	 */
	private static final int MEGABYTES = 288;

	private static final int SECONDS = 60;

	private final Path directory;

	private final Process holder;

	private SmallDisk(Path directory, Process holder) {
		this.directory = directory;
		this.holder = holder;
	}

	/**
	 * Create a small file system.
	 * @param directory the existing mount point
	 * @throws IOException if this machine does not support it
	 */
	static SmallDisk mount(Path directory) throws IOException {
		Process holder = new ProcessBuilder("unshare", "--user", "--map-root-user", "--mount", "sh", "-c",
				"mount -t tmpfs -o size=" + MEGABYTES + "m chaos \"$1\" && echo mounted && cat", "sh",
				directory.toString())
			.redirectErrorStream(true)
			.start();
		byte[] answer = holder.getInputStream().readNBytes("mounted".length());
		if (!"mounted".equals(new String(answer, StandardCharsets.UTF_8))) {
			holder.destroyForcibly();
			throw new IOException(
					"The file system can't be mounted without privileges: " + new String(answer, StandardCharsets.UTF_8)
							+ new String(holder.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
		}
		return new SmallDisk(directory, holder);
	}

	/**
	 * Check whether this machine supports small file systems. They require user
	 * namespaces and the programs {@code unshare} and {@code nsenter} of util-linux.
	 * @param directory the directory for the check
	 */
	public static boolean isSupported(Path directory) {
		try (SmallDisk disk = mount(Files.createDirectories(directory.resolve("trial")))) {
			return disk.run("true") == 0;
		}
		catch (IOException ex) {
			// not supported
			return false;
		}
	}

	/**
	 * Return the command prefix that starts a process with access to the file system.
	 */
	List<String> wrapper() {
		return List.of("nsenter", "--target", Long.toString(this.holder.pid()), "--user", "--mount", "--wd",
				"--preserve-credentials");
	}

	/**
	 * Use all free space.
	 * @throws IOException if there is still free space
	 */
	public void fill() throws IOException {
		if (run("dd if=/dev/zero of=\"$1/filler\" bs=64k 2>/dev/null") == 0) {
			throw new IOException("The file system at " + this.directory + " can't be filled");
		}
	}

	/**
	 * Free the space again.
	 * @throws IOException if the file can't be deleted
	 */
	public void free() throws IOException {
		if (run("rm -f \"$1/filler\"") != 0) {
			throw new IOException("The space on the file system at " + this.directory + " can't be freed");
		}
	}

	private int run(String script) throws IOException {
		List<String> command = new ArrayList<>(wrapper());
		command.addAll(List.of("sh", "-c", script, "sh", this.directory.toString()));
		Process process = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start();
		try {
			if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
				process.destroyForcibly();
				throw new IOException("'" + script + "' did not finish within " + SECONDS + " s");
			}
			return process.exitValue();
		}
		catch (InterruptedException ex) {
			process.destroyForcibly();
			Thread.currentThread().interrupt();
			throw new IOException("Interrupted during '" + script + "'", ex);
		}
	}

	@Override
	public void close() {
		this.holder.destroyForcibly();
	}

}
