package io.github.dqlite4j.node.internal.engine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.ReentrantLock;

import com.sun.jna.Native;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.libraries.LibraryDirectory;
import io.github.dqlite4j.node.internal.libraries.NativeDependency;
import io.github.dqlite4j.node.internal.libraries.OtherUsers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and loads the engine: the given file, the bundled engine, or the engine of the
 * operating system. Each library is loaded once.
 */
public final class EngineLoader {

	/** System property with the path of the engine to load. */
	static final String PATH_PROPERTY = "dqlite.library.path";

	private static final Logger logger = LoggerFactory.getLogger(EngineLoader.class);

	private static final EngineLoader SHARED = new EngineLoader(EnginePlatform.current(),
			EngineLoader.class.getClassLoader(), System.getProperties());

	private final EnginePlatform platform;

	private final ClassLoader classLoader;

	private final Properties properties;

	private final ReentrantLock lock = new ReentrantLock();

	private final Map<String, Engine> engines = new HashMap<>();

	public EngineLoader(EnginePlatform platform, ClassLoader classLoader, Properties properties) {
		this.platform = platform;
		this.classLoader = classLoader;
		this.properties = properties;
	}

	/**
	 * Return the loader of this process.
	 * @return the loader
	 */
	public static EngineLoader shared() {
		return SHARED;
	}

	/**
	 * Return the platform of this process.
	 * @return a name such as {@code linux-x86-64-musl}
	 */
	public String platform() {
		return this.platform.resourceFolder();
	}

	/**
	 * Return the engine. Loads it on the first call.
	 * @param explicit the file to load, or {@code null} to search for it
	 * @return the engine
	 * @throws NodeStartException if no engine can be loaded
	 */
	public Engine load(@Nullable Path explicit) throws NodeStartException {
		return load(explicit, null);
	}

	/**
	 * Return the engine for a node. Loads it on the first call.
	 * @param explicit the file to load, or {@code null} to search for it
	 * @param dataDirectory a place to unpack it if the temporary directory will not do
	 * @return the engine
	 * @throws NodeStartException if no engine can be loaded
	 */
	public Engine load(@Nullable Path explicit, @Nullable Path dataDirectory) throws NodeStartException {
		this.platform.requireSupported();
		String configured = this.properties.getProperty(PATH_PROPERTY);
		Path file = (explicit == null && configured != null) ? Path.of(configured) : explicit;
		this.lock.lock();
		try {
			String key = (file != null) ? file.toAbsolutePath().toString() : "";
			Engine engine = this.engines.get(key);
			if (engine == null) {
				NativeDependency.JNA.load(dataDirectory, Native::getLastError);
				engine = (file != null) ? loadFile(file.toAbsolutePath())
						: lookUp(LibraryDirectory.places(dataDirectory));
				this.engines.put(key, engine);
				logger.info("Loaded {}", engine);
			}
			return engine;
		}
		finally {
			this.lock.unlock();
		}
	}

	private static Engine loadFile(Path file) throws NodeStartException {
		String remedy = "Set the path of libdqlite 1.18.3 or newer, or omit the setting to use the bundled engine.";
		if (!Files.isRegularFile(file)) {
			throw new NodeStartException(Reason.ENGINE_NOT_AVAILABLE, "The engine library " + file + " does not exist.",
					remedy);
		}
		OtherUsers.warnIfWritable(file);
		try {
			return Engine.load(file.toString(), file.toString());
		}
		catch (LinkageError ex) {
			throw new NodeStartException(Reason.ENGINE_NOT_AVAILABLE,
					"The engine library " + file + " cannot be used: " + ex.getMessage() + ".", remedy, ex);
		}
	}

	private Engine lookUp(List<Path> places) throws NodeStartException {
		EngineSearch search = new EngineSearch(this.platform, this.classLoader);
		Engine engine = search.bundled(places);
		if (engine == null) {
			engine = search.system();
		}
		if (engine == null) {
			throw search.failure();
		}
		return engine;
	}

}
