package io.github.dqlite4j.benchmarks;

import java.sql.SQLException;

/**
 * The workloads of transactions.
 */
enum TransactionWorkload implements Load.Shape {

	SAVE_1("save", Transaction.SAVE, 1, Route.DIRECT),

	SAVE_16("save", Transaction.SAVE, 16, Route.DIRECT),

	IDENTITY_1("save with an identity column", Transaction.SAVE_WITH_IDENTITY, 1, Route.DIRECT),

	IDENTITY_16("save with an identity column", Transaction.SAVE_WITH_IDENTITY, 16, Route.DIRECT),

	SELECT_1("point select", SelectLoad::new, 1, Route.DIRECT),

	SELECT_16("point select", SelectLoad::new, 16, Route.DIRECT),

	TEXT_BATCH_INSERT("batch of 100 inserts with text keys", TextBatchLoad::inserts, 1, Route.DIRECT),

	TEXT_BATCH_UPDATE("batch of 100 updates by text keys", TextBatchLoad::updates, 1, Route.DIRECT),

	TPCB_16("TPC-B-like", Transaction.TPC_B, 16, Route.DIRECT),

	SAVE_FAR("save, far", Transaction.SAVE, 16, Route.FAR),

	TPCB_FAR("TPC-B-like, far", Transaction.TPC_B, 16, Route.FAR),

	SAVE_DISTANT("save, distant", Transaction.SAVE, 16, Route.DISTANT),

	TPCB_DISTANT("TPC-B-like, distant", Transaction.TPC_B, 16, Route.DISTANT),

	HOT_16("one hot row", Transaction.HOT_ROW, 16, Route.DIRECT),

	HOT_FAR("one hot row, far", Transaction.HOT_ROW, 16, Route.FAR),

	HOT_READ("one hot row, read first", Transaction.READ_HOT_ROW, 16, Route.DIRECT),

	SAVE_RELAY("save through a plain TCP relay", Transaction.SAVE, 1, Route.PORT_FORWARD),

	FLUSH_16("JPA, five entities", FlushLoad::new, 16, Route.DIRECT),

	FLUSH_FAR("JPA, five entities, far", FlushLoad::new, 16, Route.FAR);

	private final String title;

	private final Opener opener;

	private final int clients;

	private final Route route;

	TransactionWorkload(String title, Transaction transaction, int clients, Route route) {
		this(title, (workload, servers, processes) -> new TransactionLoad(transaction, workload, servers, processes),
				clients, route);
	}

	TransactionWorkload(String title, Opener opener, int clients, Route route) {
		this.title = title;
		this.opener = opener;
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

	boolean usesHibernate() {
		return this == FLUSH_16 || this == FLUSH_FAR;
	}

	/**
	 * Create the tables and connect the clients.
	 * @param processes the number of processes that the clients stand for
	 */
	Load open(Servers servers, int processes) throws SQLException {
		return this.opener.open(this, servers, processes);
	}

	Route route() {
		return this.route;
	}

	@FunctionalInterface
	private interface Opener {

		Load open(TransactionWorkload workload, Servers servers, int processes) throws SQLException;

	}

}
