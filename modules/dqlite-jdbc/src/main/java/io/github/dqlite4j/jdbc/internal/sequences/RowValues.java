package io.github.dqlite4j.jdbc.internal.sequences;

import java.util.function.LongConsumer;

import io.github.dqlite4j.jdbc.internal.translation.GeneratedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.SequenceUses;
import org.jspecify.annotations.Nullable;

/**
 * The values that a statement has taken for its rows from one sequence. Others may have
 * taken values before it turns out to need more, so those are a second block. The first
 * one is kept, and leaves no gap.
 *
 * @param first the values for the rows that were counted first
 * @param second those for further rows
 */
record RowValues(Block first, Block second) {

	RowValues(Block only) {
		this(only, Block.EMPTY);
	}

	long count() {
		return this.first.count + this.second.count;
	}

	/**
	 * Return the size of a new second block. After the first repetition it has room to
	 * spare, so that a statement catches up with rows that keep coming.
	 * @param rows how many the statement has now
	 */
	long missing(long rows) {
		long lacking = Math.max(rows - this.first.count, this.second.count + 1);
		return (this.second.count == 0) ? lacking : 2 * lacking;
	}

	RowValues with(Block more) {
		return (this.first.count == 0 || more.increment != this.first.increment) ? new RowValues(more)
				: new RowValues(this.first, more);
	}

	/**
	 * Return the value of a row, which is numbered from 1.
	 */
	long at(long row) {
		return (row <= this.first.count) ? this.first.at(row) : this.second.at(row - this.first.count);
	}

	/**
	 * Set the {@linkplain SequenceUses#RESULTS results} of a step.
	 */
	void put(@Nullable Object[] arguments, GeneratedValues.Step step) {
		int index = step.argument();
		arguments[index] = this.first.start;
		arguments[index + 1] = this.first.increment;
		arguments[index + 2] = count();
		arguments[index + 3] = this.first.count;
		arguments[index + 4] = (this.second.count > 0) ? this.second.start - this.first.at(this.first.count + 1) : 0L;
	}

	/**
	 * Values that follow each other.
	 *
	 * @param current makes one of them the value that {@code currval} repeats
	 */
	record Block(long start, long increment, long count, LongConsumer current) {

		static final Block EMPTY = standIn(0);

		static Block standIn(long count) {
			return new Block(Long.signum(count), Long.signum(count), count, (value) -> {
			});
		}

		long at(long row) {
			return this.start + (row - 1) * this.increment;
		}

	}

}
