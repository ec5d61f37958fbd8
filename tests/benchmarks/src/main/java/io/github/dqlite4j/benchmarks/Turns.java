package io.github.dqlite4j.benchmarks;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the databases take short turns, in the order A B, B A, A B. The speed of a shared
 * machine changes within seconds, and in short turns a change meets both alike.
 */
final class Turns {

	private final List<Peer> order;

	Turns(List<Peer> peers) {
		this.order = new ArrayList<>(peers);
	}

	/**
	 * Run a round, and return the sum of the slices of each database.
	 */
	Map<Peer, Measurement> round(int slices, Slice slice) throws SQLException, InterruptedException {
		Map<Peer, Measurement> sums = new EnumMap<>(Peer.class);
		for (int i = 0; i < slices; i++) {
			for (Peer peer : this.order) {
				sums.merge(peer, slice.run(peer), Measurement::plus);
			}
			Collections.reverse(this.order);
		}
		return sums;
	}

	/**
	 * The work of one turn.
	 */
	@FunctionalInterface
	interface Slice {

		Measurement run(Peer peer) throws SQLException, InterruptedException;

	}

}
