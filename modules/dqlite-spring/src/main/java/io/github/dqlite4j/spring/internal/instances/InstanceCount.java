package io.github.dqlite4j.spring.internal.instances;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.OpenConnection;
import org.jspecify.annotations.Nullable;

/**
 * Counts the instances of an application that has no embedded node. The number of nodes
 * says nothing about them, so the processes among the leader's connections are counted.
 */
public final class InstanceCount {

	/**
	 * How the driver introduces itself: {@code shop, process 812 on app2, 10.0.0.7:4170}.
	 */
	private static final Pattern CLIENT = Pattern.compile("(?:(.*), )?(process \\d+[^,]*),.*");

	private InstanceCount() {
	}

	/**
	 * Return the processes that use the database and the application name of the options.
	 * @return names such as {@code process 812 on app2}
	 */
	public static Set<String> processes(List<OpenConnection> connections, ConnectionOptions options) {
		String name = letters(options.applicationName());
		return connections.stream()
			.filter((connection) -> connection.database().equals(options.database().value()))
			.map((connection) -> CLIENT.matcher(connection.client()))
			.filter((client) -> client.matches() && letters(client.group(1)).equals(name))
			.map((client) -> client.group(2))
			.collect(Collectors.toSet());
	}

	/**
	 * The driver shortens a name, and replaces some of the other characters.
	 */
	private static String letters(@Nullable String name) {
		return (name != null) ? name.substring(0, Math.min(name.length(), 64)).replaceAll("\\P{Alnum}", "") : "";
	}

}
