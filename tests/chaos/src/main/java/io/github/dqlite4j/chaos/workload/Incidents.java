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
