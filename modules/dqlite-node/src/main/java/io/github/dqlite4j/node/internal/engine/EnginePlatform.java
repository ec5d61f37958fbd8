package io.github.dqlite4j.node.internal.engine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

import io.github.dqlite4j.node.failure.NodeStartException;

/**
 * The operating system, processor and C library the process runs on.
 *
 * @param operatingSystem the value of the system property {@code os.name}
 * @param architecture the value of the system property {@code os.arch}
 * @param musl whether the C library is musl
 */
record EnginePlatform(String operatingSystem, String architecture, boolean musl) {

	/**
	 * The file of musl on Alpine, and elsewhere. That of glibc has a version in its name.
	 */
	private static final Pattern MUSL = Pattern.compile("/(ld-musl-[^/\\s]+|libc\\.so)( \\(deleted\\))?$",
			Pattern.MULTILINE);

	static EnginePlatform current() {
		return new EnginePlatform(System.getProperty("os.name"), System.getProperty("os.arch"),
				hasMusl(Path.of("/proc/self/maps")));
	}

	/**
	 * A machine may have both C libraries, so only the files of this process count.
	 */
	static boolean hasMusl(Path mappedFiles) {
		try {
			return MUSL.matcher(Files.readString(mappedFiles, StandardCharsets.ISO_8859_1)).find();
		}
		catch (IOException ex) {
			// not Linux
			return false;
		}
	}

	/**
	 * Make sure that the engine supports this operating system.
	 * @throws NodeStartException if this is not Linux
	 */
	void requireSupported() throws NodeStartException {
		if (!"linux".equals(this.operatingSystem.toLowerCase(Locale.ROOT))) {
			throw new NodeStartException(NodeStartException.Reason.UNSUPPORTED_PLATFORM,
					"A dqlite node cannot run on " + this.operatingSystem + " (" + this.architecture
							+ "): the engine exists for Linux only.",
					"Run the application in a Linux container or virtual machine,"
							+ " or connect to nodes that run elsewhere instead of embedding one.");
		}
	}

	/**
	 * Return the resource folder of the bundled engine for this platform, as named by
	 * {@code build-engine.sh}.
	 * @return the name of the folder, which may not exist
	 */
	String resourceFolder() {
		return "linux-" + switch (this.architecture) {
			case "amd64", "x86_64" -> "x86-64";
			case "arm64", "aarch64" -> "aarch64";
			default -> this.architecture;
		} + (this.musl ? "-musl" : "");
	}

}
