package io.github.dqlite4j.node.internal.engine;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loaded libdqlite. It is never unloaded, because that would not be safe.
 */
public final class Engine {

	private static final Logger logger = LoggerFactory.getLogger(Engine.class);

	/**
	 * The first version that reports its version as text and does not run statements on
	 * the thread that replicates the log.
	 */
	private static final String OLDEST = "1.18.3";

	/**
	 * {@code RTLD_NOW | RTLD_LOCAL}: fail early if symbols are missing, and hide the
	 * symbols from other libraries.
	 */
	private static final int OPEN_FLAGS = 2;

	private static final Map<String, Object> LOAD_OPTIONS = Map.of(Library.OPTION_OPEN_FLAGS, OPEN_FLAGS,
			Library.OPTION_STRING_ENCODING, "UTF-8");

	/**
	 * The number of threads for files, and in other builds of the engine also for
	 * statements. With the default of four, a few long queries could block all writes.
	 */
	private static final String THREADS = "16";

	private final EngineLibrary library;

	private final @Nullable EngineExtensions extensions;

	private final @Nullable EngineFaults faults;

	private final @Nullable EnginePages pages;

	private final @Nullable EngineMending mending;

	private final @Nullable EngineTls tls;

	private final @Nullable EngineStatus status;

	private final String version;

	private final String origin;

	private Engine(EngineLibrary library, @Nullable EngineExtensions extensions, @Nullable EngineFaults faults,
			@Nullable EnginePages pages, @Nullable EngineMending mending, @Nullable EngineTls tls,
			@Nullable EngineStatus status, String version, String origin) {
		this.mending = mending;
		this.tls = tls;
		this.status = status;
		this.pages = pages;
		this.faults = faults;
		this.library = library;
		this.extensions = extensions;
		this.version = version;
		this.origin = origin;
	}

	/**
	 * Load the engine.
	 * @param name the absolute path of the library, or a name such as
	 * {@code libdqlite.so.0} for the system's loader
	 * @param origin the origin of the library, for messages
	 * @return the engine
	 * @throws UnsatisfiedLinkError if it cannot be loaded, or is not a supported
	 * libdqlite
	 */
	public static Engine load(String name, String origin) {
		LibC.INSTANCE.setenv("UV_THREADPOOL_SIZE", THREADS, 0);
		NativeLibrary handle = NativeLibrary.getInstance(name, LOAD_OPTIONS);
		String version = version(handle);
		List<String> functions = Arrays.stream(EngineLibrary.class.getDeclaredMethods()).map(Method::getName).toList();
		functions.forEach(handle::getFunction);
		EngineExtensions extensions = ifPresent(handle, name, EngineExtensions.class, "dqlite_node_set_limit",
				"{} is not the bundled engine. It has no limits on memory, idle transactions and old readers,"
						+ " and its statements run on after a timeout.");
		EngineFaults faults = ifPresent(handle, name, EngineFaults.class, "dqlite_node_fault",
				"A node with the engine {} does not restart by itself after an error of its disk.");
		EnginePages pages = ifPresent(handle, name, EnginePages.class, "dqlite_node_export_snapshot",
				"A node with the engine {} keeps all data in memory.");
		EngineMending mending = ifPresent(handle, name, EngineMending.class, "dqlite_node_bad_page", null);
		EngineTls tls = ifPresent(handle, name, EngineTls.class, "dqlite_tls_attach", null);
		EngineStatus status = ifPresent(handle, name, EngineStatus.class, "dqlite_node_set_archive_state", null);
		return new Engine(Native.load(name, EngineLibrary.class, LOAD_OPTIONS), extensions, faults, pages, mending, tls,
				status, version, origin);
	}

	/**
	 * Return a group of functions, or warn if the library lacks the given one of them.
	 */
	private static <T extends Library> @Nullable T ifPresent(NativeLibrary handle, String name, Class<T> functions,
			String function, @Nullable String warning) {
		try {
			handle.getFunction(function);
			return Native.load(name, functions, LOAD_OPTIONS);
		}
		catch (UnsatisfiedLinkError ex) {
			if (warning != null) {
				logger.warn(warning, name);
			}
			return null;
		}
	}

	/**
	 * Return the version of the library. Since {@link #OLDEST}, it is a text with the
	 * number, {@code @}, and what the builder of the library added.
	 */
	private static String version(NativeLibrary handle) {
		try {
			String[] text = handle.getGlobalVariableAddress("dqlite_version_string")
				.getPointer(0)
				.getString(0, "UTF-8")
				.split("@", 2);
			return (text.length == 2 && !text[1].isEmpty()) ? text[0] + " (" + text[1] + ")" : text[0];
		}
		catch (UnsatisfiedLinkError ex) {
			throw tooOld(handle.getFunction("dqlite_version_number").invokeInt(new Object[0]));
		}
	}

	/**
	 * Create the failure for an engine that reports its version only as a number.
	 * @param number major * 10000 + minor * 100 + release
	 * @return the failure
	 */
	static UnsatisfiedLinkError tooOld(int number) {
		return new UnsatisfiedLinkError("it is dqlite " + number / 10000 + "." + number / 100 % 100 + "." + number % 100
				+ ", and versions before " + OLDEST + " may lose data or crash the process");
	}

	public EngineLibrary library() {
		return this.library;
	}

	@Nullable EngineExtensions extensions() {
		return this.extensions;
	}

	/**
	 * Return whether a node that could not be created or started frees all that it has.
	 */
	public boolean cleansUpFailedStarts() {
		return this.faults != null;
	}

	/**
	 * Return whether its nodes keep their data in a page file, and can read paged
	 * snapshots.
	 */
	public boolean hasPageFile() {
		return this.pages != null;
	}

	@Nullable EnginePages pages() {
		return this.pages;
	}

	@Nullable EngineMending mending() {
		return this.mending;
	}

	@Nullable EngineStatus status() {
		return this.status;
	}

	@Nullable EngineTls tls() {
		return this.tls;
	}

	@Nullable EngineFaults faults() {
		return this.faults;
	}

	/**
	 * Return the version and, if known, the versions of its components.
	 * @return for example {@code 1.18.7 (SQLite 3.53.4, …)}
	 */
	public String version() {
		return this.version;
	}

	@Override
	public String toString() {
		return "libdqlite " + this.version + ", " + this.origin;
	}

}
