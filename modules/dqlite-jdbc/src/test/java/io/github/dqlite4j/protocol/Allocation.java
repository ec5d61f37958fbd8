package io.github.dqlite4j.protocol;

import java.lang.management.ManagementFactory;

import com.sun.management.ThreadMXBean;

/**
 * Measures the memory that a thread has allocated.
 */
final class Allocation {

	private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

	private Allocation() {
	}

	/**
	 * Return the number of bytes that this thread has allocated since it started.
	 */
	static long ofThisThread() {
		return THREADS.getThreadAllocatedBytes(Thread.currentThread().threadId());
	}

}
