package io.github.dqlite4j.node.internal.engine;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.sun.jna.NativeLibrary;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.libraries.LibraryDirectory;
import org.jspecify.annotations.Nullable;

/**
 * The engine in the jar of {@code dqlite-native}.
 */
final class BundledEngine {

	private static final String FILE = "libdqlite.so.0";

	/**
	 * JNA would take a file with the original name for the system's library.
	 */
	private static final String UNPACKED = "libdqlite4j.so";

	private static final String RESOURCES = "io/github/dqlite4j/native/";

	private static final String OWN_BUILD = ", or set the system property " + EngineLoader.PATH_PROPERTY
			+ " to the path of a library that is built from its sources.";

	private final EnginePlatform platform;

	private final ClassLoader classLoader;

	BundledEngine(EnginePlatform platform, ClassLoader classLoader) {
		this.platform = platform;
		this.classLoader = classLoader;
	}

	/**
	 * Load the engine. It is extracted to a temporary directory that only this user can
	 * access, and deleted immediately after loading.
	 * @param dataDirectory a place to unpack it if the temporary directory will not do
	 * @throws NodeStartException if it is absent, or can't be loaded
	 */
	Engine load(@Nullable Path dataDirectory) throws NodeStartException {
		URL library = this.classLoader.getResource(RESOURCES + this.platform.resourceFolder() + "/" + FILE);
		try {
			if (library == null) {
				throw absence();
			}
			try (LibraryDirectory directory = LibraryDirectory.create(LibraryDirectory.places(dataDirectory),
					(empty) -> unpack(library, empty))) {
				return Engine.load(directory.path().resolve(UNPACKED).toString(), "bundled");
			}
		}
		catch (LinkageError ex) {
			throw failure(
					"the bundled engine for " + this.platform.resourceFolder() + " can't be loaded with " + cLibrary()
							+ ", and the loader says: " + reason(ex),
					"Use a system with at least glibc 2.28 or musl 1.2.3, or build dqlite-native on this one.", ex);
		}
		catch (NodeStartException ex) {
			throw ex;
		}
		catch (IOException ex) {
			throw failure("the bundled engine can't be unpacked, because " + ex.getMessage(), LibraryDirectory.REMEDY,
					ex);
		}
	}

	/**
	 * Return the version with the edits, whatever platforms the jar is for.
	 * @return an empty text if the class path has no engine
	 */
	String version() throws IOException {
		return text("versions.txt");
	}

	private String text(String name) throws IOException {
		try (InputStream content = this.classLoader.getResourceAsStream(RESOURCES + name)) {
			return (content != null) ? new String(content.readAllBytes(), StandardCharsets.UTF_8).strip() : "";
		}
	}

	private static void unpack(URL library, LibraryDirectory directory) throws IOException {
		directory.requireExecutable();
		try (InputStream content = library.openStream()) {
			Files.copy(content, directory.path().resolve(UNPACKED));
		}
	}

	/**
	 * A build that could not compile the engine leaves its reason in the jar.
	 */
	private NodeStartException absence() throws IOException {
		String reason = text("missing.txt");
		if (!reason.isEmpty()) {
			return failure("dqlite-native was built without the engine (" + reason + ")",
					"Build dqlite-native again when nothing is missing" + OWN_BUILD, null);
		}
		String remedy = version().isEmpty() ? "Add the dependency io.github.dqlite4j:dqlite-native"
				: "This dqlite-native is for other platforms. Use one without a classifier that 'mvn install' has"
						+ " built on Debian";
		return failure("the class path has no engine for " + this.platform.resourceFolder(), remedy + OWN_BUILD, null);
	}

	/**
	 * Return the message of the system's loader, which is the second line of JNA's
	 * message.
	 */
	private static String reason(LinkageError ex) {
		List<String> lines = String.valueOf(ex.getMessage()).lines().toList();
		return lines.get(Math.min(1, lines.size() - 1));
	}

	private String cLibrary() {
		try {
			return "glibc " + NativeLibrary.getProcess().getFunction("gnu_get_libc_version").invokeString(null, false);
		}
		catch (LinkageError ex) {
			// not glibc
			return this.platform.musl() ? "musl" : "another C library than glibc or musl";
		}
	}

	private static NodeStartException failure(String problem, String remedy, @Nullable Throwable cause) {
		return new NodeStartException(Reason.ENGINE_NOT_AVAILABLE, "The dqlite engine was not found: " + problem + ".",
				remedy, cause);
	}

}
