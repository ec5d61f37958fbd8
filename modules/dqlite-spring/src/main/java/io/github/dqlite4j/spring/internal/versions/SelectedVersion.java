package io.github.dqlite4j.spring.internal.versions;

import io.github.dqlite4j.client.DataVersion;
import org.jspecify.annotations.Nullable;

/**
 * The version of the data that a thread works on, which connections and caches follow. In
 * the context of a reactive subscriber, this class is the key of the version.
 */
public final class SelectedVersion {

	private static final ThreadLocal<@Nullable DataVersion> current = new ThreadLocal<>();

	private SelectedVersion() {
	}

	/**
	 * Select a version of the data for the current thread.
	 * @param version the version, or {@code null} for the default
	 * @return the previously selected version
	 */
	public static @Nullable DataVersion use(@Nullable DataVersion version) {
		DataVersion former = current.get();
		if (version != null) {
			current.set(version);
		}
		else {
			current.remove();
		}
		return former;
	}

	/**
	 * Return the version for the current thread, or {@code null} for the default.
	 */
	public static @Nullable DataVersion current() {
		return current.get();
	}

}
