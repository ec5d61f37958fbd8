package io.github.dqlite4j.client.tls;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.internal.SettingNames;
import org.jspecify.annotations.Nullable;

/**
 * The secret that closes a cluster with mutual TLS. While a cluster changes, it is a list
 * of secrets and one of the words {@code plain} and {@code certificates}: the first entry
 * is used to connect, and a node accepts all. The word {@code plain} alone leaves a node
 * open to everybody. A client can have a reader's token in its place. Immutable.
 */
public final class ClusterSecret {

	private static final String PLAIN = "plain";

	private static final String CERTIFICATES = "certificates";

	private static final Pattern WRITTEN = Pattern
		.compile("(?i)" + SecretText.PREFIX + "\\w*|" + ReaderToken.PREFIX + "[\\w.-]*");

	/**
	 * A character that no secret, token or word of a list has.
	 */
	private static final Pattern FOREIGN = Pattern.compile("[^\\w.,-]");

	private final List<String> entries;

	private final List<KeyContext> secrets;

	private ClusterSecret(List<String> entries) {
		this.entries = entries;
		this.secrets = entries.stream()
			.filter((entry) -> !entry.equals(PLAIN) && !entry.equals(CERTIFICATES))
			.map((entry) -> entry.toLowerCase(Locale.ROOT).contains(ReaderToken.PREFIX) ? new ReaderToken(entry)
					: new SecretContext(entry))
			.toList();
		if (entries.size() > 1 && isToken()) {
			throw new IllegalArgumentException("a reader's token can't be part of a list: give it alone");
		}
		if (this.secrets.isEmpty() && !isPlain() || entries.size() > this.secrets.size() + 1) {
			throw new IllegalArgumentException("the list of secrets needs a secret from 'dqlite secret', and can have"
					+ " only one of the words plain and certificates");
		}
	}

	/**
	 * Create a random secret.
	 * @return the secret
	 */
	public static ClusterSecret generate() {
		return parse(SecretText.generate());
	}

	/**
	 * Read a secret, a list with commas, the word {@code plain}, or a reader's token.
	 * @param text the text
	 * @return the secret
	 * @throws IllegalArgumentException with the reason, and without the text
	 */
	public static ClusterSecret parse(String text) {
		List<String> entries = Arrays.stream(text.split(",", -1)).map(String::strip).toList();
		Matcher foreign = FOREIGN.matcher(String.join(",", entries));
		if ((isIn(text) || text.contains(PLAIN)) && foreign.find()) {
			throw new IllegalArgumentException(String.format(Locale.ROOT,
					"the secret has the character U+%04X, which is no part of it: give it without quotes, and save"
							+ " its file without a byte order mark",
					foreign.group().codePointAt(0)));
		}
		return new ClusterSecret(entries);
	}

	/**
	 * Read the environment variable {@code DQLITE_SECRET}.
	 * @return the secret, or {@code null} if the variable is not set
	 * @throws IllegalArgumentException if it is empty or not valid
	 */
	public static @Nullable ClusterSecret fromEnvironment() {
		String text = SettingNames.variable("DQLITE_SECRET");
		try {
			return (text != null) ? parse(text) : null;
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("DQLITE_SECRET can't be used: " + ex.getMessage(), ex);
		}
	}

	/**
	 * Return whether a text, such as a password, contains a secret or token, even a
	 * mistyped one.
	 * @param text the text
	 * @return whether it has one of their prefixes
	 */
	public static boolean isIn(String text) {
		return WRITTEN.matcher(text).find();
	}

	/**
	 * Replace the secrets in a text with asterisks.
	 * @param text the text
	 * @return a text for messages
	 */
	public static String redact(String text) {
		return WRITTEN.matcher(text).replaceAll("***");
	}

	/**
	 * Reveal the secret.
	 * @return the text that {@link #parse} reads
	 */
	public String text() {
		return String.join(",", this.entries);
	}

	/**
	 * Return whether a node also admits those who have no secret.
	 * @return whether the list has the word {@code plain}
	 */
	public boolean acceptsPlainText() {
		return this.entries.contains(PLAIN);
	}

	/**
	 * Return whether nothing is encrypted, and a node admits everybody.
	 * @return whether this is the word {@code plain} alone
	 */
	public boolean isPlain() {
		return this.entries.equals(List.of(PLAIN));
	}

	/**
	 * Return the options with which to connect.
	 * @param certificates the TLS that is configured besides the secret, if any
	 * @return the options of the first entry, or {@code null} for plain text
	 * @throws IllegalArgumentException if the certificates contradict the list
	 */
	public @Nullable TlsOptions forClient(@Nullable TlsOptions certificates) {
		boolean configured = certificates != null && (certificates.hasFiles()
				|| certificates.sslContext() != null && !(certificates.sslContext() instanceof KeyContext));
		if (configured != this.entries.contains(CERTIFICATES)) {
			throw new IllegalArgumentException(configured
					? "a secret and certificates are both set: remove one of them, or add the word certificates to"
							+ " the list of secrets while the cluster changes"
					: "the list of secrets has the word certificates, but none are set: set them, or remove the word");
		}
		return isIn(this.entries.get(0)) ? TlsOptions.of(this.secrets.get(0)) : certificates;
	}

	/**
	 * Return the options of a node.
	 * @param certificates the TLS that is configured besides the secret, if any
	 * @return options that accept all entries
	 * @throws IllegalArgumentException if the certificates contradict the list, or this
	 * is a token
	 */
	public TlsOptions forNode(@Nullable TlsOptions certificates) {
		if (isToken()) {
			throw new IllegalArgumentException(
					"a node needs the secret of its cluster, and has a reader's token: give it the"
							+ " secret, or connect to the nodes of the cluster without starting one");
		}
		return TlsOptions.of(new TlsContext.OfNode(this, certificates, forClient(certificates)));
	}

	/**
	 * Return whether this is a reader's token.
	 * @return whether its holder can only query
	 */
	public boolean isToken() {
		return this.secrets.stream().anyMatch(ReaderToken.class::isInstance);
	}

	List<SecretContext> secretsOfNode() {
		return this.secrets.stream().map(SecretContext.class::cast).toList();
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ClusterSecret secret && secret.entries.equals(this.entries);
	}

	@Override
	public int hashCode() {
		return this.secrets.hashCode();
	}

	@Override
	public String toString() {
		return redact(text());
	}

}
