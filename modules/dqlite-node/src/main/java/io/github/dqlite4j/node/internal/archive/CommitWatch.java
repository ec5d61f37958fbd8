package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * Asks the own engine how far the log is committed, and remembers since when.
 * Thread-safe.
 */
final class CommitWatch implements AutoCloseable {

	private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

	private static final int MOST_SIGHTINGS = 10_000;

	private final NodeEndpoint own;

	private final ReentrantLock lock = new ReentrantLock();

	/** When the entries up to each key were first known to be committed. */
	private final NavigableMap<Long, Sighting> sightings = new ConcurrentSkipListMap<>();

	private @Nullable NodeSession session;

	private volatile long committed;

	private volatile long advancedAt = System.nanoTime();

	private volatile boolean leads;

	private volatile long logFormat = LogFormat.FIRST.current();

	CommitWatch(NodeEndpoint own) {
		this.own = own;
	}

	void poll() throws IOException {
		this.lock.lock();
		try {
			if (this.session == null) {
				this.session = new NodeSession(this.own, ANSWER_TIMEOUT);
			}
			NodeReport report = NodeReport.read(this.session.ask(Request.status(), RowBatch.class));
			this.logFormat = report.format().current();
			this.leads = report.raft() == NodeReport.Raft.LEADER;
			advance(report.committed());
		}
		catch (IOException ex) {
			close();
			throw new IOException("The node's engine does not answer: " + ex.getMessage(), ex);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Return whether the log may have parts. All members then know format 3 of the
	 * archive.
	 */
	boolean hasNewFormat() {
		return this.logFormat > LogFormat.FIRST.current();
	}

	/**
	 * Return the newest format of the archive that the log may need.
	 */
	int archiveFormat() {
		if (this.logFormat >= LogFormat.WITH_CHANGES) {
			return HistoryName.CHANGES_FORMAT;
		}
		return hasNewFormat() ? HistoryName.PARTS_FORMAT : HistoryName.FIRST_FORMAT;
	}

	void advance(long index) {
		if (index > this.committed) {
			Map.Entry<Long, Sighting> merged = (this.sightings.size() >= MOST_SIGHTINGS)
					? this.sightings.pollLastEntry() : null;
			this.sightings.put(index,
					new Sighting(Micros.now(), (merged != null) ? merged.getValue().nanos() : System.nanoTime()));
			this.committed = index;
			this.advancedAt = System.nanoTime();
		}
	}

	long committed() {
		return this.committed;
	}

	boolean isQuietFor(Duration time) {
		return System.nanoTime() - this.advancedAt > time.toNanos();
	}

	boolean leads() {
		return this.leads;
	}

	/**
	 * Note that the engine has a fault. Another node may now lead and be ahead, and the
	 * next start may not find what this one has last written.
	 */
	void endLeadership() {
		this.leads = false;
	}

	/**
	 * Return a time at which an entry had been committed.
	 */
	long noticed(long index) {
		Map.Entry<Long, Sighting> sighting = this.sightings.ceilingEntry(index);
		return (sighting != null) ? sighting.getValue().time() : Micros.now();
	}

	/**
	 * Return for how long the entry after a given one has been committed.
	 */
	Duration ageAfter(long index) {
		Map.Entry<Long, Sighting> oldest = this.sightings.higherEntry(index);
		return (oldest != null) ? Duration.ofNanos(System.nanoTime() - oldest.getValue().nanos()) : Duration.ZERO;
	}

	void forget(long upTo) {
		this.sightings.headMap(upTo, true).clear();
	}

	@Override
	public void close() {
		this.lock.lock();
		try {
			if (this.session != null) {
				this.session.close();
			}
		}
		finally {
			this.session = null;
			this.lock.unlock();
		}
	}

	private record Sighting(long time, long nanos) {
	}

}
