package io.github.dqlite4j.jdbc;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.internal.RemovedSetting;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;

/**
 * Parses and formats {@code
 * jdbc:dqlite://host[:port][,host[:port]]…/database[/branch][?key=value[&…]]}. Unknown,
 * repeated and malformed options are errors. Values are percent-encoded; {@code &},
 * {@code #} and {@code %} must be encoded. The letter case of keys does not matter.
 * Trailing separators are ignored, and so are spaces around all parts but passwords.
 */
public final class DqliteUrl {

	/**
	 * The prefix of all URLs of this driver.
	 */
	public static final String PREFIX = "jdbc:dqlite:";

	private static final Pattern UNSAFE = Pattern.compile("[^!-~]+|[%&#?\"'<>\\\\^`{|}]");

	/**
	 * The replacement for invalid UTF-8.
	 */
	private static final char MALFORMED = '\uFFFD';

	private static final String FORM = "jdbc:dqlite://host:port,host:port/database?key=value";

	private static final Set<String> CREDENTIALS = Set.of("user", "password");

	/**
	 * Hibernate passes its own settings under {@code hibernate.connection} on to the
	 * driver.
	 */
	private static final Set<String> OF_HIBERNATE = Set.of("autocommit", "handling_mode", "init_sql",
			"initial_pool_size", "min_pool_size", "pool_validation_interval", "login_timeout", "creator_factory_class");

	private static final Pattern USER = Pattern.compile("^([^/?]*//)[^/?]*@");

	/**
	 * A key that looks like a password, even if misspelled, and everything up to the next
	 * known key, because a password may contain an unencoded ampersand.
	 */
	private static final Pattern SECRET = Pattern.compile(
			"([?&]\\s*[a-z0-9]*(?:passw|pwd|secret)[a-z]*)[^a-z&].*?(?=&\\s*(?:" + OptionKey.all().replace(", ", "|")
					+ "|" + RemovedSetting.OF_URLS.stream().map(RemovedSetting::key).collect(Collectors.joining("|"))
					+ ")\\s*=|$)",
			Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

	private DqliteUrl() {
	}

	/**
	 * Return whether a URL belongs to this driver.
	 * @param url the URL
	 * @return whether it starts with {@value #PREFIX}
	 */
	public static boolean accepts(String url) {
		return url.stripLeading().startsWith(PREFIX);
	}

	/**
	 * Parse a URL.
	 * @param url the URL
	 * @return the connection options
	 * @throws IllegalArgumentException if the URL is not valid; the message names the
	 * problem
	 */
	public static ConnectionOptions parse(String url) {
		return parse(url, new Properties());
	}

	/**
	 * Parse a URL and connection properties. An option must not be in both. dqlite has no
	 * users: the properties {@code user} and {@code password}, which connection pools
	 * set, are ignored, unless the password is the secret of the cluster.
	 * @param url the URL
	 * @param properties more options, with the same keys
	 * @return the connection options
	 * @throws IllegalArgumentException if an option is not valid; the message names the
	 * problem
	 */
	public static ConnectionOptions parse(String url, Properties properties) {
		ConnectionOptions options = parseWithoutPassword(url, properties);
		for (String key : properties.stringPropertyNames()) {
			if (key.strip().equalsIgnoreCase("password")) {
				options = Passwords.apply(options, properties.getProperty(key));
			}
		}
		return options;
	}

	private static ConnectionOptions parseWithoutPassword(String url, Properties properties) {
		try {
			return build(url.stripLeading(), properties);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("The JDBC URL '" + redact(url) + "' can't be used: " + ex.getMessage(),
					ex);
		}
	}

	private static ConnectionOptions build(String url, Properties properties) {
		if (ClusterSecret.isIn(url)) {
			throw new IllegalArgumentException("it contains a secret, and URLs are logged: give it as the password");
		}
		if (!url.startsWith(PREFIX + "//")) {
			throw new IllegalArgumentException("use the form " + FORM);
		}
		String rest = url.substring(PREFIX.length() + 2);
		if (rest.indexOf('#') >= 0) {
			throw new IllegalArgumentException("it has a fragment (#): use %23 for a # in a value");
		}
		int question = rest.indexOf('?');
		String query = (question >= 0) ? rest.substring(question + 1) : "";
		String location = (question >= 0) ? rest.substring(0, question) : rest;
		int slash = location.indexOf('/');
		String database = (slash >= 0) ? location.substring(slash + 1).strip() : "";
		if (database.endsWith("/")) {
			database = database.substring(0, database.length() - 1).strip();
		}
		if (database.isEmpty()) {
			throw new IllegalArgumentException("the database name is missing: use the form " + FORM);
		}
		ConnectionOptions.Builder builder = ConnectionOptions.builder();
		builder.nodes(parseNodes(location.substring(0, slash)));
		String[] path = database.split("/(?=[^/])", 2);
		builder.database(path[0].strip());
		Set<OptionKey> keys = setOptions(builder, query);
		if (path.length > 1) {
			addOnce(keys, OptionKey.BRANCH);
			builder.set(OptionKey.BRANCH, decode("the branch", path[1].strip()));
		}
		setProperties(builder, properties, keys);
		ConnectionOptions options = builder.build();
		if (options.database().isReserved()) {
			throw new IllegalArgumentException(
					"the database name is reserved for the counters of sequences: use another name");
		}
		return options;
	}

	private static List<NodeAddress> parseNodes(String hosts) {
		if (hosts.indexOf('@') >= 0) {
			throw new IllegalArgumentException("it has a user or password: remove them, because dqlite has no users");
		}
		return NodeAddress.parseList(hosts);
	}

	private static Set<OptionKey> setOptions(ConnectionOptions.Builder builder, String query) {
		Set<OptionKey> keys = EnumSet.noneOf(OptionKey.class);
		boolean afterSecret = false;
		for (String pair : query.split("&", -1)) {
			int equals = pair.indexOf('=');
			String key = pair.substring(0, Math.max(equals, 0)).strip();
			if (setRemoved(builder, key, pair.substring(equals + 1))) {
				afterSecret = false;
				continue;
			}
			if (afterSecret && OptionKey.of(key).isEmpty()) {
				// the text may be a part of the password and must not be shown
				throw new IllegalArgumentException("the text after a password is not a known key: use %26 for an & and "
						+ "%25 for a % in the password");
			}
			if (pair.isBlank()) {
				continue;
			}
			if (key.isEmpty()) {
				throw new IllegalArgumentException(
						"'" + pair.strip().replaceFirst("[^A-Za-z0-9].*", "…") + "' does not have the form key=value");
			}
			OptionKey option = option(key);
			addOnce(keys, option);
			builder.set(option, decode(option.key(), strip(option, pair.substring(equals + 1))));
			afterSecret = option.isSecret();
		}
		return keys;
	}

	/**
	 * Check the value of a key that is no longer a choice.
	 * @return whether it is such a key
	 */
	private static boolean setRemoved(ConnectionOptions.Builder builder, String key, String value) {
		Optional<RemovedSetting> removed = RemovedSetting.ofUrlKey(key);
		removed.ifPresent((setting) -> setting.check(setting.key(), value));
		if (removed.equals(Optional.of(RemovedSetting.STRICT))) {
			builder.strict(true);
		}
		return removed.isPresent();
	}

	private static void addOnce(Set<OptionKey> keys, OptionKey option) {
		if (!keys.add(option)) {
			throw new IllegalArgumentException("the key " + option.key() + " is set twice");
		}
	}

	/**
	 * Remove the spaces around a value. Those of a password are a part of it.
	 */
	private static String strip(OptionKey option, String value) {
		return option.isSecret() ? value : value.strip();
	}

	/**
	 * Decode a value. A plus sign is not decoded as a space. The message does not contain
	 * the value, which may be a password.
	 */
	private static String decode(String key, String value) {
		String decoded = String.valueOf(MALFORMED);
		try {
			decoded = URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			// a % that is not part of an encoded byte
		}
		if (decoded.indexOf(MALFORMED) >= 0) {
			throw new IllegalArgumentException(
					"the value of " + key + " is not percent-encoded UTF-8: use %25 for a %");
		}
		return decoded;
	}

	private static String encode(String value) {
		return UNSAFE.matcher(value)
			.replaceAll((unsafe) -> URLEncoder.encode(unsafe.group(), StandardCharsets.UTF_8).replace("+", "%20"));
	}

	private static void setProperties(ConnectionOptions.Builder builder, Properties properties, Set<OptionKey> inUrl) {
		Set<OptionKey> keys = EnumSet.noneOf(OptionKey.class);
		for (String key : properties.stringPropertyNames()) {
			if (CREDENTIALS.contains(key.strip().toLowerCase(Locale.ROOT)) || OF_HIBERNATE.contains(key)
					|| setRemoved(builder, key, properties.getProperty(key))) {
				continue;
			}
			OptionKey option = option(key);
			if (inUrl.contains(option)) {
				throw new IllegalArgumentException(
						"the key " + option.key() + " is set both in the URL and as a property: remove one of them");
			}
			addOnce(keys, option);
			builder.set(option, strip(option, properties.getProperty(key)));
		}
	}

	private static OptionKey option(String key) {
		return OptionKey.of(key)
			.orElseThrow(() -> new IllegalArgumentException(
					"the key " + key + " is unknown; the keys are " + OptionKey.all()));
	}

	/**
	 * Format options as a URL. Together with {@link #secrets(ConnectionOptions)},
	 * {@link #parse(String, Properties)} turns it into equal options. Defaults, passwords
	 * and an {@code SSLContext} are omitted.
	 * @param options the options
	 * @return the URL
	 */
	public static String format(ConnectionOptions options) {
		StringJoiner nodes = new StringJoiner(",");
		options.nodes().forEach((node) -> nodes.add(node.toString()));
		ConnectionOptions defaults = ConnectionOptions.builder()
			.nodes(options.nodes())
			.database(options.database().value())
			.build();
		StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
		for (OptionKey key : OptionKey.values()) {
			String value = key.get(options);
			boolean isFixed = key == OptionKey.READ_TIMEOUT && options.fixedReadTimeout();
			if (value != null && !key.isSecret() && (isFixed || !value.equals(key.get(defaults)))) {
				query.add(key.key() + "=" + encode(value));
			}
		}
		return PREFIX + "//" + nodes + "/" + options.database() + query;
	}

	/**
	 * Return the passwords of the options, which the URL from
	 * {@link #format(ConnectionOptions)} does not contain. Pass them as connection
	 * properties.
	 * @param options the options
	 * @return the passwords by key; empty if there are none
	 */
	public static Properties secrets(ConnectionOptions options) {
		Properties secrets = new Properties();
		for (OptionKey key : OptionKey.values()) {
			String value = key.get(options);
			if (key.isSecret() && value != null) {
				secrets.setProperty(key.key(), value);
			}
		}
		return secrets;
	}

	/**
	 * Replace the passwords in a URL, even if it is not valid.
	 * @param url the URL
	 * @return the URL with asterisks instead of passwords
	 */
	public static String redact(String url) {
		return SECRET.matcher(USER.matcher(ClusterSecret.redact(url)).replaceFirst("$1***@")).replaceAll("$1=***");
	}

}
