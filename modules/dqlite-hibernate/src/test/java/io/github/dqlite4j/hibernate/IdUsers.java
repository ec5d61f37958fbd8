package io.github.dqlite4j.hibernate;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;
import org.hibernate.Session;
import org.hibernate.SessionFactory;

/**
 * Threads that insert entities with all kinds of generated IDs, and roll back some
 * transactions.
 */
final class IdUsers {

	static final Class<?>[] ENTITIES = { ById.class, BySequence.class, ByTable.class, ByDefault.class };

	/**
	 * The number of {@link BySequence} entities for each transaction.
	 */
	static final int BY_SEQUENCE = 13;

	private static final int EARLY = BY_SEQUENCE - 1;

	private final SessionFactory factory;

	IdUsers(SessionFactory factory) {
		this.factory = factory;
	}

	/**
	 * Start the threads and wait for them.
	 * @return all IDs, each with the kind of its entity
	 */
	List<String> run(int threads, int transactions) throws InterruptedException, ExecutionException {
		ExecutorService executor = Executors.newFixedThreadPool(threads);
		try {
			List<Callable<List<String>>> tasks = new ArrayList<>();
			for (int i = 0; i < threads; i++) {
				tasks.add(() -> use(transactions));
			}
			List<String> ids = new ArrayList<>();
			for (Future<List<String>> future : executor.invokeAll(tasks)) {
				ids.addAll(future.get());
			}
			return ids;
		}
		finally {
			executor.shutdownNow();
		}
	}

	private List<String> use(int transactions) {
		List<String> ids = new ArrayList<>();
		for (int i = 0; i < transactions; i++) {
			boolean committed = i % 3 != 0;
			try (Session session = this.factory.openSession()) {
				session.beginTransaction();
				persist(session, ids);
				if (committed) {
					session.getTransaction().commit();
				}
				else {
					session.getTransaction().rollback();
				}
			}
		}
		return ids;
	}

	/**
	 * The first IDs are taken before the transaction has the write lock, so they are
	 * taken concurrently.
	 */
	private static void persist(Session session, List<String> ids) {
		List<BySequence> early = Stream.generate(BySequence::new).limit(EARLY).toList();
		early.forEach(session::persist);
		early.forEach((entity) -> ids.add("sequence" + entity.id));
		session.createSelectionQuery("select count(*) from ById", Long.class).getSingleResult();
		session.persist(new ById());
		session.flush();
		ByDefault byDefault = new ByDefault();
		session.persist(byDefault);
		BySequence bySequence = new BySequence();
		session.persist(bySequence);
		session.flush();
		ByTable byTable = new ByTable();
		session.persist(byTable);
		session.flush();
		ids.add("default" + byDefault.id);
		ids.add("sequence" + bySequence.id);
		ids.add("table" + byTable.id);
	}

	@Entity(name = "ById")
	static class ById {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		long id;

	}

	@Entity(name = "ByDefault")
	static class ByDefault {

		@Id
		@GeneratedValue
		long id;

	}

	@Entity(name = "BySequence")
	static class BySequence {

		@Id
		@GeneratedValue(strategy = GenerationType.SEQUENCE)
		@SequenceGenerator(allocationSize = 3)
		long id;

	}

	@Entity(name = "ByTable")
	static class ByTable {

		@Id
		@GeneratedValue(strategy = GenerationType.TABLE)
		long id;

	}

}
