package io.github.dqlite4j.node;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import io.github.dqlite4j.node.ValueType.Entries;
import io.github.dqlite4j.node.internal.membership.RolePolicy;
import io.github.dqlite4j.node.internal.memory.Hosting;
import io.github.dqlite4j.node.internal.memory.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a node, and a value for each {@link NodeKey}. Immutable. Whether
 * the values are in range is checked by the builder that takes them.
 */
public final class NodeOptions {

	private static final long NAMED_DOMAINS = 1L << 32;

	private final Path dataDirectory;

	private final Map<NodeKey, Object> values;

	private NodeOptions(Path dataDirectory, Map<NodeKey, Object> values) {
		this.dataDirectory = Objects.requireNonNull(dataDirectory, "dataDirectory");
		this.values = values;
	}

	/**
	 * Create options with the default of each setting.
	 * @param dataDirectory the directory that holds the node's data
	 * @return the options
	 */
	public static NodeOptions of(Path dataDirectory) {
		NodeOptions options = new NodeOptions(dataDirectory, new EnumMap<>(NodeKey.class));
		for (NodeKey key : NodeKey.values()) {
			String text = key.defaultValue();
			if (text != null && !key.followsMemory()) {
				options = options.with(key, text);
			}
		}
		return options;
	}

	/**
	 * Return the same options with another value for a setting.
	 * @param key the setting
	 * @param text the value as on a command line, such as {@code 30s} or {@code 64MB}
	 * @return the options
	 * @throws IllegalArgumentException if the text is no value of the setting's kind
	 */
	public NodeOptions with(NodeKey key, String text) {
		try {
			return withValue(key, key.type().parser().apply(text));
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					"The value '" + text + "' of " + key.key() + " is not valid: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Return the value of a setting.
	 * @param key the setting
	 * @return a text that {@link #with(NodeKey, String)} reads; empty if the setting is
	 * not set and has no default. A default that follows the memory is given as on a
	 * large machine.
	 */
	public String get(NodeKey key) {
		Object value = valueOrDefault(key);
		return (value != null) ? key.type().print(value) : "";
	}

	/**
	 * Return whether a setting has a fixed value.
	 * @param key the setting
	 * @return {@code false} if it has no value, or a default that follows the memory
	 */
	public boolean isFixed(NodeKey key) {
		return this.values.containsKey(key);
	}

	private @Nullable Object valueOrDefault(NodeKey key) {
		String text = key.defaultValue();
		return (isFixed(key) || text == null) ? this.values.get(key) : key.type().parser().apply(text);
	}

	/**
	 * Return the same options for a node that has its JVM to itself, and may therefore
	 * use the memory that an application's classes would need.
	 * @return the options, with a value for {@link NodeKey#MEMORY}
	 */
	public NodeOptions standAlone() {
		return withMemoryOf(Hosting.STAND_ALONE);
	}

	NodeOptions withMemoryOf(Hosting hosting) {
		return isFixed(NodeKey.MEMORY) ? this : withValue(NodeKey.MEMORY, hosting.budget().bytes());
	}

	MemoryBudget memory() {
		return new MemoryBudget(withMemoryOf(Hosting.EMBEDDED).number(NodeKey.MEMORY));
	}

	/**
	 * Return the data directory.
	 * @return the directory that holds the node's data
	 */
	public Path dataDirectory() {
		return this.dataDirectory;
	}

	NodeOptions withValue(NodeKey key, @Nullable Object value) {
		Map<NodeKey, Object> changed = new EnumMap<>(this.values);
		if (value != null) {
			changed.put(key, value);
		}
		else {
			changed.remove(key);
		}
		return new NodeOptions(this.dataDirectory, changed);
	}

	NodeOptions in(Path directory) {
		return new NodeOptions(directory, this.values);
	}

	/**
	 * Check that all values are in range and fit each other.
	 * @return these options
	 * @throws IllegalArgumentException if they do not
	 */
	NodeOptions checked() {
		this.values.forEach((key, value) -> key.type().check(value));
		int threshold = count(NodeKey.SNAPSHOT_THRESHOLD);
		int trailing = count(NodeKey.SNAPSHOT_TRAILING);
		if (trailing < threshold) {
			throw new IllegalArgumentException("The snapshot threshold must not exceed the trailing entries"
					+ " (snapshot-trailing), but they are " + threshold + " and " + trailing);
		}
		return this;
	}

	@Nullable String text(NodeKey key) {
		return (String) this.values.get(key);
	}

	@Nullable Path file(NodeKey key) {
		return (Path) this.values.get(key);
	}

	List<String> list(NodeKey key) {
		return (this.values.get(key) instanceof Entries entries) ? entries.values() : List.of();
	}

	Duration time(NodeKey key) {
		return (Duration) required(key);
	}

	int count(NodeKey key) {
		return (Integer) required(key);
	}

	long number(NodeKey key) {
		return (Long) required(key);
	}

	boolean flag(NodeKey key) {
		return (Boolean) required(key);
	}

	private Object required(NodeKey key) {
		return Objects.requireNonNull(valueOrDefault(key), key.key());
	}

	RolePolicy rolePolicy() {
		return new RolePolicy(count(NodeKey.VOTERS), count(NodeKey.STANDBYS));
	}

	/**
	 * Return the failure domain as a number, as the engine expects it.
	 * @return a number of up to 9 digits unchanged, a checksum above that range for any
	 * other text, or 0 for none
	 */
	long failureDomainNumber() {
		String text = get(NodeKey.FAILURE_DOMAIN);
		if (text.isEmpty()) {
			return 0;
		}
		if (text.matches("\\d{1,9}")) {
			return Long.parseLong(text);
		}
		CRC32 checksum = new CRC32();
		checksum.update(text.getBytes(StandardCharsets.UTF_8));
		return NAMED_DOMAINS | checksum.getValue();
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof NodeOptions options && this.dataDirectory.equals(options.dataDirectory)
				&& this.values.equals(options.values);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.dataDirectory, this.values);
	}

	/**
	 * Return the settings that have a value, by their names.
	 */
	@Override
	public String toString() {
		return Stream.of(NodeKey.values())
			.filter(this.values::containsKey)
			.map((key) -> key.key() + ": " + get(key))
			.collect(Collectors.joining(", ", "data-dir: " + this.dataDirectory + ", ", ""));
	}

}
