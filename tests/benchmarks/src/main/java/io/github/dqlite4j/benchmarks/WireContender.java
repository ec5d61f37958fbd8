package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;

/**
 * Runs workloads with the minimum that a blocking socket in Java requires. It knows the
 * expected responses in advance, and any other response ends the comparison.
 */
final class WireContender implements Contender {

	private static final int WINDOW = 128;

	private static final long DONE = 0xffffffffffffffffL;

	private final Peer peer;

	private final int rows;

	private final WireConnection connection;

	private final byte[] select;

	/**
	 * The position of the key in the frame of a select, after header, statement and type.
	 */
	private final int keyOffset = WireConnection.HEADER + 8 + 8;

	private final byte[] insert;

	/**
	 * The position of the stock in the response to a select, after header, column names
	 * and types.
	 */
	private final int stockOffset = WireConnection.HEADER + 8 + 8 + 8 + 8;

	private final byte[] range;

	/**
	 * The connection for scans, which delays acknowledgements.
	 */
	private final WireConnection scanner;

	private final byte[] scan;

	private final byte[] readOnlyTransaction;

	private final int readOnlyKeyOffset;

	private final List<WireConnection> writers = new ArrayList<>();

	private final List<byte[]> writerInserts = new ArrayList<>();

	private final List<byte[]> readerSelects = new ArrayList<>();

	WireContender(Peer peer, String address, int rows) throws IOException {
		this.peer = peer;
		this.rows = rows;
		this.connection = new WireConnection(address);
		this.select = selectFrame(this.connection);
		this.insert = insertFrame(this.connection);
		this.range = WireConnection.frame(Request.query(this.connection.prepare(Database.RANGE), Parameters.of(0L)));
		this.scanner = new WireConnection(address);
		this.scanner.delayAcknowledgements();
		this.scan = WireConnection.frame(Request.query(this.scanner.prepare(Database.SCAN), Parameters.NONE));
		byte[] begin = WireConnection.frame(Request.execute("BEGIN", Parameters.NONE));
		byte[] commit = WireConnection.frame(Request.execute("COMMIT", Parameters.NONE));
		this.readOnlyTransaction = concatenate(begin, this.select, commit);
		this.readOnlyKeyOffset = begin.length + this.keyOffset;
		for (int i = 0; i < Workload.THREADS; i++) {
			WireConnection writer = new WireConnection(address);
			this.writers.add(writer);
			this.writerInserts.add(insertFrame(writer));
			this.readerSelects.add(selectFrame(writer));
		}
	}

	private static byte[] selectFrame(WireConnection connection) throws IOException {
		return WireConnection.frame(Request.query(connection.prepare(Database.SELECT), Parameters.of(0L)));
	}

	private static byte[] insertFrame(WireConnection connection) throws IOException {
		return WireConnection.frame(Request.execute(connection.prepare(Database.INSERT),
				Parameters.of(0L, 0L, Database.SALE_NAME, Database.SALE_PRICE)));
	}

	private static byte[] concatenate(byte[]... parts) {
		int length = 0;
		for (byte[] part : parts) {
			length += part.length;
		}
		byte[] whole = new byte[length];
		int at = 0;
		for (byte[] part : parts) {
			System.arraycopy(part, 0, whole, at, part.length);
			at += part.length;
		}
		return whole;
	}

	@Override
	public Peer peer() {
		return this.peer;
	}

	@Override
	public Measurement run(Workload workload, int operations) throws IOException, InterruptedException {
		return switch (workload) {
			case POINT_SELECT -> pointSelects(operations);
			case READ_ONLY_TRANSACTION -> readOnlyTransactions(operations);
			case RANGE_SELECT -> rangeSelects(operations);
			case AUTOCOMMIT_INSERT -> autocommitInserts(operations);
			case ROW_INSERT -> rowInserts(operations);
			case BATCH_INSERT -> batchInsert(operations);
			case SCAN -> scan();
			case CONCURRENT_WRITERS -> concurrentWriters(operations);
			case CONCURRENT_READERS -> concurrentReaders(operations);
		};
	}

	private Measurement pointSelects(int operations) throws IOException {
		long checksum = 0;
		long start = System.nanoTime();
		for (int i = 0; i < operations; i++) {
			WireConnection.LONG.set(this.select, this.keyOffset, Database.key(i, this.rows));
			this.connection.send(this.select);
			this.connection.receive(WireConnection.ROWS);
			checksum += (long) WireConnection.LONG.get(this.connection.buffer(), this.stockOffset);
		}
		return new Measurement(operations, System.nanoTime() - start, checksum, 0);
	}

	/**
	 * Send each transaction in a single round trip.
	 */
	private Measurement readOnlyTransactions(int operations) throws IOException {
		long checksum = 0;
		long start = System.nanoTime();
		for (int i = 0; i < operations; i++) {
			WireConnection.LONG.set(this.readOnlyTransaction, this.readOnlyKeyOffset, Database.key(i, this.rows));
			this.connection.send(this.readOnlyTransaction);
			this.connection.acknowledgeAtOnce();
			int begun = this.connection.receiveNext(0, WireConnection.RESULT);
			int selected = this.connection.receiveNext(begun, WireConnection.ROWS);
			int ended = this.connection.receiveNext(selected, WireConnection.RESULT);
			checksum += (long) WireConnection.LONG.get(this.connection.buffer(), begun + this.stockOffset);
			this.connection.rewind(ended);
		}
		return new Measurement(operations, System.nanoTime() - start, checksum, 0);
	}

	private Measurement autocommitInserts(int operations) throws IOException {
		long start = System.nanoTime();
		insertRows(operations);
		return new Measurement(operations, System.nanoTime() - start, 0, 0);
	}

	private Measurement rowInserts(int operations) throws IOException {
		long start = System.nanoTime();
		this.connection.execute("BEGIN IMMEDIATE");
		insertRows(operations);
		this.connection.execute("COMMIT");
		return new Measurement(operations, System.nanoTime() - start, 0, 0);
	}

	private void insertRows(int operations) throws IOException {
		for (int i = 1; i <= operations; i++) {
			bindSale(this.insert, 0, i);
			this.connection.send(this.insert);
			this.connection.receive(WireConnection.RESULT);
		}
	}

	private void bindSale(byte[] frames, int offset, int operation) {
		// after header, statement and types
		int values = offset + WireConnection.HEADER + 8 + 8;
		WireConnection.LONG.set(frames, values, (long) operation);
		WireConnection.LONG.set(frames, values + 8, Database.key(operation, this.rows));
	}

	/**
	 * Keep several executions in progress, and send a new one after each response.
	 */
	private Measurement batchInsert(int operations) throws IOException {
		byte[] window = new byte[WINDOW * this.insert.length];
		for (int i = 0; i < WINDOW; i++) {
			System.arraycopy(this.insert, 0, window, i * this.insert.length, this.insert.length);
		}
		long start = System.nanoTime();
		this.connection.execute("BEGIN IMMEDIATE");
		int sent = 0;
		int answered = 0;
		while (answered < operations) {
			int count = Math.min(WINDOW - (sent - answered), operations - sent);
			for (int i = 0; i < count; i++) {
				bindSale(window, i * this.insert.length, ++sent);
			}
			this.connection.send(window, count * this.insert.length);
			if (sent == operations) {
				this.connection.acknowledgeAtOnce();
			}
			int end = 0;
			do {
				end = this.connection.receiveNext(end, WireConnection.RESULT);
				answered++;
			}
			while (this.connection.available() - end >= WireConnection.RESULT_LENGTH);
			this.connection.rewind(end);
		}
		this.connection.execute("COMMIT");
		return new Measurement(operations, System.nanoTime() - start, 0, 0);
	}

	/**
	 * Select ranges of rows. The rows are ignored, so there is no checksum.
	 */
	private Measurement rangeSelects(int operations) throws IOException {
		long start = System.nanoTime();
		for (int i = 0; i < operations; i++) {
			WireConnection.LONG.set(this.range, this.keyOffset, Database.key(i, this.rows));
			this.connection.send(this.range);
			receiveRows(this.connection, true);
		}
		return new Measurement(operations, System.nanoTime() - start, 0, 0);
	}

	private Measurement scan() throws IOException {
		long start = System.nanoTime();
		this.scanner.send(this.scan);
		receiveRows(this.scanner, false);
		return new Measurement(this.rows, System.nanoTime() - start, 0, 0);
	}

	private static void receiveRows(WireConnection connection, boolean acknowledges) throws IOException {
		boolean done = false;
		int end = 0;
		while (!done) {
			if (acknowledges && end > 0 && end == connection.available()) {
				connection.acknowledgeAtOnce();
			}
			end = connection.receiveNext(end, WireConnection.ROWS);
			done = (long) WireConnection.LONG.get(connection.buffer(), end - 8) == DONE;
			if (end > connection.buffer().length / 2) {
				connection.rewind(end);
				end = 0;
			}
		}
		connection.rewind(end);
	}

	private Measurement concurrentReaders(int operations) throws InterruptedException {
		return Writers.run(operations, (reader, operation) -> {
			byte[] frame = this.readerSelects.get(reader);
			WireConnection.LONG.set(frame, this.keyOffset, Database.key(operation, this.rows));
			this.writers.get(reader).send(frame);
			this.writers.get(reader).receive(WireConnection.ROWS);
			return 0;
		});
	}

	/**
	 * Serialize the writers with a lock. Otherwise, a writer would have to retry when the
	 * engine is busy.
	 */
	private Measurement concurrentWriters(int operations) throws InterruptedException {
		ReentrantLock turn = new ReentrantLock();
		return Writers.run(operations, (writer, operation) -> {
			byte[] frame = this.writerInserts.get(writer);
			bindSale(frame, 0, operation);
			turn.lock();
			try {
				this.writers.get(writer).send(frame);
				this.writers.get(writer).receive(WireConnection.RESULT);
			}
			finally {
				turn.unlock();
			}
			return 0;
		});
	}

	@Override
	public void close() throws IOException {
		for (WireConnection writer : this.writers) {
			writer.close();
		}
		this.scanner.close();
		this.connection.close();
	}

}
