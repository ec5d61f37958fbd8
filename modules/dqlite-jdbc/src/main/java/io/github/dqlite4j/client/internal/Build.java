package io.github.dqlite4j.client.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Tells builds apart that have the same version. {@code src/build/BuildCommit.java}
 * writes the resource, which a build by an IDE may lack.
 */
public final class Build {

	private static final String UNKNOWN = "unknown";

	private Build() {
	}

	/**
	 * Return the commit that the driver was built from.
	 * @return eight digits, followed by {@code -dirty} if files had been changed; or
	 * {@code unknown}
	 */
	public static String commit() {
		try (InputStream stream = Build.class.getResourceAsStream("commit.txt")) {
			return (stream != null) ? new String(stream.readAllBytes(), StandardCharsets.UTF_8) : UNKNOWN;
		}
		catch (IOException ex) {
			// no reason to keep a node from starting
			return UNKNOWN;
		}
	}

}
