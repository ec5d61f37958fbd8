package io.github.dqlite4j.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.jdbc.DqliteUrl;

/**
 * Creates {@link ConnectionOptions} from {@link DqliteProperties} and rejects settings
 * that contradict each other.
 */
final class ConnectionOptionsFactory {

	static final String DEFAULT_DATABASE = "app";

	private static final Pattern WITHOUT_SSL = Pattern.compile("(?i)[?&]\\s*ssl\\s*=\\s*false");

	private static final Pattern BRANCH = Pattern.compile("(?i)[?&]\\s*branch\\s*=|^[^?/]*//[^?/]*/[^?/]+/\\s*[^?\\s]");

	private final DqliteProperties properties;

	ConnectionOptionsFactory(DqliteProperties properties) {
		this.properties = properties;
	}

	/**
	 * Create the options for connections to the cluster that
	 * {@code spring.datasource.url} or {@code spring.datasource.dqlite.nodes} names.
	 * @param url the value of {@code spring.datasource.url}, if any
	 * @param tls the TLS of {@code spring.datasource.dqlite.ssl}, if any
	 * @return the options
	 * @throws DqliteConfigurationException if the settings contradict each other
	 * @throws InvalidConfigurationPropertyValueException if one of them is not valid
	 */
	ConnectionOptions forCluster(@Nullable String url, @Nullable BundleTls tls) {
		List<String> nodes = this.properties.getNodes();
		rejectMembership(StringUtils.hasText(url) ? DatabaseSelection.URL : DatabaseSelection.NODES,
				StringUtils.hasText(url) ? DqliteUrl.redact(url) : nodes);
		if (!StringUtils.hasText(url)) {
			return encrypt(forNodes(addresses(DatabaseSelection.NODES, nodes)), tls);
		}
		ConnectionOptions options = forUrl(url.trim(), nodes);
		if (tls != null && (hasFiles(options.tls()) || WITHOUT_SSL.matcher(url).find())) {
			throw new DqliteConfigurationException(
					DatabaseSelection.URL + " is " + DqliteUrl.redact(url) + " and " + DatabaseSelection.SSL_BUNDLE
							+ " is " + tls.bundle() + ", but only one of them can configure TLS.",
					"Remove the ssl keys from the URL, or remove " + DatabaseSelection.SSL_BUNDLE + ".");
		}
		return encrypt(options, tls);
	}

	private static boolean hasFiles(@Nullable TlsOptions tls) {
		return tls != null && tls.hasFiles();
	}

	private static ConnectionOptions encrypt(ConnectionOptions options, @Nullable BundleTls tls) {
		return (tls != null) ? options.toBuilder().sslContext(tls.context()).build() : options;
	}

	private ConnectionOptions forUrl(String url, List<String> nodes) {
		if (!DqliteUrl.accepts(url)) {
			throw contradiction(DatabaseSelection.URL, DqliteUrl.redact(url), DatabaseSelection.NODES, nodes);
		}
		ConnectionOptions options;
		Properties settings = settings();
		if (BRANCH.matcher(url).find()) {
			settings.remove("branch");
		}
		try {
			options = DqliteUrl.parse(url, settings);
		}
		catch (IllegalArgumentException ex) {
			throw invalidUrl(url, ex);
		}
		if (!nodes.isEmpty()
				&& !new HashSet<>(addresses(DatabaseSelection.NODES, nodes)).equals(new HashSet<>(options.nodes()))) {
			throw contradiction(DatabaseSelection.URL, DqliteUrl.redact(url), DatabaseSelection.NODES, nodes);
		}
		String database = this.properties.getDatabase();
		if (StringUtils.hasText(database) && !database.equals(options.database().value())) {
			throw contradiction(DatabaseSelection.URL, DqliteUrl.redact(url), DatabaseSelection.DATABASE, database);
		}
		return options;
	}

	/**
	 * Boot's report of an invalid value shows the value, so it must not be used for a URL
	 * with a password.
	 */
	private static RuntimeException invalidUrl(String url, IllegalArgumentException cause) {
		if (DqliteUrl.redact(url).equals(url)) {
			return new InvalidConfigurationPropertyValueException(DatabaseSelection.URL, url, sentence(cause));
		}
		return new DqliteConfigurationException(
				"The value of " + DatabaseSelection.URL + " is not valid. " + sentence(cause), "Correct the value.",
				cause);
	}

	/**
	 * Check all settings before the embedded node starts.
	 * @throws DqliteConfigurationException if a setting is not valid
	 * @throws InvalidConfigurationPropertyValueException if an address is not valid
	 */
	void validateForEmbeddedNode() {
		forEmbeddedNode(new NodeAddress("127.0.0.1", NodeAddress.DEFAULT_PORT), null);
		String bundle = this.properties.getSsl().getBundle();
		String nodeBundle = this.properties.getNode().getSsl().getBundle();
		if (StringUtils.hasText(bundle) && !bundle.equals(nodeBundle)) {
			throw new DqliteConfigurationException(
					DatabaseSelection.SSL_BUNDLE + " is " + bundle + ", but the application runs an embedded node, and "
							+ DatabaseSelection.NODE_SSL_BUNDLE + " is "
							+ (StringUtils.hasText(nodeBundle) ? nodeBundle : "not set") + ".",
					"Set only " + DatabaseSelection.NODE_SSL_BUNDLE
							+ ". The connections of the application use it as well.");
		}
	}

	/**
	 * Create the options for connections to the embedded node's cluster.
	 * @param address the address of the node
	 * @param tls the TLS of the node, if any
	 * @return the options
	 * @throws DqliteConfigurationException if a setting is not valid
	 * @throws InvalidConfigurationPropertyValueException if an address is not valid
	 */
	ConnectionOptions forEmbeddedNode(NodeAddress address, @Nullable BundleTls tls) {
		Set<NodeAddress> nodes = new LinkedHashSet<>();
		nodes.add(address);
		nodes.addAll(join());
		return encrypt(forNodes(List.copyOf(nodes)), tls);
	}

	/**
	 * Return the addresses that the embedded node joins.
	 */
	List<NodeAddress> join() {
		return addresses(DatabaseSelection.NODE_JOIN, this.properties.getNode().getJoin());
	}

	/**
	 * Return the name of the database, unless a URL names one.
	 */
	String database() {
		String database = this.properties.getDatabase();
		return StringUtils.hasText(database) ? database : DEFAULT_DATABASE;
	}

	private ConnectionOptions forNodes(List<NodeAddress> nodes) {
		try {
			ConnectionOptions defaults = ConnectionOptions.builder().nodes(nodes).database(database()).build();
			return DqliteUrl.parse(DqliteUrl.format(defaults), settings());
		}
		catch (IllegalArgumentException ex) {
			// the outer exception names a URL that the user did not write
			throw new DqliteConfigurationException("The settings under " + DqliteProperties.PREFIX + " can't be used: "
					+ sentence((ex.getCause() != null) ? ex.getCause() : ex), "Correct the setting.", ex);
		}
	}

	private static List<NodeAddress> addresses(String property, List<String> values) {
		try {
			return values.stream().map(NodeAddress::parse).toList();
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(property, String.join(",", values),
					StringUtils.capitalize(sentence(ex)));
		}
	}

	private void rejectMembership(String property, Object value) {
		DqliteNodeProperties node = this.properties.getNode();
		if (StringUtils.hasText(node.getAddress())) {
			throw contradiction(property, value, DatabaseSelection.NODE_ADDRESS, node.getAddress());
		}
		if (!node.getJoin().isEmpty()) {
			throw contradiction(property, value, DatabaseSelection.NODE_JOIN, node.getJoin());
		}
	}

	private static DqliteConfigurationException contradiction(String property, Object value, String otherProperty,
			Object otherValue) {
		return new DqliteConfigurationException(
				"Two databases are configured: " + property + " is " + value + ", but " + otherProperty + " is "
						+ otherValue + ".",
				"Remove one of them. Use " + DatabaseSelection.URL + " or " + DatabaseSelection.NODES
						+ " to connect to an existing cluster, or " + DatabaseSelection.NODE
						+ ".* to run a member of the cluster in this application.");
	}

	/**
	 * The settings that a URL can contain as well, by their keys in the URL.
	 */
	private Properties settings() {
		Properties settings = new Properties();
		PropertyMapper map = PropertyMapper.get();
		map.from(this.properties::getApplicationName)
			.whenHasText()
			.to((value) -> settings.setProperty("applicationName", value));
		map.from(this.properties::getConnectTimeout)
			.as(Duration::toString)
			.to((value) -> settings.setProperty("connectTimeout", value));
		map.from(this.properties::getLeaderTimeout)
			.as(Duration::toString)
			.to((value) -> settings.setProperty("leaderTimeout", value));
		map.from(this.properties::getReadTimeout)
			.as(Duration::toString)
			.to((value) -> settings.setProperty("readTimeout", value));
		map.from(this.properties::getBusyTimeout)
			.as(Duration::toString)
			.to((value) -> settings.setProperty("busyTimeout", value));
		map.from(this.properties::getSlowQueryThreshold)
			.as(Duration::toString)
			.to((value) -> settings.setProperty("slowQueryThreshold", value));
		map.from(this.properties::getStatementCacheSize)
			.as(String::valueOf)
			.to((value) -> settings.setProperty("statementCacheSize", value));
		map.from(this.properties::getAbortOnError)
			.as(String::valueOf)
			.to((value) -> settings.setProperty("abortOnError", value));
		map.from(this.properties::getUnicodeOrder)
			.as(String::valueOf)
			.to((value) -> settings.setProperty("unicodeOrder", value));
		map.from(this.properties::getReplay).as(String::valueOf).to((value) -> settings.setProperty("replay", value));
		map.from(this.properties::getReplayLocked)
			.as(String::valueOf)
			.to((value) -> settings.setProperty("replayLocked", value));
		map.from(this.properties::getRowLocks)
			.as(String::valueOf)
			.to((value) -> settings.setProperty("rowLocks", value));
		map.from(this.properties::getVerbatim)
			.as(String::valueOf)
			.to((value) -> settings.setProperty("verbatim", value));
		map.from(this.properties::getAllowedNodes)
			.as((values) -> String.join(",", values))
			.to((value) -> settings.setProperty("allowedNodes", value));
		map.from(this.properties::getRewriteBatchedInserts)
			.as(String::valueOf)
			.to((value) -> settings.setProperty("rewriteBatchedInserts", value));
		map.from(this.properties::getMaxMessageSize)
			.as(DataSize::toBytes)
			.as(String::valueOf)
			.to((value) -> settings.setProperty("maxMessageSize", value));
		map.from(this.properties::getMaxBufferedResult)
			.as(DataSize::toBytes)
			.as(String::valueOf)
			.to((value) -> settings.setProperty("maxBufferedResult", value));
		if (this.properties.confirmsStrict()) {
			settings.setProperty("strict", "true");
		}
		if (this.properties.getVersions().isEnabled()) {
			// names the branch, so that no connection of a pool is left on another one
			settings.setProperty("branch", "main");
		}
		return settings;
	}

	private static String sentence(Throwable ex) {
		String message = String.valueOf(ex.getMessage());
		return message.endsWith(".") ? message : message + ".";
	}

}
