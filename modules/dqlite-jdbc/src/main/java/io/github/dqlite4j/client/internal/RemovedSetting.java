package io.github.dqlite4j.client.internal;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A setting that is no longer a choice. The value that always holds is accepted and
 * changes nothing. Any other one fails with the step to take, because ignoring it would
 * change a program's behaviour in silence.
 */
public enum RemovedSetting {

	STRICT("strict", "strict", List.of("true"),
			"PostgreSQL's rules for queries and values now always hold. Run 'dqlite check' to see which stored rows "
					+ "and views they affect. For SQL that was written for SQLite, set verbatim=true"),

	DECLARED_TYPE_GUARD("declaredTypeGuard", "declared-type-guard", List.of("true"),
			"New columns now always get type names that every engine reads correctly, such as BOOL for BOOLEAN. "
					+ "Existing columns stay as they are"),

	TYPED_KEYS("typedKeys", "typed-keys", List.of("true"),
			"Generated keys now always have the classes of their columns, such as UUID. Use getString to read one "
					+ "as a text"),

	LEGACY_KEY_LABEL("legacyKeyLabel", "legacy-key-label", List.of("false"),
			"A generated key now always has the name of its column as its label. Read it by that name, or by its "
					+ "position"),

	GROUP_COMMIT("groupCommit", "group-commit", List.of("true", "false"),
			"The node now combines commits, and the driver does not"),

	TRANSACTION_MODE("transactionMode", "transaction-mode", List.of("isolation"),
			"Transactions now follow their isolation level. Set spring.datasource.hikari.transaction-isolation to "
					+ "TRANSACTION_SERIALIZABLE for immediate and exclusive, or to TRANSACTION_REPEATABLE_READ for "
					+ "deferred"),

	SHARED_COMMIT("sharedCommit", "node.shared-commit", List.of("true"),
			"Transactions now always share a disk write, which row locks need. Each commit is as durable as before");

	/**
	 * Those that URLs and connection properties accept. There, {@code transactionMode} is
	 * still a choice.
	 */
	public static final List<RemovedSetting> OF_URLS = List.of(STRICT, DECLARED_TYPE_GUARD, TYPED_KEYS,
			LEGACY_KEY_LABEL, GROUP_COMMIT);

	private final String key;

	private final String property;

	private final List<String> accepted;

	private final String step;

	RemovedSetting(String key, String property, List<String> accepted, String step) {
		this.key = key;
		this.property = property;
		this.accepted = accepted;
		this.step = step;
	}

	/**
	 * Find the setting of a URL's key.
	 * @param key the key, in any letter case
	 * @return the setting, if the key is one of {@link #OF_URLS}
	 */
	public static Optional<RemovedSetting> ofUrlKey(String key) {
		return OF_URLS.stream().filter((setting) -> setting.key.equalsIgnoreCase(key.strip())).findFirst();
	}

	/**
	 * Return the name in camel case, as in a URL.
	 */
	public String key() {
		return this.key;
	}

	/**
	 * Return the name below {@code spring.datasource.dqlite}.
	 */
	public String property() {
		return this.property;
	}

	/**
	 * Return whether its values are {@code true} and {@code false}.
	 */
	public boolean isSwitch() {
		return this != TRANSACTION_MODE;
	}

	/**
	 * Return whether a value, in any letter case, is the one that always holds.
	 */
	public boolean accepts(String value) {
		return this.accepted.contains(value.strip().toLowerCase(Locale.ROOT));
	}

	/**
	 * Return what has changed, and what to do besides removing the setting.
	 */
	public String step() {
		return this.step + ". See CHANGELOG.md";
	}

	/**
	 * Accept the value that always holds.
	 * @param name the name as the user has written it, such as {@code --shared-commit}
	 * @param value its value, in any letter case
	 * @throws IllegalArgumentException for another value; the message has the step
	 */
	public void check(String name, String value) {
		if (!accepts(value)) {
			throw new IllegalArgumentException(
					name + "=" + value + " is no longer possible: remove the setting. " + step());
		}
	}

}
