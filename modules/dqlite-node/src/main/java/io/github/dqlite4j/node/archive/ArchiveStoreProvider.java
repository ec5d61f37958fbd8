package io.github.dqlite4j.node.archive;

import java.net.URI;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * Opens the stores of one scheme of URLs. {@link ServiceLoader} finds the providers.
 */
public interface ArchiveStoreProvider {

	/**
	 * Return the scheme.
	 * @return a word in lower case, such as {@code s3}
	 */
	String scheme();

	/**
	 * Open a store, without trying to reach it.
	 * @param url its URL
	 * @param settings what the URL does not say, such as keys
	 * @return the store
	 * @throws IllegalArgumentException if the URL or a setting can't be used
	 */
	ArchiveStore open(URI url, Map<String, String> settings);

}
