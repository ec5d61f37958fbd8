package io.github.dqlite4j.protocol;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * A message from the client to a node, created by the methods below. A connection has
 * only one database, with identifier 0, so requests contain no other. An empty body
 * crashes old servers, so each has at least one word.
 *
 * @param type the type of the message
 * @param schema the version of its format: 0, or 1 for the extended form
 * @param body writes the body; throws {@link IllegalArgumentException} if a value can't
 * be sent
 */
public record Request(int type, int schema, Consumer<FrameWriter> body) {

	/**
	 * The database in which the nodes keep the identity of their cluster. Its name is no
	 * valid {@link DatabaseName}, so no application opens it.
	 */
	public static final String CLUSTER_DATABASE = ".cluster";

	/**
	 * The database in which the engine reserves generated IDs.
	 */
	public static final String IDS_DATABASE = ".ids";

	private static final int FORMAT_WITH_ROLES = 1;

	private Request(int type, Consumer<FrameWriter> body) {
		this(type, 0, body);
	}

	/**
	 * Ask for the leader. Any node answers with a {@link Response.Leader}.
	 */
	public static Request leader() {
		return new Request(0, (writer) -> writer.putLong(0));
	}

	/**
	 * Like {@link #leader()}, and ask for the cluster of the node too. Other engines
	 * ignore the difference, whereas the oldest never answer a request of an unknown
	 * type.
	 */
	public static Request leaderAndCluster() {
		return new Request(0, (writer) -> writer.putLong(107));
	}

	/**
	 * Open the {@link #CLUSTER_DATABASE}.
	 */
	public static Request openClusterDatabase() {
		return open(CLUSTER_DATABASE);
	}

	/**
	 * Open the database of a connection, which can't be changed later. A missing database
	 * is created by the first write. Answered by {@link Response.Empty}.
	 */
	public static Request open(DatabaseName database) {
		return open(database.value());
	}

	private static Request open(String database) {
		return new Request(3, (writer) -> {
			writer.putText(database);
			writer.putLong(0);
			writer.putText("volatile");
		});
	}

	/**
	 * Prepare one statement. Answered by {@link Response.Prepared}.
	 */
	public static Request prepare(String sql) {
		return run(4, sql, Parameters.NONE);
	}

	/**
	 * Run a prepared statement that returns no rows. Answered by {@link Response.Result}.
	 */
	public static Request execute(int statement, Parameters parameters) {
		return run(5, statement, parameters);
	}

	/**
	 * Run a prepared statement that returns rows. Answered by {@link RowBatch}es.
	 */
	public static Request query(int statement, Parameters parameters) {
		return run(6, statement, parameters);
	}

	private static Request run(int type, int statement, Parameters parameters) {
		return new Request(type, parameters.schema(), (writer) -> {
			writer.putInt(0);
			writer.putInt(statement);
			parameters.writeTo(writer);
		});
	}

	/**
	 * Close a prepared statement. Answered by {@link Response.Empty}.
	 */
	public static Request close(int statement) {
		return run(7, statement, Parameters.NONE);
	}

	/**
	 * Run one statement that returns no rows, in one round trip. Answered by
	 * {@link Response.Result}.
	 */
	public static Request execute(String sql, Parameters parameters) {
		return run(8, sql, parameters);
	}

	/**
	 * Run one statement that returns rows, in one round trip. Answered by
	 * {@link RowBatch}es.
	 */
	public static Request query(String sql, Parameters parameters) {
		return run(9, sql, parameters);
	}

	private static Request run(int type, String sql, Parameters parameters) {
		return new Request(type, parameters.schema(), (writer) -> {
			writer.putLong(0);
			writer.putText(sql);
			parameters.writeTo(writer);
		});
	}

	/**
	 * Like {@link #add(long, String, long)}, for a node that reads only the first format.
	 */
	public static Request add(long node, String address) {
		return add(node, address, 1);
	}

	/**
	 * Add a node to the cluster as a spare. Only accepted by the leader. Answered by
	 * {@link Response.Empty}.
	 * @param logFormat the newest format of the log that the node can read. Engines that
	 * have only the first format ignore it
	 */
	public static Request add(long node, String address, long logFormat) {
		return new Request(12, (writer) -> {
			writer.putLong(node);
			writer.putText(address);
			writer.putLong(logFormat);
		});
	}

	/**
	 * Assign a role to a member. Only accepted by the leader. A new voter first receives
	 * all data, which can take long. Answered by {@link Response.Empty}.
	 */
	public static Request assign(long node, NodeRole role) {
		return new Request(13, (writer) -> {
			writer.putLong(node);
			writer.putLong(role.code());
		});
	}

	/**
	 * Remove a member from the cluster. Only accepted by the leader. Answered by
	 * {@link Response.Empty}.
	 */
	public static Request remove(long node) {
		return new Request(14, (writer) -> writer.putLong(node));
	}

	/**
	 * Ask for the files of a database. The answer is read as a stream, because it can
	 * exceed the message limit.
	 */
	public static Request dump(DatabaseName database) {
		return new Request(15, (writer) -> writer.putText(database.value()));
	}

	/**
	 * Ask for the names of all databases. Only accepted by the leader, and only by the
	 * bundled engine. Answered by one {@link RowBatch}.
	 */
	public static Request databases() {
		return new Request(106, (writer) -> writer.putLong(0));
	}

	/**
	 * Make the leader give up the IDs that it has reserved, so that the next one skips
	 * none. Only the bundled engine knows this request. The padding of its
	 * {@link Response.Empty} is 1 while that is not committed.
	 */
	public static Request returnIds() {
		return new Request(113, (writer) -> writer.putLong(0));
	}

	/**
	 * Make the connection a reader's, which can only query from then on. Only the bundled
	 * engine knows this request.
	 */
	public static Request reader(String name) {
		return new Request(107, (writer) -> writer.putText(name));
	}

	/**
	 * Copy a database to another one, which is replaced. Only accepted by the leader, and
	 * only by the bundled engine. Answered by {@link Response.Empty}.
	 */
	public static Request copy(DatabaseName source, DatabaseName target) {
		return new Request(100, (writer) -> {
			writer.putText(source.value());
			writer.putText(target.value());
		});
	}

	/**
	 * Ask a node for the connections that have opened a database. Only accepted by the
	 * bundled engine. Answered by one {@link RowBatch}.
	 */
	public static Request connections() {
		return new Request(101, (writer) -> writer.putLong(0));
	}

	/**
	 * End one of the {@link #connections()} and roll back its transaction. Only accepted
	 * by the bundled engine. Answered by {@link Response.Empty}.
	 */
	public static Request endConnection(long id) {
		return new Request(102, (writer) -> writer.putLong(id));
	}

	/**
	 * Ask a node for the state of its log and of its write locks. Only accepted by the
	 * bundled engine. Answered by one {@link RowBatch}.
	 */
	public static Request status() {
		return new Request(103, (writer) -> writer.putLong(0));
	}

	/**
	 * Tell the node who the client is. Only accepted by the bundled engine. Answered by
	 * {@link Response.Empty}.
	 * @param client the name by which operators know the client
	 * @param mayIdle whether its transactions are exempt from the node's limit on idle
	 * time
	 */
	public static Request introduce(String client, boolean mayIdle) {
		return new Request(104, (writer) -> {
			writer.putText(client);
			writer.putLong(mayIdle ? 1 : 0);
		});
	}

	/**
	 * Like {@link #introduce(String, boolean)}, and limit how long a request waits for
	 * the write lock. Up to 58e546e4, a node's own limit of two seconds applies too.
	 */
	public static Request introduce(String client, boolean mayIdle, long lockWaitMillis) {
		Request plain = introduce(client, mayIdle);
		return new Request(plain.type, plain.body.andThen((writer) -> writer.putLong(lockWaitMillis)));
	}

	/**
	 * Tell a node that has forms what a CHECK or trigger gets as the time and zone of the
	 * session. It has no response.
	 * @param micros the time of the transaction since 1970, or 0 if the client knows none
	 * @param zone the table of the zone, or {@code null} if the node has it
	 */
	public static Request clock(long micros, byte @Nullable [] zone) {
		return new Request(114, (writer) -> {
			writer.putLong(micros);
			if (zone != null) {
				writer.putBlob(zone);
			}
		});
	}

	/**
	 * Say how the next statements of the session lock. Only accepted by a node that
	 * offers row locks. Answered by {@link Response.Empty}.
	 * @param mode the bits of {@code lock_mode} in the engine
	 * @param waitMillis how long a transaction that has written waits for others
	 * @param outer the session whose transaction has the same thread, or 0
	 */
	public static Request rowLocks(long mode, long waitMillis, long outer) {
		return new Request(112, (writer) -> {
			writer.putLong(mode);
			writer.putLong(waitMillis);
			writer.putLong(outer);
		});
	}

	/**
	 * Present the token of a reservation of the write lock. While there is one, only
	 * sessions with its token get the lock. Only accepted by the bundled engine. Answered
	 * by {@link Response.Empty}, whose word tells whether the session has a reservation.
	 * @param token the token, or 0 for none
	 * @param reserves whether the session keeps its reservation, or makes one because it
	 * has the lock
	 */
	public static Request reserve(long token, boolean reserves) {
		return new Request(105, (writer) -> {
			writer.putLong(token);
			writer.putLong(reserves ? 1 : 0);
		});
	}

	/**
	 * Name the session with a random number, so that its commits get receipts. Only
	 * accepted by an engine that offers them. Answered by one {@link RowBatch}. From then
	 * on, responses carry the {@linkplain FrameReader#appliedIndex() applied index}.
	 */
	public static Request session(long id) {
		return new Request(108, (writer) -> writer.putLong(id));
	}

	/**
	 * End a {@link #session} if the node has it. Answered by {@link Response.Empty}.
	 */
	public static Request fence(long session) {
		return new Request(109, (writer) -> writer.putLong(session));
	}

	/**
	 * End a {@link #session}, and ask whether it has committed after an index of the log.
	 * Only accepted by the leader. Answered by one {@link RowBatch}.
	 */
	public static Request outcome(long session, long term, long cluster, long after) {
		return new Request(110, (writer) -> {
			writer.putLong(session);
			writer.putLong(term);
			writer.putLong(cluster);
			writer.putLong(after);
		});
	}

	/**
	 * Ask any node for a page of a database, and the last entry that it has applied. Only
	 * the bundled engine knows this request. Answered by one {@link RowBatch}.
	 */
	public static Request page(String database, long number) {
		return new Request(111, (writer) -> {
			writer.putText(database);
			writer.putLong(number);
		});
	}

	/**
	 * Ask for the members of the cluster with their roles. Any node answers with
	 * {@link Response.Members}.
	 */
	public static Request members() {
		return new Request(16, (writer) -> writer.putLong(FORMAT_WITH_ROLES));
	}

	/**
	 * Transfer leadership to a node, or, if it is 0, to one that the cluster chooses.
	 * Only accepted by the leader. Answered by {@link Response.Empty}.
	 */
	public static Request transfer(long node) {
		return new Request(17, (writer) -> writer.putLong(node));
	}

	/**
	 * Ask a node for its failure domain and weight. Answered by
	 * {@link Response.Metadata}. The only format is 0; any other crashes the server.
	 */
	public static Request describe() {
		return new Request(18, (writer) -> writer.putLong(0));
	}

	/**
	 * Set the weight of the receiving node. Answered by {@link Response.Empty}.
	 */
	public static Request weight(long weight) {
		return new Request(19, (writer) -> writer.putLong(weight));
	}

}
