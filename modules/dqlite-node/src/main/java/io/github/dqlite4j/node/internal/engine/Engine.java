package io.github.dqlite4j.node.internal.engine;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;

/**
 * A loaded build of our libdqlite. It is never unloaded, because that would not be safe.
 */
public final class Engine {

	/**
	 * {@code RTLD_NOW | RTLD_LOCAL}: fail early if symbols are missing, and hide the
	 * symbols from other libraries.
	 */
	private static final int OPEN_FLAGS = 2;

	private static final Map<String, Object> LOAD_OPTIONS = Map.of(Library.OPTION_OPEN_FLAGS, OPEN_FLAGS,
			Library.OPTION_STRING_ENCODING, "UTF-8");

	/**
	 * The number of threads for files.
	 */
	private static final String THREADS = "16";

	private static final String EDITS = " edits: ";

	private final EngineLibrary library;

	private final String version;

	private final String origin;

	private Engine(EngineLibrary library, String version, String origin) {
		this.library = library;
		this.version = version;
		this.origin = origin;
	}

	/**
	 * Load the engine.
	 * @param file the absolute path of the library
	 * @param origin the origin of the library, for messages
	 * @return the engine
	 * @throws UnsatisfiedLinkError if it cannot be loaded, or lacks a function
	 */
	static Engine load(String file, String origin) {
		LibC.INSTANCE.setenv("UV_THREADPOOL_SIZE", THREADS, 0);
		NativeLibrary handle = NativeLibrary.getInstance(file, LOAD_OPTIONS);
		Arrays.stream(EngineLibrary.class.getDeclaredMethods())
			.map(Method::getName)
			.sorted()
			.forEach((function) -> require(handle, function));
		return new Engine(Native.load(file, EngineLibrary.class, LOAD_OPTIONS), version(handle), origin);
	}

	private static void require(NativeLibrary handle, String function) {
		try {
			handle.getFunction(function);
		}
		catch (UnsatisfiedLinkError ex) {
			throw new UnsatisfiedLinkError("it lacks the function " + function);
		}
	}

	/**
	 * Return the version of the library. It is a text with the number, {@code @}, and
	 * what {@code compile.sh} adds.
	 */
	private static String version(NativeLibrary handle) {
		String[] text = handle.getGlobalVariableAddress("dqlite_version_string")
			.getPointer(0)
			.getString(0, "UTF-8")
			.split("@", 2);
		return (text.length == 2 && !text[1].isEmpty()) ? text[0] + " (" + text[1] + ")" : text[0];
	}

	/**
	 * Make sure that this build has all edits of another one. Most edits add no function.
	 * @param otherVersion the {@link #version()} of that build
	 * @throws UnsatisfiedLinkError if it has not
	 */
	void requireEditsOf(String otherVersion) {
		List<String> own = edits(this.version);
		List<String> missing = edits(otherVersion).stream().filter((edit) -> !own.contains(edit)).toList();
		if (!missing.isEmpty()) {
			throw new UnsatisfiedLinkError("it lacks the edits " + String.join(", ", missing));
		}
	}

	private static List<String> edits(String version) {
		int start = version.indexOf(EDITS);
		return (start >= 0) ? List.of(version.substring(start + EDITS.length()).split("[,)\\s]+")) : List.of();
	}

	public EngineLibrary library() {
		return this.library;
	}

	/**
	 * Return the version and the versions of its components.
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
