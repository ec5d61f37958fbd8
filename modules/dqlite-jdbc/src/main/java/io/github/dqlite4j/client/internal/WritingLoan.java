package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The time from when a borrowed connection asks for the write lock until its pool has it
 * back. Returning it may report a lost commit, which a pool can hide while it evicts.
 */
public final class WritingLoan {

	private static final Set<WritingLoan> open = ConcurrentHashMap.newKeySet();

	private final CountDownLatch ended = new CountDownLatch(1);

	private WritingLoan() {
	}

	/**
	 * Note that a borrower is about to write.
	 */
	public static WritingLoan begin() {
		WritingLoan loan = new WritingLoan();
		open.add(loan);
		return loan;
	}

	/**
	 * Note that its connection was returned or closed.
	 */
	public void end() {
		open.remove(this);
		this.ended.countDown();
	}

	/**
	 * Wait for those that are open in this process now, and not for later ones.
	 * @return whether all have ended in time
	 */
	public static boolean awaitOpenOnes(Duration timeout) throws InterruptedException {
		long end = System.nanoTime() + timeout.toNanos();
		for (WritingLoan loan : List.copyOf(open)) {
			if (!loan.ended.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
				return false;
			}
		}
		return true;
	}

}
