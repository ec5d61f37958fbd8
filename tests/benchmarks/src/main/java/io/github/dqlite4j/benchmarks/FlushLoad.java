package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.logging.Level;
import java.util.logging.Logger;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.testing.Sql;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Version;
import org.hibernate.cfg.Configuration;

/**
 * Clients that read three entities with one query, change them, add two more and commit.
 * Each entity has its own table. No two clients use the same row. Hibernate has the
 * starter's settings for batches on both databases.
 */
final class FlushLoad implements Load {

	private static final int ROWS_OF_CLIENT = 100;

	private static final Totals TOTALS = new Totals("purchase",
			List.of("purchase.amount", "payment.amount", "buyer.amount", "seller.amount", "product.amount"));

	static {
		// Hibernate's log would end up between the rows of the table
		Logger.getLogger("").setLevel(Level.WARNING);
	}

	private final Connection checker;

	private final List<HikariDataSource> pools = new ArrayList<>();

	private final List<EntityManagerFactory> factories = new ArrayList<>();

	private final AtomicInteger count = new AtomicInteger();

	private final LongAdder sum = new LongAdder();

	FlushLoad(TransactionWorkload workload, Servers servers, int processes) throws SQLException {
		this.checker = Servers.connect(servers.url(Route.DIRECT, 0));
		for (String table : List.of("purchase", "payment", "buyer", "seller", "product")) {
			Sql.execute(this.checker, "DROP TABLE IF EXISTS " + table, "CREATE TABLE " + table
					+ " (id INTEGER PRIMARY KEY, version INTEGER NOT NULL, amount INTEGER NOT NULL)");
		}
		for (String table : List.of("buyer", "seller", "product")) {
			Sql.execute(this.checker, """
					INSERT INTO %s WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %s)
						SELECT i, 0, 0 FROM n""".formatted(table, workload.clients() * ROWS_OF_CLIENT));
		}
		for (int process = 0; process < processes; process++) {
			open(servers.url(workload.route(), process), (workload.clients() + processes - 1) / processes);
		}
	}

	private void open(String url, int connections) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setPassword(Servers.password(url));
		pool.setMaximumPoolSize(connections);
		this.pools.add(pool);
		Configuration configuration = new Configuration()
			.addAnnotatedClasses(Buyer.class, Seller.class, Product.class, Purchase.class, Payment.class)
			.setProperty("hibernate.jdbc.batch_size", 50)
			.setProperty("hibernate.order_inserts", true)
			.setProperty("hibernate.order_updates", true);
		configuration.getProperties().put("jakarta.persistence.nonJtaDataSource", pool);
		this.factories.add(configuration.buildSessionFactory());
	}

	@Override
	public void operate(int client) {
		int row = 1 + client * ROWS_OF_CLIENT + ThreadLocalRandom.current().nextInt(ROWS_OF_CLIENT);
		int amount = ThreadLocalRandom.current().nextInt(1, 100);
		int id = this.count.incrementAndGet();
		this.factories.get(client % this.factories.size()).runInTransaction((entities) -> {
			Object[] found = entities.createQuery(
					"select b, s, p from Buyer b, Seller s, Product p where b.id = :id and s.id = :id and p.id = :id",
					Object[].class)
				.setParameter("id", row)
				.getSingleResult();
			for (Object entity : found) {
				((Row) entity).amount += amount;
			}
			for (Row added : List.of(new Purchase(), new Payment())) {
				added.id = id;
				added.amount = amount;
				entities.persist(added);
			}
		});
		this.sum.add(amount);
	}

	@Override
	public void verify() throws SQLException {
		TOTALS.verify(this.checker, this.count.get(), this.sum.sum());
	}

	@Override
	public void close() throws SQLException {
		this.factories.forEach(EntityManagerFactory::close);
		this.pools.forEach(HikariDataSource::close);
		this.checker.close();
	}

	@MappedSuperclass
	abstract static class Row {

		@Id
		int id;

		@Version
		int version;

		int amount;

	}

	@Entity(name = "Buyer")
	static class Buyer extends Row {

	}

	@Entity(name = "Seller")
	static class Seller extends Row {

	}

	@Entity(name = "Product")
	static class Product extends Row {

	}

	@Entity(name = "Purchase")
	static class Purchase extends Row {

	}

	@Entity(name = "Payment")
	static class Payment extends Row {

	}

}
