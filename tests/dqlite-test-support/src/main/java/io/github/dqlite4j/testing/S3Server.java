package io.github.dqlite4j.testing;

import java.util.Objects;
import java.util.UUID;

/**
 * The server that {@code build/with-s3.sh} runs for tests with the tag {@code s3}.
 */
public final class S3Server {

	/** The access key. */
	public static final String ACCESS_KEY = "test-access";

	/** The secret key. */
	public static final String SECRET_KEY = "test-secret";

	private S3Server() {
	}

	/**
	 * Return the endpoint, which is always on this machine.
	 */
	public static String endpoint() {
		return "http://127.0.0.1:"
				+ Objects.requireNonNull(System.getenv("DQLITE_TEST_S3_PORT"), "Run this test with build/with-s3.sh");
	}

	/**
	 * Return the URL of an empty archive.
	 */
	public static String newArchive() {
		return "s3://tests/" + UUID.randomUUID();
	}

}
