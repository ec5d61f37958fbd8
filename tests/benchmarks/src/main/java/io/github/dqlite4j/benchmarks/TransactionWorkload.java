package io.github.dqlite4j.benchmarks;

/**
 * The workloads of write transactions.
 */
enum TransactionWorkload implements Load.Shape {

	SAVE_1("save", Transaction.SAVE, 1, Route.DIRECT),

	SAVE_16("save", Transaction.SAVE, 16, Route.DIRECT),

	TPCB_16("TPC-B-like", Transaction.TPC_B, 16, Route.DIRECT),

	SAVE_FAR("save, far", Transaction.SAVE, 16, Route.FAR),

	TPCB_FAR("TPC-B-like, far", Transaction.TPC_B, 16, Route.FAR),

	SAVE_RELAY("save through a plain TCP relay", Transaction.SAVE, 1, Route.PORT_FORWARD);

	private final String title;

	private final Transaction transaction;

	private final int clients;

	private final Route route;

	TransactionWorkload(String title, Transaction transaction, int clients, Route route) {
		this.title = title;
		this.transaction = transaction;
		this.clients = clients;
		this.route = route;
	}

	@Override
	public String title() {
		return this.title;
	}

	@Override
	public int clients() {
		return this.clients;
	}

	Transaction transaction() {
		return this.transaction;
	}

	Route route() {
		return this.route;
	}

}
