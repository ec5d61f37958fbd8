package io.github.dqlite4j.engine;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.jspecify.annotations.Nullable;

import static io.github.dqlite4j.testing.RawClient.text;
import static io.github.dqlite4j.testing.RawClient.words;

/**
 * A member whose messages of Raft to one real node are chosen by a test, so that their
 * order is certain. By itself it only answers pulses, which keeps a leader in office.
 */
final class ScriptedPeer implements AutoCloseable {

	static final int APPEND = 1;

	static final int APPENDED = 2;

	static final int VOTE = 3;

	static final int VOTED = 4;

	static final int SNAPSHOT = 5;

	static final int TAKE_OVER = 6;

	private static final int CONNECT = 11;

	private final long id;

	private final NodeAddress node;

	private final ServerSocket server = new ServerSocket(FreePort.next(), 50, InetAddress.getLoopbackAddress());

	private final List<Socket> accepted = new CopyOnWriteArrayList<>();

	private final BlockingQueue<Message> inbox = new LinkedBlockingQueue<>();

	private final ReentrantLock sending = new ReentrantLock();

	private @Nullable Socket link;

	private volatile SnapshotReceiver snapshots = InputStream::skipNBytes;

	private volatile boolean answersPulses = true;

	private final AtomicInteger pulsesInARow = new AtomicInteger();

	private volatile long commitIndex;

	private volatile long lastPulse;

	ScriptedPeer(long id, String node) throws IOException {
		this.id = id;
		this.node = NodeAddress.parse(node);
		run(() -> {
			while (true) {
				Socket socket = this.server.accept();
				this.accepted.add(socket);
				if (this.server.isClosed()) {
					// a waiting accept() keeps the port open until its thread wakes up
					socket.close();
				}
				run(() -> receive(socket.getInputStream()));
			}
		});
	}

	private static void run(Work work) {
		Thread thread = new Thread(() -> {
			try {
				work.run();
			}
			catch (IOException ex) {
				// the node or this peer has ended
			}
		}, "scripted-peer");
		thread.setDaemon(true);
		thread.start();
	}

	long id() {
		return this.id;
	}

	String address() {
		return this.server.getInetAddress().getHostAddress() + ":" + this.server.getLocalPort();
	}

	/**
	 * Send entries as a leader, and return the answer.
	 */
	Message append(long term, Position previous, long commit, Entry... entries) throws Exception {
		ByteArrayOutputStream header = new ByteArrayOutputStream();
		ByteArrayOutputStream content = new ByteArrayOutputStream();
		header.writeBytes(words(term, previous.index(), previous.term(), commit, entries.length));
		for (Entry entry : entries) {
			header.writeBytes(words(entry.term(), entry.type() | (long) entry.content().length << 32));
			content.writeBytes(entry.content());
		}
		send(APPEND, header.toByteArray(), content.toByteArray());
		return await(APPENDED);
	}

	/**
	 * Send a snapshot as a leader, with the membership of the first entry.
	 */
	void sendSnapshot(long term, Position last, Entry membership, byte[] content) throws IOException {
		beginSnapshot(term, last, membership, content, content.length);
	}

	/**
	 * Send the first bytes of a snapshot that has this size.
	 */
	void beginSnapshot(long term, Position last, Entry membership, byte[] content, long size) throws IOException {
		ByteArrayOutputStream header = new ByteArrayOutputStream();
		header.writeBytes(words(term, last.index(), last.term(), 1, membership.content().length));
		header.writeBytes(membership.content());
		header.writeBytes(words(size));
		send(SNAPSHOT, header.toByteArray(), content);
	}

	/**
	 * Skip the pulses of a node that receives a snapshot, which confirm the empty log.
	 */
	Message awaitAnswerToSnapshot() throws InterruptedException {
		return await((message) -> message.type() == APPENDED && message.confirmed() != 0);
	}

	/**
	 * Return the number of pulses since the last other message.
	 */
	int pulsesInARow() {
		return this.pulsesInARow.get();
	}

	/**
	 * Return the commit index that the node has last announced.
	 */
	long commitIndex() {
		return this.commitIndex;
	}

	/**
	 * Return the index in the last pulse that was answered, which has its stamp.
	 */
	long lastPulse() {
		return this.lastPulse;
	}

	void ignorePulses() {
		this.answersPulses = false;
	}

	void onSnapshot(SnapshotReceiver receiver) {
		this.snapshots = receiver;
	}

	/**
	 * Ask for a vote as a candidate, and return the answer.
	 */
	Message ask(Ballot ballot, long term, Position last) throws Exception {
		send(VOTE, term, this.id, last.index(), last.term(), ballot.ordinal());
		return await(VOTED);
	}

	/**
	 * Wait until the node asks for this peer's real vote, and give it.
	 */
	void vote() throws Exception {
		send(VOTED, await(VOTE).term(), 1, 0);
	}

	void confirm(long term, long lastIndex) throws IOException {
		send(APPENDED, term, 0, lastIndex, 0);
	}

	void reject(Message entries, long lastIndex) throws IOException {
		send(APPENDED, entries.term(), entries.previous(), lastIndex, 0);
	}

	void send(int type, long... header) throws IOException {
		send(type, words(header), new byte[0]);
	}

	private void send(int type, byte[] header, byte[] content) throws IOException {
		ByteArrayOutputStream message = new ByteArrayOutputStream();
		this.sending.lock();
		try {
			if (this.link == null) {
				this.link = new Socket(this.node.host(), this.node.port());
				this.link.setTcpNoDelay(true);
				byte[] address = text(address());
				message.writeBytes(words(1, 1 + address.length / 8 | (long) CONNECT << 32, this.id));
				message.writeBytes(address);
			}
			message.writeBytes(words(type, header.length));
			message.writeBytes(header);
			message.writeBytes(content);
			message.writeTo(this.link.getOutputStream());
		}
		finally {
			this.sending.unlock();
		}
	}

	Message await(int type) throws InterruptedException {
		return await((message) -> message.type() == type);
	}

	/**
	 * Return the next message of a kind, and drop those before it.
	 */
	Message await(Predicate<Message> kind) throws InterruptedException {
		long end = System.nanoTime() + Awaiting.DEADLINE.toNanos();
		while (true) {
			Message message = this.inbox.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
			if (message == null || System.nanoTime() > end) {
				throw new AssertionError("The peer " + this.id + " did not get the message that it expects");
			}
			if (kind.test(message)) {
				return message;
			}
		}
	}

	private void receive(InputStream in) throws IOException {
		read(in, 8 * read(in, 16).getInt(8));
		while (true) {
			ByteBuffer preamble = read(in, 16);
			int type = preamble.get(0);
			ByteBuffer header = read(in, preamble.getInt(8));
			List<Long> terms = new ArrayList<>();
			for (int i = 0; type == APPEND && i < header.getInt(32); i++) {
				terms.add(header.getLong(40 + 16 * i));
				in.skipNBytes(header.getInt(52 + 16 * i));
			}
			if (type == SNAPSHOT) {
				this.snapshots.receive(in, header.getLong(header.capacity() - 8));
			}
			Message message = new Message(type, header.getLong(0), header.getLong(8), header.getLong(16), terms);
			if (message.second() >= 0) {
				this.pulsesInARow.set(0);
				this.commitIndex = (type == APPEND) ? header.getLong(24) : this.commitIndex;
				this.inbox.add(message);
			}
			else if (type == APPEND && this.answersPulses) {
				this.pulsesInARow.incrementAndGet();
				this.lastPulse = message.previous();
				reject(message, 0);
			}
		}
	}

	private static ByteBuffer read(InputStream in, int length) throws IOException {
		byte[] bytes = in.readNBytes(length);
		if (bytes.length < length) {
			throw new EOFException();
		}
		return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
	}

	/**
	 * Close the connections and forget all messages, for a restart of the node.
	 */
	void disconnect() throws IOException {
		for (Socket socket : this.accepted) {
			socket.close();
		}
		hangUp();
		this.inbox.clear();
	}

	/**
	 * End only the connection to the node, so that no answer is lost.
	 */
	void hangUp() throws IOException {
		this.sending.lock();
		try {
			if (this.link != null) {
				this.link.close();
				this.link = null;
			}
		}
		finally {
			this.sending.unlock();
		}
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		disconnect();
	}

	/**
	 * The kinds of elections, in the order of their flags.
	 */
	enum Ballot {

		ORDINARY, AFTER_HANDOVER, TRIAL

	}

	/**
	 * The roles, in the order of their codes in the log.
	 */
	enum Role {

		STANDBY, VOTER

	}

	record Member(long id, String address, Role role) {
	}

	record Position(long index, long term) {

		static final Position START = new Position(0, 0);

	}

	record Entry(long term, int type, byte[] content) {

		static Entry empty(long term) {
			return new Entry(term, 2, new byte[8]);
		}

		static Entry membership(long term, Member... members) {
			ByteArrayOutputStream content = new ByteArrayOutputStream();
			content.write(1);
			content.writeBytes(words(members.length));
			for (Member member : members) {
				content.writeBytes(words(member.id()));
				content.writeBytes((member.address() + "\0").getBytes(StandardCharsets.UTF_8));
				content.write(member.role().ordinal());
			}
			content.writeBytes(new byte[-content.size() & 7]);
			return new Entry(term, 3, content.toByteArray());
		}

	}

	/**
	 * A message from the node: its first three words, and the terms of its entries.
	 */
	record Message(int type, long term, long second, long third, List<Long> entries) {

		long previous() {
			return this.second;
		}

		boolean hasEntries() {
			return !this.entries.isEmpty();
		}

		/**
		 * Return the last index of its entries or its snapshot.
		 */
		long lastIndex() {
			return this.second + this.entries.size();
		}

		boolean grantsVote() {
			return this.second != 0;
		}

		/**
		 * Return the index that an answer to entries confirms, or -1 for a rejection.
		 */
		long confirmed() {
			return (this.second == 0) ? this.third : -1;
		}

	}

	/**
	 * Reads the content of a snapshot. The peer gets no other message meanwhile.
	 */
	interface SnapshotReceiver {

		void receive(InputStream in, long size) throws IOException;

	}

	private interface Work {

		void run() throws IOException;

	}

}
