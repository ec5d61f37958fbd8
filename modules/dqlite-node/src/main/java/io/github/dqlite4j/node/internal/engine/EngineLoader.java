package io.github.dqlite4j.node.internal.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.ReentrantLock;

import com.sun.jna.Native;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.libraries.NativeDependency;
import io.github.dqlite4j.node.internal.libraries.OtherUsers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the engine: the given file, which must be a build of our sources, or else the
 * bundled one. Each library is loaded once.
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
	 * @param explicit the file to load, or {@code null} for the bundled engine
	 * @return the engine
	 * @throws NodeStartException if no engine can be loaded
	 */
	public Engine load(@Nullable Path explicit) throws NodeStartException {
		return load(explicit, null);
	}

	/**
	 * Return the engine for a node. Loads it on the first call.
	 * @param explicit the file to load, or {@code null} for the bundled engine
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
				BundledEngine bundled = new BundledEngine(this.platform, this.classLoader);
				engine = (file != null) ? loadFile(file.toAbsolutePath(), bundled) : bundled.load(dataDirectory);
				this.engines.put(key, engine);
				logger.info("Loaded {}", engine);
			}
			return engine;
		}
		finally {
			this.lock.unlock();
		}
	}

	private static Engine loadFile(Path file, BundledEngine bundled) throws NodeStartException {
		String remedy = "Remove the setting library and the system property " + PATH_PROPERTY
				+ " to use the bundled engine. Another library must be built from the sources of this release,"
				+ " which are in the jar dqlite-native with the classifier engine-source.";
		if (!Files.isRegularFile(file)) {
			throw new NodeStartException(Reason.ENGINE_NOT_AVAILABLE, "The engine library " + file + " does not exist.",
					remedy);
		}
		OtherUsers.warnIfWritable(file);
		try {
			Engine engine = Engine.load(file.toString(), file.toString());
			engine.requireEditsOf(bundled.version());
			return engine;
		}
		catch (LinkageError | IOException ex) {
			throw new NodeStartException(Reason.ENGINE_NOT_AVAILABLE,
					"The engine library " + file + " cannot be used: " + ex.getMessage() + ".", remedy, ex);
		}
	}

}
