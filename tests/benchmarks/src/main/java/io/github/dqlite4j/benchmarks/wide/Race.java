package io.github.dqlite4j.benchmarks.wide;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/**
 * Measures one kind of work. The sides take short turns in the order A B, B A, so that a
 * change in the machine's speed meets both. Each runs the operations 0, 1, 2 and so on.
 * <p>
 * A side that reads gets as far as its time allows. If the work writes, the second side
 * of a turn repeats just the operations of the first, so that their rows stay the same.
 */
final class Race {

	private static final int TURNS = 30;

	/**
	 * These turns only warm up.
	 */
	private static final int FIRST_TURNS = 10;

	/**
	 * An operation that takes this long gains nothing from a warm-up.
	 */
	private static final Duration LONG_OPERATION = Duration.ofMillis(500);

	private static final int CHECK = -1;

	private final Kind kind;

	private final IntFunction<Draw> draws;

	private final List<Lane> lanes;

	private final Answers answers = new Answers();

	Race(Kind kind, List<Client> clients, IntFunction<Draw> draws) {
		this.kind = kind;
		this.draws = draws;
		this.lanes = clients.stream().map(Lane::new).toList();
	}

	/**
	 * Run the turns, which last for about the given time unless the operations are slow.
	 */
	Outcome run(Duration time) throws SQLException {
		long slice = time.toNanos() / TURNS / this.lanes.size();
		try {
			for (int turn = 0; turn < TURNS || !this.lanes.stream().allMatch(Lane::hasAllVariants); turn++) {
				List<Lane> order = (turn % 2 == 0) ? this.lanes : this.lanes.reversed();
				boolean counts = turn >= FIRST_TURNS;
				for (Lane lane : order) {
					if (this.kind.check() != null && lane != order.getFirst()) {
						lane.runUpTo(order.getFirst().next, counts);
					}
					else {
						lane.runFor(slice, turn, counts);
					}
				}
			}
			for (Lane lane : this.lanes) {
				lane.check();
			}
		}
		catch (Failure ex) {
			for (Lane lane : this.lanes) {
				lane.client.disconnect();
			}
			return new Outcome(List.of(), ex.getMessage());
		}
		String difference = this.answers.difference();
		return new Outcome(this.lanes.stream().map(Lane::millis).toList(),
				(difference != null) ? "DIFFERENT ANSWERS: " + difference : null);
	}

	/**
	 * The result of a race.
	 *
	 * @param millis the time of an operation on each side; empty if one has failed
	 * @param problem the failure, or the difference of the answers
	 */
	record Outcome(List<Double> millis, @Nullable String problem) {

	}

	/**
	 * The operations of one side.
	 */
	private final class Lane {

		private final Client client;

		private final List<List<Long>> nanosByVariant = IntStream.range(0, Draw.VARIANTS)
			.<List<Long>>mapToObj((variant) -> new ArrayList<>())
			.toList();

		private final List<@Nullable Object> uncompared = new ArrayList<>();

		private int next;

		private long spent;

		Lane(Client client) {
			this.client = client;
		}

		/**
		 * Use this turn's time, less what earlier turns have overrun.
		 */
		void runFor(long slice, int turn, boolean counts) {
			if (turn == FIRST_TURNS) {
				this.spent = Math.min(this.spent, slice * FIRST_TURNS);
			}
			while (this.spent < slice * (turn + 1)) {
				operate(counts);
			}
			if (turn >= TURNS && !hasAllVariants()) {
				operate(true);
			}
			compare();
		}

		void runUpTo(int end, boolean counts) {
			while (this.next < end) {
				operate(counts);
			}
			compare();
		}

		private void operate(boolean counts) {
			Draw draw = Race.this.draws.apply(this.next);
			try {
				this.client.open(Race.this.kind.api());
				long start = System.nanoTime();
				this.uncompared.add(Race.this.kind.work().run(this.client, draw));
				long nanos = System.nanoTime() - start;
				this.spent += nanos;
				if (counts || nanos >= LONG_OPERATION.toNanos()) {
					this.nanosByVariant.get(this.next % Draw.VARIANTS).add(nanos);
				}
				this.next++;
			}
			catch (Exception ex) {
				throw new Failure(this.client, ex);
			}
		}

		private void compare() {
			int operation = this.next - this.uncompared.size();
			for (Object answer : this.uncompared) {
				Race.this.answers.add(this.client.side(), operation++, answer);
			}
			this.uncompared.clear();
		}

		void check() {
			String query = Race.this.kind.check();
			try {
				if (query != null) {
					Race.this.answers.add(this.client.side(), CHECK, this.client.jdbc().query(query));
				}
			}
			catch (SQLException ex) {
				throw new Failure(this.client, ex);
			}
		}

		boolean hasAllVariants() {
			return this.nanosByVariant.stream().noneMatch(List::isEmpty);
		}

		/**
		 * Return the mean of the variants' medians.
		 */
		double millis() {
			return this.nanosByVariant.stream().mapToDouble((nanos) -> {
				List<Long> sorted = nanos.stream().sorted().toList();
				return (sorted.get(sorted.size() / 2) + sorted.get((sorted.size() - 1) / 2)) / 2e6;
			}).average().orElseThrow();
		}

	}

	private static final class Failure extends RuntimeException {

		private static final long serialVersionUID = 1;

		Failure(Client client, Exception cause) {
			super(describe(client, NestedExceptionUtils.getMostSpecificCause(cause)), cause);
		}

		private static String describe(Client client, Throwable cause) {
			String text = cause.toString().replaceAll("\\s+", " ");
			boolean late = text.matches("(?i).*(timed out|timeout).*");
			return (late ? "TIMED OUT on " : "FAILED on ") + client.side() + ": " + text;
		}

	}

}
