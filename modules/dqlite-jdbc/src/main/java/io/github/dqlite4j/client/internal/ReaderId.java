package io.github.dqlite4j.client.internal;

import java.security.SecureRandom;
import java.util.regex.Pattern;

/**
 * A reader of a cluster. Neither part is secret.
 *
 * @param name the name that an operator has chosen
 * @param serial a random number, so that a withdrawn token stays invalid when its name is
 * used again
 */
public record ReaderId(String name, long serial) {

	private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,39}");

	/**
	 * Check the name.
	 */
	public ReaderId {
		if (!NAME.matcher(name).matches()) {
			// the message leaves out the value, which may be a misplaced token
			throw new IllegalArgumentException("the name of a reader must have 1 to 40 of the characters a-z, 0-9, dot,"
					+ " dash and underscore, and begin with a letter or digit");
		}
	}

	/**
	 * Give a name a new serial number.
	 */
	public static ReaderId random(String name) {
		return new ReaderId(name, new SecureRandom().nextLong());
	}

	/**
	 * Read what {@link #text()} returns.
	 * @throws IllegalArgumentException if it is something else
	 */
	public static ReaderId parse(String text) {
		int space = text.indexOf(' ');
		return new ReaderId(text.substring(0, Math.max(space, 0)), Long.parseLong(text.substring(space + 1)));
	}

	/**
	 * Return the form from which its key is derived, and that its certificate has.
	 */
	public String text() {
		return this.name + " " + this.serial;
	}

}
