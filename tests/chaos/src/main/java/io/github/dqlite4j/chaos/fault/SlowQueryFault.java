package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.testing.RawClient;

/**
 * Transfers leadership while the leader runs a slow query, sometimes in a write
 * transaction. After the transfer, that transaction must not block other writers.
 */
final class SlowQueryFault implements Fault {

	private static final String COUNT = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
			+ " LIMIT 10000000) SELECT count(*), (SELECT passed FROM fence) FROM n";

	/** The last query is endless, and its client does not read the result. */
	private static final List<String> QUERIES = List.of(COUNT, "CREATE TEMP TABLE slow AS " + COUNT,
			DyingReaderMain.ENDLESS_QUERY);

	private static final int LONGEST_MILLIS = 1_000;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		String database = cluster.databases().get(random.nextInt(cluster.databases().size()));
		long transfers = cluster.transfers();
		try (RawClient client = new RawClient(cluster.leader().address(), cluster.setup().tls()).open(database)) {
			if (random.nextBoolean()) {
				client.exec("BEGIN IMMEDIATE");
			}
			client.sendQuery(QUERIES.get(random.nextInt(QUERIES.size())));
			Victim.last(random, LONGEST_MILLIS);
			cluster.transferLeadership(random);
			Victim.last(random, LONGEST_MILLIS);
			cluster.transferLeadership(random);
			if (cluster.transfers() > transfers) {
				cluster.write(database);
			}
		}
	}

}
