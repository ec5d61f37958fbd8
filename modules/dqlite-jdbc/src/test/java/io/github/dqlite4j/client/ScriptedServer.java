package io.github.dqlite4j.client;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import javax.net.ssl.SSLSocket;

import io.github.dqlite4j.client.net.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * A simulated leader of a cluster with one node, for behavior that can't be provoked on a
 * real node. It responds according to a script, stalls, sends malformed data, closes
 * connections, and records requests.
 */
public final class ScriptedServer implements Closeable {

	/**
	 * A marker for the open database among the prepared statements.
	 */
	private static final Integer OPENED = -1;

	private static final Answer NO_DATABASE = Answer.failure(12, "no database opened");

	private static final Set<Integer> usedPorts = ConcurrentHashMap.newKeySet();

	private final ServerSocket listener;

	private final @Nullable ServerKeys keys;

	private final List<Rule> rules = new CopyOnWriteArrayList<>();

	private final Queue<ServerCall> received = new ConcurrentLinkedQueue<>();

	private final Set<Socket> open = ConcurrentHashMap.newKeySet();

	private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

	private final AtomicInteger accepted = new AtomicInteger();

	private ScriptedServer(@Nullable ServerKeys keys) throws IOException {
		this.keys = keys;
		this.listener = listenOnNewPort();
		start(this::accept);
	}

	/**
	 * At a port that was used before, the driver may remember the earlier server.
	 * {@code FreePort} keeps sockets open, which the tests for leaks would count.
	 */
	private static ServerSocket listenOnNewPort() throws IOException {
		for (int attempt = 0; attempt < 1000; attempt++) {
			ServerSocket socket = new ServerSocket(0, 256, InetAddress.getLoopbackAddress());
			if (usedPorts.add(socket.getLocalPort())) {
				return socket;
			}
			socket.close();
		}
		throw new IOException("No new port was found after " + usedPorts.size() + " servers");
	}

	/**
	 * Start a server with TLS. The handshake is a request with the subject {@code
	 * HANDSHAKE}; its responses are sent in plain text.
	 * @param keys the certificate, or {@code null} for plain text
	 */
	public static ScriptedServer start(@Nullable ServerKeys keys) throws IOException {
		return new ScriptedServer(keys);
	}

	public static ScriptedServer start() throws IOException {
		return new ScriptedServer(null);
	}

	private void start(Runnable task) {
		Thread thread = new Thread(() -> {
			try {
				task.run();
			}
			finally {
				this.threads.remove(Thread.currentThread());
			}
		}, "scripted-server");
		thread.setDaemon(true);
		this.threads.add(thread);
		thread.start();
	}

	public NodeAddress address() {
		return new NodeAddress("127.0.0.1", this.listener.getLocalPort());
	}

	/**
	 * Set the responses to the next requests whose subject starts with a text. A text
	 * that ends with a semicolon must match the whole subject.
	 * @see ServerCall#subject()
	 */
	public ScriptedServer on(String subject, Answer... answers) {
		this.rules.add(new Rule(subject, new ConcurrentLinkedDeque<>(List.of(answers)), false));
		return this;
	}

	/**
	 * Set the response to all requests whose subject starts with a text, unless another
	 * rule matches first.
	 */
	public ScriptedServer always(String subject, Answer answer) {
		this.rules.add(new Rule(subject, new ConcurrentLinkedDeque<>(List.of(answer)), true));
		return this;
	}

	/**
	 * Respond like a node that is not the leader.
	 * @param leader the address of the leader, or an empty text if there is none
	 */
	public ScriptedServer follow(String leader) {
		always("LEADER", Answer.of(Reply.leader(leader.isEmpty() ? 0 : 2, leader)));
		return always("SELECT 1", Answer.failure(10250, "not leader"));
	}

	/**
	 * Clear the script.
	 */
	public void reset() {
		this.rules.clear();
	}

	/**
	 * Return the number of executions of statements that start with a text, or of other
	 * requests with that subject.
	 */
	public long count(String subject) {
		return this.received.stream().filter((call) -> call.subject().startsWith(subject)).count();
	}

	/**
	 * Return all received requests, as type and SQL.
	 */
	public List<String> log() {
		return this.received.stream().map(ServerCall::toString).toList();
	}

	/**
	 * Return the received statements, as type and SQL, without those that open a session.
	 */
	public List<String> statements() {
		return this.received.stream()
			.filter((call) -> !call.sql().isEmpty() && !call.kind().equals("OPEN") && !isProbe(call))
			.map(ServerCall::toString)
			.toList();
	}

	/**
	 * Return the executed statements in order, without those that open a session.
	 */
	public List<String> executed() {
		return this.received.stream()
			.filter((call) -> call.kind().startsWith("EXEC") || call.kind().startsWith("QUERY"))
			.filter((call) -> !isProbe(call))
			.map(ServerCall::sql)
			.toList();
	}

	private static boolean isProbe(ServerCall call) {
		return call.sql().startsWith("SELECT zeroblob") || call.sql().equals("PRAGMA busy_timeout")
				|| call.sql().equals("SELECT 1") || call.sql().startsWith("SELECT 1 FROM sqlite_master");
	}

	public void clearLog() {
		this.received.clear();
	}

	public int accepted() {
		return this.accepted.get();
	}

	public int openConnections() {
		return this.open.size();
	}

	/**
	 * Close all connections, like a node that stops.
	 */
	public void cutAll() throws IOException {
		for (Socket socket : this.open) {
			socket.close();
		}
	}

	private void accept() {
		while (!this.listener.isClosed()) {
			try {
				Socket socket = this.listener.accept();
				socket.setTcpNoDelay(true);
				this.open.add(socket);
				this.accepted.incrementAndGet();
				start(() -> serve(socket));
			}
			catch (IOException ex) {
				// the listener was closed, or the client has closed the connection
			}
		}
	}

	private void serve(Socket accepted) {
		Map<Integer, String> prepared = new ConcurrentHashMap<>();
		try (accepted) {
			Socket socket = secured(accepted);
			if (socket.getInputStream().readNBytes(8).length < 8) {
				return;
			}
			while (!socket.isClosed()) {
				ServerCall call = ServerCall.read(socket, prepared);
				if (call.sql().contains("pragma_schema_version")) {
					// the database has no tables
					(call.kind().equals("PREPARE") ? prepare(call, prepared) : Answer.rows()).run(call);
					continue;
				}
				this.received.add(call);
				answer(call, prepared).run(call);
			}
		}
		catch (IOException | InterruptedException ex) {
			// the client has closed the connection, or this server is closed
		}
		finally {
			this.open.remove(accepted);
		}
	}

	private Socket secured(Socket accepted) throws IOException, InterruptedException {
		if (this.keys == null) {
			return accepted;
		}
		ServerCall handshake = ServerCall.handshake(accepted);
		this.received.add(handshake);
		Answer instead = scripted(handshake);
		if (instead != null) {
			instead.run(handshake);
		}
		SSLSocket secured = (SSLSocket) this.keys.context().getSocketFactory().createSocket(accepted, null, true);
		secured.setUseClientMode(false);
		return secured;
	}

	private Answer answer(ServerCall call, Map<Integer, String> prepared) {
		Answer scripted = scripted(call);
		return (scripted != null) ? scripted : defaultAnswer(call, prepared);
	}

	private @Nullable Answer scripted(ServerCall call) {
		for (Rule rule : this.rules) {
			if (rule.matches(call.subject())) {
				Answer answer = rule.always() ? rule.answers().peek() : rule.answers().poll();
				if (answer != null) {
					return answer;
				}
			}
		}
		return null;
	}

	private Answer defaultAnswer(ServerCall call, Map<Integer, String> prepared) {
		return switch (call.kind()) {
			case "LEADER" -> Answer.of(Reply.leader(1, address().toString()));
			case "OPEN" -> {
				prepared.put(OPENED, "");
				yield Answer.of(Reply.database());
			}
			case "CLUSTER" -> Answer.of(Reply.nodes(address().toString()));
			case "PREPARE" -> prepare(call, prepared);
			case "FINALIZE" -> {
				prepared.remove(call.statementId());
				yield Answer.of(Reply.empty());
			}
			case "EXEC_SQL" -> prepared.containsKey(OPENED) ? Answer.result(1, 1) : NO_DATABASE;
			case "EXEC" ->
				call.sql().isEmpty() ? Answer.failure(12, "no statement with the given id") : Answer.result(1, 1);
			case "QUERY_SQL", "QUERY" -> prepared.containsKey(OPENED) ? query(call) : NO_DATABASE;
			default -> Answer.failure(1005, "unrecognized request type");
		};
	}

	private Answer prepare(ServerCall call, Map<Integer, String> prepared) {
		int id = 0;
		while (prepared.putIfAbsent(id, call.sql()) != null) {
			id++;
		}
		return Answer.of(Reply.statement(id));
	}

	private static Answer query(ServerCall call) {
		return call.sql().equals("PRAGMA busy_timeout") ? Answer.failure(23, "not authorized") : Answer.rows(1);
	}

	@Override
	public void close() throws IOException {
		this.listener.close();
		cutAll();
		this.threads.forEach(Thread::interrupt);
	}

	private record Rule(String subject, Deque<Answer> answers, boolean always) {

		boolean matches(String other) {
			return this.subject.endsWith(";") ? this.subject.equals(other + ";") : other.startsWith(this.subject);
		}

	}

}
