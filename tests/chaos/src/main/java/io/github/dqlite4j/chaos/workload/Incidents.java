package io.github.dqlite4j.chaos.workload;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.client.internal.FailoverCounts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records violations and exceptions. Thread-safe.
 */
public final class Incidents {

	private static final Logger logger = LoggerFactory.getLogger(Incidents.class);

	private static final int LOGGED = 20;

	private final ConcurrentLinkedQueue<Violation> violations = new ConcurrentLinkedQueue<>();

	private final Map<String, LongAdder> exceptions = new ConcurrentHashMap<>();

	private final Map<String, Long> failovers = new ConcurrentHashMap<>();

	private final AtomicLong longestNanos = new AtomicLong();

	/**
	 * Record a violation.
	 * @param anomaly the kind of violation
	 * @param description the details
	 */
	public void violation(Anomaly anomaly, String description) {
		violation(new Violation(anomaly, description));
	}

	/**
	 * Record a violation.
	 * @param violation the violation
	 */
	public void violation(Violation violation) {
		this.violations.add(violation);
		// after a data loss, every further operation reports it again
		if (this.violations.size() <= LOGGED) {
			logger.error("{}", violation);
		}
	}

	/**
	 * Record a violation with a stack trace.
	 * @param anomaly the kind of violation
	 * @param description the details
	 * @param cause the exception
	 */
	public void violation(Anomaly anomaly, String description, Throwable cause) {
		StringWriter trace = new StringWriter();
		cause.printStackTrace(new PrintWriter(trace));
		violation(anomaly, description + ": " + trace);
	}

	/**
	 * Count an allowed exception.
	 * @param what the kind of exception
	 */
	void exception(String what) {
		this.exceptions.computeIfAbsent(what, (key) -> new LongAdder()).increment();
	}

	/**
	 * Count outages, or what became of the operations that they hit.
	 * @param what the row of the report
	 * @param times the number to add
	 */
	public void failover(String what, long times) {
		this.failovers.merge(what, times, Long::sum);
	}

	/**
	 * Add what the driver of an application has counted.
	 */
	public void failovers(FailoverCounts counts) {
		for (FailoverCounts.CommitOutcome outcome : FailoverCounts.CommitOutcome.values()) {
			failover("resolved commits: " + outcome, counts.commits(outcome));
		}
		failover("replays", counts.replays());
		for (FailoverCounts.Refusal refusal : FailoverCounts.Refusal.values()) {
			if (counts.refusals(refusal) > 0) {
				failover("replays refused: " + refusal, counts.refusals(refusal));
			}
		}
	}

	/**
	 * Return the sums of {@link #failover}.
	 */
	public Map<String, Long> failovers() {
		return Map.copyOf(this.failovers);
	}

	/**
	 * Record the duration of an operation.
	 * @param nanos the duration with all retries
	 */
	void duration(long nanos) {
		this.longestNanos.accumulateAndGet(nanos, Math::max);
	}

	/**
	 * Return the violations.
	 */
	public List<Violation> violations() {
		return List.copyOf(this.violations);
	}

	/**
	 * Return the number of exceptions by kind.
	 */
	public Map<String, Long> exceptions() {
		Map<String, Long> counts = new TreeMap<>();
		this.exceptions.forEach((what, count) -> counts.put(what, count.sum()));
		return counts;
	}

	/**
	 * Return the duration of the longest operation in nanoseconds.
	 */
	public long longestNanos() {
		return this.longestNanos.get();
	}

}
