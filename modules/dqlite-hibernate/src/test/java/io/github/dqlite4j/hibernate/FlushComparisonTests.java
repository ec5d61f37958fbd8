package io.github.dqlite4j.hibernate;

import java.sql.Connection;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.github.dqlite4j.hibernate.FlushModel.Berry;
import io.github.dqlite4j.hibernate.FlushModel.Fruit;
import io.github.dqlite4j.hibernate.FlushModel.Note;
import io.github.dqlite4j.hibernate.FlushModel.SourCherry;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.engine.jdbc.batch.internal.BatchBuilderImpl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the same random transactions with flushes in one round trip and with Hibernate's
 * own batches. {@code -Ddqlite.test.flush-seeds} runs more of them.
 */
@Tag("slow")
@Tag("boot-4.0")
class FlushComparisonTests {

	private static final int TRANSACTIONS = 60;

	static IntStream seeds() {
		return IntStream.range(0, Integer.getInteger("dqlite.test.flush-seeds", 2));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void hasTheSameReadsFailuresAndRows(int seed) {
		assertThat(history(seed, true)).containsExactlyElementsOf(history(seed, false));
	}

	private static List<String> history(int seed, boolean together) {
		try (TestDatabase database = new TestDatabase(SharedNode.createDatabase())) {
			int size = List.of(50, 2, 5).get(seed % 3);
			Map<String, Object> settings = new HashMap<>(Map.of("hibernate.jdbc.batch_size", size,
					"hibernate.order_inserts", seed % 4 < 2, "hibernate.connection.url",
					(seed % 5 == 4) ? database.url("statementCacheSize=2") : database.url()));
			if (!together) {
				settings.put("hibernate.jdbc.batch.builder", new BatchBuilderImpl(size));
			}
			if (seed % 7 > 4) {
				settings.put("hibernate.connection.isolation", (seed % 7 == 5) ? "REPEATABLE_READ" : "SERIALIZABLE");
			}
			SessionFactory factory = FlushModel.create(database, settings);
			List<String> history = new ArrayList<>();
			Random seeds = new Random(seed);
			for (int i = 0; i < TRANSACTIONS; i++) {
				try (Session session = factory.openSession()) {
					new Script(session, new Random(seeds.nextLong()), history).run();
				}
				history.add(i + ": " + database.query(FlushModel.CONTENT));
			}
			return history;
		}
	}

	private record Script(Session session, Random random, List<String> history) {

		void run() {
			this.session.beginTransaction();
			try {
				for (int steps = 2 + this.random.nextInt(10); steps > 0; steps--) {
					step();
				}
				this.session.flush();
			}
			catch (RuntimeException ex) {
				note(ex);
			}
			try {
				// also after a failure: this is what a commit past Hibernate would keep
				read();
				this.session.getTransaction().commit();
			}
			catch (RuntimeException ex) {
				note(ex);
				this.session.getTransaction().rollback();
			}
		}

		private void step() {
			Fruit fresh = FlushModel.fruits(this.random.nextInt(12)).get(this.random.nextInt(3));
			Fruit fruit = this.session.find(fresh.getClass(), fresh.id);
			if (fruit == null) {
				fruit = fresh;
				this.session.persist(fresh);
			}
			fruit.name = "n" + this.random.nextInt(100);
			if (fruit instanceof Berry berry && !berry.tags.add("t" + this.random.nextInt(3))) {
				berry.tags.clear();
			}
			if (fruit instanceof SourCherry cherry) {
				cherry.acid = this.random.nextInt(2);
			}
			switch (this.random.nextInt(40)) {
				case 0, 1, 2 -> this.session.remove(fruit);
				case 3 -> this.session.persist(new Note());
				case 4 -> this.session.flush();
				case 5 -> this.history
					.add(this.session.createSelectionQuery("select max(name) from Apple", String.class).uniqueResult());
				case 6, 7 -> execute("update " + fruit.getClass().getSimpleName().replace("Sour", "")
						+ " set version = version + 1 where id = " + fruit.id);
				case 8 -> fruit.name = this.random.nextBoolean() ? "far too long" : "\ud800";
				case 9, 10 -> fruit.listener = this::read;
				case 11 -> fruit.listener = () -> execute("insert into Note (text) select count(*) from Apple");
				case 12 -> fruit.listener = this::writeInNewTransaction;
				case 13 -> fruit.listener = this::writeStateless;
				case 14 -> fruit.listener = this::readAndIgnoreFailure;
				case 15 -> fruit.listener = () -> {
					throw new IllegalStateException("of a listener");
				};
				case 16 -> flushAndUndo();
				case 17 -> writeInNewTransaction();
				default -> fruit.listener = null;
			}
		}

		private void flushAndUndo() {
			Savepoint savepoint = this.session.doReturningWork(Connection::setSavepoint);
			this.session.flush();
			this.session.doWork((connection) -> connection.rollback(savepoint));
			this.session.clear();
		}

		private void execute(String sql) {
			this.session.doWork((connection) -> Sql.execute(connection, sql));
		}

		private void read() {
			this.session.doWork((connection) -> this.history.add("read " + Sql.rows(connection, FlushModel.CONTENT)));
		}

		private void readAndIgnoreFailure() {
			try {
				read();
			}
			catch (RuntimeException ex) {
				// the flush must fail all the same
			}
		}

		private void writeInNewTransaction() {
			this.session.getSessionFactory()
				.inTransaction((inner) -> FlushModel.fruits(1000 + this.history.size()).forEach(inner::persist));
			this.history.add("inner");
		}

		private void writeStateless() {
			this.session.doWork((connection) -> {
				try (StatelessSession stateless = this.session.getSessionFactory().openStatelessSession(connection)) {
					stateless.insertMultiple(FlushModel.fruits(1000 + this.history.size()));
					this.history.add("note " + stateless.insert(new Note()));
				}
			});
		}

		private void note(Throwable failure) {
			for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
				this.history.add(cause.toString());
			}
		}

	}

}
