package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.client.tls.ClusterSecret;
import org.jspecify.annotations.Nullable;

/**
 * How both databases of a comparison are set up.
 *
 * @param single whether there is one server instead of three; dqlite's node is then
 * embedded in the JVM of its clients
 * @param recommended whether dqlite has the configuration for production, and PostgreSQL
 * has TLS and archives its WAL
 */
record Setup(boolean single, boolean recommended) {

	static final Setup PLAIN_CLUSTER = new Setup(false, false);

	static final Setup PRODUCTION = new Setup(false, true);

	/** A secret implies this key. It tells which URLs need the secret. */
	private static final String RECOMMENDED_KEYS = "&ssl=true";

	/**
	 * Return the secret for a dqlite URL that ends with {@link #urlKeys()}.
	 */
	static @Nullable String secretFor(String url) {
		return secret(url.contains(RECOMMENDED_KEYS));
	}

	private static @Nullable String secret(boolean recommended) {
		return recommended ? Generated.SECRET : System.getenv("DQLITE_SECRET");
	}

	/**
	 * Return the secret of the nodes. If there is one, PostgreSQL uses TLS too.
	 */
	@Nullable String secret() {
		return secret(this.recommended);
	}

	/**
	 * Return the command prefix that gives the secret to a process as DQLITE_SECRET.
	 */
	List<String> environment() {
		return this.recommended ? List.of("env", "DQLITE_SECRET=" + secret()) : List.of();
	}

	String urlKeys() {
		return this.recommended ? RECOMMENDED_KEYS : "";
	}

	int servers() {
		return this.single ? 1 : 3;
	}

	/**
	 * Return the settings of the nodes, with an archive in the directory if one is
	 * missing.
	 */
	Map<String, String> nodeSettings(Map<String, String> given, Path directory) throws IOException {
		Map<String, String> settings = new LinkedHashMap<>(given);
		if (this.recommended) {
			settings.putIfAbsent("archive", "file:" + Files.createDirectories(directory.resolve("archive")));
		}
		return settings;
	}

	/**
	 * Return the properties below {@code spring.datasource.dqlite} for an application
	 * that embeds one of the nodes.
	 */
	Map<String, String> properties(List<String> nodes, int index, Path directory, Map<String, String> nodeSettings) {
		Map<String, String> properties = new LinkedHashMap<>();
		if (secret() != null) {
			properties.put("secret", "${DQLITE_SECRET}");
		}
		properties.put("node.address", nodes.get(index));
		properties.put("node.join", String.join(",", nodes));
		properties.put("node.data-dir", directory.resolve("node-" + index).toString());
		nodeSettings.forEach((key, value) -> properties.put("node." + key, value));
		return properties;
	}

	String title() {
		return (this.single ? "One embedded node beside one PostgreSQL"
				: "Three nodes beside PostgreSQL with two standbys")
				+ (this.recommended ? ", as recommended" : ", plain");
	}

	/**
	 * Loaded on first use, because plain clusters also run on earlier releases.
	 */
	private static final class Generated {

		static final String SECRET = ClusterSecret.generate().text();

	}

}
