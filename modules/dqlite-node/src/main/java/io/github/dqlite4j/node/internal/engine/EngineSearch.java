package io.github.dqlite4j.node.internal.engine;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.sun.jna.NativeLibrary;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.libraries.LibraryDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Searches for the engine. If it is not found, the exception gives the reason for each
 * location.
 */
final class EngineSearch {

	private static final String FILE = "libdqlite.so.0";

	/**
	 * JNA would take a file with the original name for the system's library.
	 */
	private static final String UNPACKED = "libdqlite4j.so";

	private static final String RESOURCES = "io/github/dqlite4j/native/";

	private final EnginePlatform platform;

	private final ClassLoader classLoader;

	private final List<String> attempts = new ArrayList<>();

	private final List<Throwable> causes = new ArrayList<>();

	private String remedy = "Add the dependency io.github.dqlite4j:dqlite-native, or set the system property "
			+ EngineLoader.PATH_PROPERTY + " to the path of libdqlite 1.18.3 or newer.";

	EngineSearch(EnginePlatform platform, ClassLoader classLoader) {
		this.platform = platform;
		this.classLoader = classLoader;
	}

	/**
	 * Load the bundled engine. It is extracted to a temporary directory that only this
	 * user can access, and deleted immediately after loading.
	 * @return the engine, or {@code null} if none can be loaded
	 */
	@Nullable Engine bundled(List<Path> places) {
		URL library = this.classLoader.getResource(RESOURCES + this.platform.resourceFolder() + "/" + FILE);
		try {
			if (library == null) {
				explainAbsence();
				return null;
			}
			try (LibraryDirectory directory = LibraryDirectory.create(places, (empty) -> unpack(library, empty))) {
				return Engine.load(directory.path().resolve(UNPACKED).toString(), "bundled");
			}
		}
		catch (LinkageError ex) {
			this.causes.add(ex);
			this.attempts.add("the bundled engine for " + this.platform.resourceFolder() + " can't be loaded with "
					+ cLibrary() + ", and the loader says: " + reason(ex));
			this.remedy = "Use a system with at least glibc 2.28 or musl 1.2.3, or build dqlite-native on this one.";
			return null;
		}
		catch (IOException ex) {
			this.causes.add(ex);
			this.attempts.add("the bundled engine can't be unpacked, because " + ex.getMessage());
			this.remedy = LibraryDirectory.REMEDY;
			return null;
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
	private void explainAbsence() throws IOException {
		try (InputStream missing = this.classLoader.getResourceAsStream(RESOURCES + "missing.txt")) {
			if (missing == null) {
				this.attempts.add("the class path has no engine for " + this.platform.resourceFolder());
				if (this.classLoader.getResource(RESOURCES + "versions.txt") != null) {
					this.remedy = "This dqlite-native is for other platforms. Use one without a classifier that"
							+ " 'mvn install' has built on Debian, or set the system property "
							+ EngineLoader.PATH_PROPERTY + " to the path of libdqlite 1.18.3 or newer.";
				}
				return;
			}
			String reason = new String(missing.readAllBytes(), StandardCharsets.UTF_8).strip();
			this.attempts.add("dqlite-native was built without the engine (" + reason + ")");
			this.remedy = "Build dqlite-native again when nothing is missing, or set the system property "
					+ EngineLoader.PATH_PROPERTY + " to the path of libdqlite 1.18.3 or newer.";
		}
	}

	@Nullable Engine system() {
		try {
			return Engine.load(FILE, "system");
		}
		catch (LinkageError ex) {
			this.causes.add(ex);
			String reason = reason(ex);
			this.attempts.add(reason.matches(".*" + FILE + ": (cannot open shared object file|No such file).*")
					? "the system has no " + FILE : "the system's " + FILE + " cannot be used: " + reason);
			return null;
		}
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

	NodeStartException failure() {
		NodeStartException failure = new NodeStartException(Reason.ENGINE_NOT_AVAILABLE,
				"The dqlite engine was not found: " + String.join("; ", this.attempts) + ".", this.remedy);
		this.causes.forEach(failure::addSuppressed);
		return failure;
	}

}
