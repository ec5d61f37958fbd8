package io.github.dqlite4j.r2dbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.util.context.ContextView;

/**
 * Lets a transaction step aside for one inside it, as with {@code REQUIRES_NEW}. The JDBC
 * driver does so if both use the same thread, so the statements of the inner one run on
 * the thread of the outer one. Both have the same transaction context of Spring.
 */
final class OuterTransactions {

	private static final String SCOPE = "org.springframework.transaction.reactive.TransactionContext";

	private final Map<Object, Worker> workers = new ConcurrentHashMap<>();

	/**
	 * Return what the transactions of a subscriber have in common, if Spring manages
	 * them.
	 */
	static @Nullable Object scope(ContextView context) {
		if (context.isEmpty()) {
			return null;
		}
		List<Object> found = new ArrayList<>(1);
		context.forEach((key, value) -> {
			if (key instanceof Class<?> type && type.getName().equals(SCOPE)) {
				found.add(value);
			}
		});
		return found.isEmpty() ? null : found.get(0);
	}

	/**
	 * Return whether a scope has a transaction whose thread meets a condition.
	 */
	boolean runsOn(@Nullable Object scope, Predicate<Thread> condition) {
		Worker outer = (scope != null) ? this.workers.get(scope) : null;
		return outer != null && outer.runsOn(condition);
	}

	void begun(Object scope, Worker worker) {
		this.workers.putIfAbsent(scope, worker);
	}

	void ended(Object scope, Worker worker) {
		this.workers.remove(scope, worker);
	}

	/**
	 * Run a task that may take the write lock, and wait for it.
	 */
	<T> @Nullable T run(@Nullable Object scope, Call.Task<T> task) throws SQLException {
		Worker outer = (scope != null) ? this.workers.get(scope) : null;
		if (outer == null || outer.isCurrent()) {
			return task.run();
		}
		CompletableFuture<Optional<T>> result = new CompletableFuture<>();
		outer.execute(() -> {
			try {
				result.complete(Optional.ofNullable(task.run()));
			}
			catch (Throwable ex) {
				result.completeExceptionally(ex);
			}
		});
		try {
			return result.join().orElse(null);
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof SQLException failure) {
				throw failure;
			}
			throw Exceptions.propagate(Objects.requireNonNull(ex.getCause()));
		}
	}

}
