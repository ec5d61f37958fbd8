package io.github.dqlite4j.chaos.check;

import java.util.List;

/**
 * A transaction on lists.
 *
 * @param accesses the accesses in their order, which take effect at its commit
 * @param glances its reads of lists that others could change before its commit
 */
public record Transaction(List<Access> accesses, List<Glance> glances) {

	/**
	 * Create a transaction that takes effect as a whole.
	 * @param accesses the accesses in their order
	 */
	public Transaction(List<Access> accesses) {
		this(accesses, List.of());
	}

	/**
	 * Return whether it has appended anything.
	 */
	public boolean isUpdate() {
		return this.accesses.stream().anyMatch(Access.Append.class::isInstance);
	}

	@Override
	public String toString() {
		return this.accesses + (this.glances.isEmpty() ? "" : " after " + this.glances);
	}

	/**
	 * A read with {@code READ_COMMITTED} of a row that is not locked. It has its own
	 * place in the serial order: after its start and earlier glances, and before the
	 * commit.
	 *
	 * @param start the start of its statement, as {@link System#nanoTime()}
	 * @param read what it has read
	 */
	public record Glance(long start, Access.Read read) {

	}

}
