package io.github.dqlite4j.client.tls;

/**
 * A password that does not appear in logs, messages or URLs.
 *
 * @param value the password
 */
public record Password(String value) {

	/**
	 * Return asterisks instead of the password.
	 */
	@Override
	public String toString() {
		return "***";
	}

}
