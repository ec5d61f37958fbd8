package io.github.dqlite4j.development;

import java.io.IOException;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Frame;
import io.github.dqlite4j.protocol.FrameReader;
import io.github.dqlite4j.protocol.ProtocolException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.core.Codes;

/**
 * Handles the requests of one client in order, on its own thread.
 */
final class ClientConnection {

	/** The id that the engine gives to the first node of a cluster. */
	static final long NODE_ID = 1;

	private static final Logger logger = LoggerFactory.getLogger(ClientConnection.class);

	private static final byte[] HANDSHAKE = { 1, 0, 0, 0, 0, 0, 0, 0 };

	private static final int LARGEST_REQUEST = 1024 * 1024 * 1024;

	/** A batch of rows is sent when it exceeds this size in bytes. */
	private static final int BATCH_SIZE = 64 * 1024;

	private static final long LAST_BATCH = 0xffffffffffffffffL;

	private static final long MORE_BATCHES = 0xeeeeeeeeeeeeeeeeL;

	private static final int ROWS = 7;

	private static final int VOTER = 0;

	private static final int HEARTBEAT_MILLIS = 15_000;

	private static final int NO_SUCH_DATABASE = 1002;

	private static final int MALFORMED = 1005;

	/** A bit of the answer to an introduction. */
	private static final int FUNCTIONS_AND_MARKS = 2;

	private static final int RESERVATIONS = 4;

	private static final int SECOND_FUNCTIONS = 16;

	/** Two bits: this node has the forms, and so has every member. */
	private static final int FORMS = 128 | 256;

	/** The word of a request for the leader that asks for the cluster too. */
	private static final int LEADER_AND_CLUSTER = 107;

	private static final int PATIENCE_SECONDS = 10;

	private final Socket socket;

	private final Admission admission;

	private final DataDirectory directory;

	private final String nodeAddress;

	private final ResponseBuffer response;

	private final ClientInput input;

	private final Client client;

	/** The connections of the node, which this one leaves when it ends. */
	private final Collection<ClientConnection> all;

	private final Thread thread;

	private final boolean hasForms;

	private volatile boolean sendingRows;

	private volatile @Nullable Session session;

	ClientConnection(long id, Socket socket, Admission admission, DataDirectory directory, String nodeAddress,
			Collection<ClientConnection> all, boolean hasForms) {
		this.hasForms = hasForms;
		this.socket = socket;
		this.admission = admission;
		this.directory = directory;
		this.nodeAddress = nodeAddress;
		this.response = new ResponseBuffer(socket);
		this.all = all;
		this.input = new ClientInput(socket, this::closeEndedSession);
		this.client = new Client(id, socket.getInetAddress().getHostAddress() + ":" + socket.getPort(),
				this.input::hasEnded);
		this.thread = new Thread(() -> {
			try {
				serve();
			}
			finally {
				all.remove(this);
			}
		}, "dqlite-development-client-" + socket.getPort());
		// not a virtual thread: statements are native
		// calls, which would block its carrier thread
		this.thread.setDaemon(true);
	}

	void start() {
		this.thread.start();
	}

	private void serve() {
		try (this.socket) {
			this.socket.setTcpNoDelay(true);
			if (this.admission.admits(this.socket)
					&& Arrays.equals(this.input.readNBytes(HANDSHAKE.length), HANDSHAKE)) {
				FrameReader requests = new FrameReader(LARGEST_REQUEST);
				while (true) {
					answer(requests.read(this.input));
					closeEndedSession();
				}
			}
		}
		catch (IOException ex) {
			// usually because the client has disconnected
			logger.debug("The connection from {} has ended", this.socket.getRemoteSocketAddress(), ex);
		}
		finally {
			closeSession();
		}
	}

	private void answer(Frame request) throws IOException {
		try {
			answer(request.type(), new RequestBody(request));
		}
		catch (RequestFailure ex) {
			fail(ex);
		}
		catch (SQLException ex) {
			RequestFailure failure = RequestFailure.of(ex);
			RequestFailure end = this.client.end();
			fail((end != null && failure.code() == Codes.SQLITE_INTERRUPT) ? end : failure);
		}
		catch (ProtocolException ex) {
			fail(new RequestFailure(MALFORMED, ex.getMessage()));
		}
	}

	private void answer(int type, RequestBody request) throws IOException, SQLException, RequestFailure {
		switch (type) {
			case 0 -> sendLeader(request.hasMore() && request.getLong() == LEADER_AND_CLUSTER);
			case 1 -> this.response.putLong(HEARTBEAT_MILLIS).send(2);
			case 3 -> open(request.getText());
			case 4 -> prepare(session(request.getLong()), request.getText());
			case 5 -> {
				Session opened = session(request.getInt());
				opened.mark().expect(request.mark());
				opened.run(opened.prepared(request.getInt()), request.getParameters());
				sendResult(opened);
			}
			case 6 -> {
				Session opened = session(request.getInt());
				opened.mark().expect(request.mark());
				query(opened, opened.prepared(request.getInt()), request.getParameters());
			}
			case 7 -> {
				session(request.getInt()).forget(request.getInt());
				sendEmpty();
			}
			case 8, 9 -> runText(session(request.getLong()), request, type == 9);
			case 10, 19 -> sendEmpty();
			case 12, 13, 14, 17 ->
				throw new RequestFailure(Codes.SQLITE_ERROR, "a development node is the only member of its cluster");
			case 15 -> dump(request.getText());
			case 16 -> this.response.putLong(1).putLong(NODE_ID).putText(this.nodeAddress).putLong(VOTER).send(3);
			case 18 -> this.response.putLong(0).putLong(0).send(10);
			case 100 -> {
				Database source = database(request.getText());
				database(request.getText()).restore(source, this.client);
				sendEmpty();
			}
			case 101 -> sendConnections();
			case 102 -> endConnection(request.getLong());
			case 104 -> {
				String name = request.getText();
				// there is no limit on idle time to be exempt from
				request.getLong();
				this.client.introduce(name, request.hasMore() ? request.getLong() : -1);
				this.response
					.putLong(FUNCTIONS_AND_MARKS | RESERVATIONS | SECOND_FUNCTIONS | (this.hasForms ? FORMS : 0))
					.send(8);
			}
			case 114 -> takeClock(request);
			case 106 -> sendDatabases();
			case 105 ->
				this.response.putLong(session(0).reserve(request.getLong(), request.getLong() != 0) ? 1 : 0).send(8);
			default -> throw new RequestFailure(MALFORMED, "unrecognized request type");
		}
	}

	/**
	 * This request has no response, not even a failure.
	 */
	private void takeClock(RequestBody request) {
		Session opened = this.session;
		if (opened != null) {
			opened.functions().told(request);
		}
	}

	private void sendLeader(boolean withCluster) throws IOException {
		this.response.putLong(NODE_ID).putText(this.nodeAddress);
		if (withCluster) {
			// it is never recovered from another cluster
			this.response.putLong(this.directory.cluster()).putLong(0);
		}
		this.response.send(1);
	}

	private void runText(Session opened, RequestBody request, boolean query)
			throws IOException, SQLException, RequestFailure {
		opened.mark().expect(request.mark());
		try {
			if (query) {
				try (SqliteStatement statement = opened.compile(request.getText())) {
					query(opened, statement, request.getParameters());
				}
			}
			else {
				opened.run(request.getText(), request.getParameters());
				sendResult(opened);
			}
		}
		catch (SQLException ex) {
			// a text for another schema may not even compile
			opened.mark().check();
			throw ex;
		}
	}

	private Session session(long database) throws RequestFailure {
		this.client.requireNotEnded();
		Session opened = this.session;
		if (opened == null || database != 0) {
			throw new RequestFailure(Codes.SQLITE_NOTFOUND, "no database opened");
		}
		return opened;
	}

	private void open(String name) throws IOException, SQLException, RequestFailure {
		this.client.requireNotEnded();
		if (this.session != null) {
			throw new RequestFailure(Codes.SQLITE_BUSY, "a database for this connection is already open");
		}
		this.session = new Session(database(name), this.client);
		this.client.uses(name);
		this.response.putLong(0).send(4);
	}

	private Database database(String name) throws RequestFailure {
		try {
			return this.directory.database(new DatabaseName(name));
		}
		catch (IllegalArgumentException ex) {
			throw new RequestFailure(Codes.SQLITE_ERROR, String.valueOf(ex.getMessage()));
		}
	}

	private void prepare(Session opened, String sql) throws IOException, SQLException, RequestFailure {
		int id = opened.prepare(sql);
		this.response.putInt(0).putInt(id).putLong(opened.prepared(id).parameterCount()).send(5);
	}

	private void dump(String name) throws IOException, SQLException, RequestFailure {
		Database database = database(name);
		if (!database.exists()) {
			throw new RequestFailure(NO_SUCH_DATABASE, "database does not exists");
		}
		try (FileChannel file = database.dump()) {
			int start = this.response.putLong(2).putText(name).putLong(file.size()).size();
			this.response.putText(name + "-wal").putLong(0).send(9, start, file);
		}
	}

	private void sendDatabases() throws IOException {
		List<String> names = this.directory.names();
		this.response.putLong(1).putText("name");
		names.forEach((name) -> this.response.putRow(new Object[] { name }, new String[] { "" }));
		this.response.putLong(LAST_BATCH).send(ROWS);
	}

	private void sendConnections() throws IOException {
		String[] declared = new String[Client.COLUMNS.size()];
		Arrays.fill(declared, "");
		this.response.putLong(declared.length);
		Client.COLUMNS.forEach(this.response::putText);
		for (Client each : this.all.stream()
			.map((connection) -> connection.client)
			.sorted(Comparator.comparingLong(Client::id))
			.toList()) {
			Object[] row = each.row();
			if (row != null) {
				this.response.putRow(row, declared);
			}
		}
		this.response.putLong(LAST_BATCH).send(ROWS);
	}

	private void endConnection(long id) throws IOException, RequestFailure {
		ClientConnection target = this.all.stream()
			.filter((connection) -> connection.client.id() == id && connection.session != null)
			.findAny()
			.orElseThrow(() -> new RequestFailure(Codes.SQLITE_NOTFOUND, "there is no connection " + id));
		target.client.endByOperator();
		if (target.sendingRows) {
			// its client may never read on
			target.socket.close();
		}
		sendEmpty();
	}

	private void sendResult(Session opened) throws IOException, SQLException {
		this.response.putLong(opened.lastInsertId()).putLong(opened.changes()).send(6);
	}

	private void sendEmpty() throws IOException {
		this.response.putLong(0).send(8);
	}

	private void query(Session opened, SqliteStatement statement, @Nullable Object[] values)
			throws IOException, SQLException, RequestFailure {
		try {
			sendRows(opened, statement, opened.begin(statement, values));
		}
		finally {
			opened.end(statement);
		}
	}

	private void sendRows(Session opened, SqliteStatement statement, boolean first)
			throws IOException, SQLException, RequestFailure {
		List<String> names = statement.columnNames();
		String[] declared = statement.declaredTypes();
		boolean more = first;
		do {
			this.response.putLong(names.size());
			names.forEach(this.response::putText);
			// like the engine, send a batch without rows if the names alone fill it
			while (more && this.response.size() < BATCH_SIZE) {
				this.response.putRow(opened.row(statement), declared);
				more = statement.next();
			}
			if (more) {
				sendBatch(opened, statement);
			}
		}
		while (more);
		this.response.putLong(LAST_BATCH).send(ROWS);
	}

	private void sendBatch(Session opened, SqliteStatement statement) throws IOException {
		this.client.is("sending");
		this.sendingRows = true;
		try {
			this.response.putLong(MORE_BATCHES).send(ROWS);
		}
		catch (IOException ex) {
			opened.abandon(statement);
			throw ex;
		}
		finally {
			this.sendingRows = false;
		}
		this.client.is("running");
		if (this.client.mustStop()) {
			opened.interrupt();
		}
	}

	private void fail(RequestFailure failure) throws IOException {
		this.response.discard().putLong(failure.code()).putText(String.valueOf(failure.getMessage())).send(0);
	}

	private void closeEndedSession() {
		if (this.client.end() != null) {
			closeSession();
		}
	}

	private void closeSession() {
		Session opened = this.session;
		this.session = null;
		this.client.uses(null);
		try {
			if (opened != null) {
				opened.close();
			}
		}
		catch (SQLException ex) {
			logger.warn("The database of the client {} cannot be closed", this.socket.getRemoteSocketAddress(), ex);
		}
	}

	/**
	 * Close the connection and interrupt the running statement.
	 */
	void close() {
		try {
			this.socket.close();
		}
		catch (IOException ex) {
			logger.debug("The connection from {} cannot be closed", this.socket.getRemoteSocketAddress(), ex);
		}
		this.thread.interrupt();
		Session opened = this.session;
		if (opened != null) {
			opened.interrupt();
		}
	}

	/**
	 * Wait until the database files are closed.
	 */
	void awaitEnd() {
		try {
			this.thread.join(TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
