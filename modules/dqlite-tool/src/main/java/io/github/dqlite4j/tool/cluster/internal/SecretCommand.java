package io.github.dqlite4j.tool.cluster.internal;

import java.util.Map;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.tool.cli.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code secret}: prints a new secret.
 */
@Command(name = "secret", description = { "Print a new secret, which closes a cluster.",
		"Give it to all nodes and clients: as DQLITE_SECRET, spring.datasource.dqlite.secret, or the password." })
public final class SecretCommand implements Runnable {

	@Mixin
	private final Output output = new Output();

	@Override
	public void run() {
		String secret = ClusterSecret.generate().text();
		this.output.say(secret);
		if (this.output.isJson()) {
			this.output.row(Map.of("secret", secret));
		}
	}

}
