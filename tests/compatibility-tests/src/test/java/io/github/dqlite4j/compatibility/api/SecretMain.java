package io.github.dqlite4j.compatibility.api;

import io.github.dqlite4j.client.tls.ClusterSecret;

/**
 * Prints the secret that a test has put into its environment.
 */
final class SecretMain {

	private SecretMain() {
	}

	public static void main(String[] args) {
		ClusterSecret secret = ClusterSecret.fromEnvironment();
		System.out.println("secret: " + ((secret != null) ? secret.text() : "none"));
	}

}
