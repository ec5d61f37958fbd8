package io.github.dqlite4j.tool.cluster.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code connections}: lists the connections of the leader.
 */
@Command(name = "connections",
		description = "List the connections to all databases: client, age, state, lock, and statement without values.")
public final class ConnectionsCommand implements Callable<Integer> {

	@Mixin
	private final ClusterOptions options = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Override
	public Integer call() throws IOException, EngineException {
		List<OpenConnection> connections = this.options.administration().connections();
		this.output.rows(connections.stream().map((connection) -> row(connection, this.output)).toList());
		if (connections.isEmpty()) {
			this.output.say("There are no connections.");
		}
		return ExitStatus.OK;
	}

	static Map<String, Object> row(OpenConnection connection, Output output) {
		Map<String, Object> row = new LinkedHashMap<>();
		row.put("node", connection.node());
		row.put("id", connection.id());
		row.put("client", connection.client());
		row.put("address", connection.address());
		row.put("database", connection.database());
		if (output.isJson()) {
			row.put("age_ms", connection.age().toMillis());
			row.put("state", connection.state());
			row.put("state_ms", connection.stateAge().toMillis());
			row.put("lock", connection.lock());
			row.put("lock_ms", connection.lockAge().toMillis());
		}
		else {
			row.put("age", time(connection.age()));
			row.put("state", connection.state() + " " + time(connection.stateAge()));
			row.put("lock",
					connection.lock().equals("none") ? "none" : connection.lock() + " " + time(connection.lockAge()));
		}
		row.put("statement", connection.statement());
		return row;
	}

	static String time(Duration time) {
		if (time.toSeconds() == 0) {
			return time.toMillis() + "ms";
		}
		if (time.toMinutes() == 0) {
			return time.toSeconds() + "s";
		}
		return (time.toHours() == 0) ? String.format(Locale.ROOT, "%dm%02ds", time.toMinutes(), time.toSecondsPart())
				: String.format(Locale.ROOT, "%dh%02dm", time.toHours(), time.toMinutesPart());
	}

}
