package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.NodeIdentity.State;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.membership.OwnCluster;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;

/**
 * Runs an engine without the agent and the handover of a {@link DqliteNode}, and with a
 * given ID. It listens on another address than the advertised one, which belongs to a
 * proxy.
 */
public final class BareNodeMain {

	/**
	 * The program. Its arguments are {@code --id}, {@code --address}, {@code --listen}
	 * and {@code --latency}, and optionally some settings of a node.
	 */
	public static final NodeProcess.Program PROGRAM = NodeProcess.Program.of(BareNodeMain.class.getName());

	private static final Map<String, NodeKey> OPTIONS = Map.of("--snapshot-threshold", NodeKey.SNAPSHOT_THRESHOLD,
			"--snapshot-trailing", NodeKey.SNAPSHOT_TRAILING, "--log-size", NodeKey.LOG_SIZE, "--memory",
			NodeKey.MEMORY);

	private BareNodeMain() {
	}

	/**
	 * Give a cluster of such nodes the newest log format, to which they do not switch by
	 * themselves. Definitions with our functions need it.
	 * @param leader the address of its leader
	 * @throws IOException if that does not answer
	 */
	public static void switchLogFormat(String leader) throws IOException {
		try (NodeSession session = new NodeSession(TcpAddress.resolve(leader), Awaiting.SOON)) {
			session.ask(Request.openClusterDatabase(), Response.Empty.class);
			OwnCluster.setLogFormat(session, LogFormat.BUNDLED);
		}
	}

	public static void main(String[] args) throws Exception {
		List<String> arguments = List.of(args);
		Path directory = Files.createDirectories(Path.of(value(arguments, "--data-dir")));
		long id = Long.parseLong(value(arguments, "--id"));
		NodeIdentity identity = new NodeIdentity(id, value(arguments, "--address"), false, State.MEMBER);
		NodeOptions settings = NodeOptions.of(directory).with(NodeKey.NETWORK_LATENCY, value(arguments, "--latency"));
		for (Map.Entry<String, NodeKey> option : OPTIONS.entrySet()) {
			if (arguments.contains(option.getKey())) {
				settings = settings.with(option.getValue(), value(arguments, option.getKey()));
			}
		}
		NativeNode node = new NodeLauncher(EngineLoader.shared().load(null), settings, new PlainTransport())
			.launch(directory, identity, TcpAddress.resolve(value(arguments, "--listen")));
		Runtime.getRuntime().addShutdownHook(new Thread(node::close));
		System.out.println("ready " + identity.address());
		new CountDownLatch(1).await();
	}

	private static String value(List<String> arguments, String option) {
		return arguments.get(arguments.indexOf(option) + 1);
	}

}
