package io.github.dqlite4j.chaos.check;

import java.util.List;

/**
 * A transaction on lists.
 *
 * @param accesses the accesses in their order, which take effect at its commit
 * @param glances its reads of lists that others could change before its commit
 * @param answers all of its reads once more, which count however it ends
 */
public record Transaction(List<Access> accesses, List<Glance> glances, List<Answer> answers) {

	/**
	 * Create a transaction that takes effect as a whole.
	 * @param accesses the accesses in their order
	 */
	public Transaction(List<Access> accesses) {
		this(accesses, List.of(), List.of());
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

	/**
	 * What a statement has shown its client. The elements of others must be committed by
	 * then: they stay, and whoever begins to read later sees them too.
	 *
	 * @param end the end of the statement, as {@link System#nanoTime()}
	 * @param read what it has read
	 */
	public record Answer(long end, Access.Read read) {

	}

}
