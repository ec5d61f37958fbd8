package io.github.dqlite4j.tool.backup.internal;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.sqlite.RowReader;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a query on a SQLite file, in batches of a limited size. Another thread
 * reads the next batch while the caller works on one.
 *
 * @param <T> the form of a row
 */
public final class RowBatches<T> implements AutoCloseable {

	private static final int MAX_ROWS = 5_000;

	private static final int VALUE_SIZE = 8;

	private final ExecutorService thread = Executors
		.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("dqlite-read-ahead").factory());

	private final Statement statement;

	private final ResultSet result;

	private final RowReader reader;

	private final long maxBytes;

	private final Function<@Nullable Object[], T> form;

	private @Nullable Future<Batch<T>> ahead;

	private boolean ended;

	/**
	 * Begin a query.
	 * @param utf8 whether the file stores text as UTF-8
	 * @param maxBytes a batch ends with the row that reaches this size
	 * @param form converts the values of a {@link RowReader}
	 */
	public RowBatches(Connection sqlite, String sql, boolean utf8, long maxBytes, Function<@Nullable Object[], T> form)
			throws SQLException {
		this.maxBytes = maxBytes;
		this.form = form;
		this.statement = sqlite.createStatement();
		try {
			this.result = this.statement.executeQuery(sql);
			this.reader = new RowReader(this.result, utf8);
		}
		catch (SQLException ex) {
			this.statement.close();
			throw ex;
		}
	}

	/**
	 * Pass on each batch in turn, on the caller's thread. None is empty.
	 */
	public <X extends Exception> void forEach(Work<T, X> work) throws SQLException, X {
		while (!this.ended) {
			passNext(work);
		}
	}

	private <X extends Exception> void passNext(Work<T, X> work) throws SQLException, X {
		Batch<T> batch = (this.ahead != null) ? await(this.ahead) : read();
		this.ended = !isFull(batch.rows(), batch.bytes());
		// a huge row is often followed by another, and the heap may only hold one
		this.ahead = (!this.ended && batch.bytes() < 2 * this.maxBytes) ? this.thread.submit(this::read) : null;
		if (!batch.rows().isEmpty()) {
			work.accept(batch.rows());
		}
	}

	private boolean isFull(List<T> rows, long bytes) {
		return rows.size() >= MAX_ROWS || bytes >= this.maxBytes;
	}

	private Batch<T> read() throws SQLException {
		List<T> rows = new ArrayList<>();
		long bytes = 0;
		while (!isFull(rows, bytes) && this.result.next()) {
			@Nullable Object[] values = this.reader.read();
			bytes += sizeOf(values);
			rows.add(this.form.apply(values));
		}
		return new Batch<>(rows, bytes);
	}

	/**
	 * Return about how many bytes the values of a {@link RowReader} have.
	 */
	public static long sizeOf(@Nullable Object[] values) {
		long bytes = (long) VALUE_SIZE * values.length;
		for (Object value : values) {
			if (value instanceof RowReader.Text text) {
				bytes += text.bytes().length;
			}
			else if (value instanceof byte[] blob) {
				bytes += blob.length;
			}
		}
		return bytes;
	}

	private Batch<T> await(Future<Batch<T>> batch) throws SQLException {
		try {
			return batch.get();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new SQLException("Interrupted while the file was read", ex);
		}
		catch (ExecutionException ex) {
			switch (ex.getCause()) {
				case SQLException cause -> throw cause;
				case RuntimeException cause -> throw cause;
				case Error cause -> throw cause;
				case null, default -> throw new IllegalStateException(ex);
			}
		}
	}

	@Override
	public void close() throws SQLException {
		// waits for the batch that is being read
		this.thread.close();
		this.statement.close();
	}

	/**
	 * Takes a batch.
	 *
	 * @param <T> the form of a row
	 * @param <X> what else it may throw
	 */
	@FunctionalInterface
	public interface Work<T, X extends Exception> {

		/**
		 * Work on the rows.
		 */
		void accept(List<T> rows) throws SQLException, X;

	}

	private record Batch<T>(List<T> rows, long bytes) {
	}

}
