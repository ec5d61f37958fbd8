package io.github.dqlite4j.benchmarks;

import java.time.Duration;

/**
 * The ways from a client to a server.
 */
enum Route {

	DIRECT(Duration.ZERO),

	FAR(Duration.ofNanos(500_000)),

	DISTANT(Duration.ofMillis(2)),

	/**
	 * Through a relay without a delay that leaves acknowledgements to the kernel.
	 */
	PORT_FORWARD(Duration.ZERO);

	private final Duration roundTrip;

	Route(Duration roundTrip) {
		this.roundTrip = roundTrip;
	}

	/**
	 * Return the delay of both directions together.
	 */
	Duration roundTrip() {
		return this.roundTrip;
	}

}
