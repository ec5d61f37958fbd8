package io.github.dqlite4j.r2dbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.dispatch.BatchEntries;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.r2dbc.spi.Result;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Runs a statement or a batch for one subscriber, up to the first rows. Outside of a
 * transaction, several executions are applied completely or not at all.
 */
final class Execution implements Call.Task<List<DqliteResult>> {

	private static final Duration GRACE = Duration.ofSeconds(1);

	private final Link link;

	private final @Nullable Object scope;

	private final Cancellation cancellation;

	private final List<DqliteResult> results = new ArrayList<>();

	private final Plan plan;

	private @Nullable String sql;

	private Execution(Link link, @Nullable Object scope, Plan plan) {
		this.link = link;
		this.scope = scope;
		this.plan = plan;
		this.cancellation = new Cancellation(link, GRACE);
	}

	static Flux<Result> ofStatement(Link link, SqlText text, List<List<Argument>> sets) {
		return of(link, (execution) -> execution.runStatement(text, sets));
	}

	static Flux<Result> ofBatch(Link link, List<SqlText> texts) {
		return of(link, (execution) -> execution.runBatch(texts));
	}

	private static Flux<Result> of(Link link, Plan plan) {
		return Mono
			.deferContextual(
					(context) -> new Call<>(link.worker(), new Execution(link, OuterTransactions.scope(context), plan)))
			.flatMapIterable(Function.identity());
	}

	@Override
	public @Nullable List<DqliteResult> run() {
		try {
			return this.link.outer().run(this.scope, this::runInTime);
		}
		catch (SQLException ex) {
			discard(this.results);
			throw Errors.of(ex, this.sql);
		}
	}

	private List<DqliteResult> runInTime() throws SQLException {
		this.link.transactions().requireUsable();
		Duration timeout = this.link.statementTimeout();
		Disposable timer = timeout.isZero() ? null
				: Schedulers.parallel().schedule(this.cancellation::abort, timeout.toMillis(), TimeUnit.MILLISECONDS);
		try {
			this.plan.run(this);
			return this.results;
		}
		finally {
			if (timer != null) {
				timer.dispose();
			}
		}
	}

	@Override
	public void cancel() {
		this.cancellation.request();
	}

	@Override
	public void discard(List<DqliteResult> unwanted) {
		unwanted.forEach(DqliteResult::discard);
	}

	@Override
	public void failedInSilence(Throwable failure) {
		this.link.transactions().failedInSilence(failure);
	}

	private void runStatement(SqlText text, List<List<Argument>> sets) throws SQLException {
		if (sets.size() == 1) {
			runOnce(text, sets.get(0), false);
		}
		else if (text.kind(0).countsRows() && text.statements().size() == 1) {
			runAsBatch(text, sets);
		}
		else {
			together(List.of(text), () -> {
				for (List<Argument> set : sets) {
					runOnce(text, set, false);
				}
			});
		}
	}

	private void runBatch(List<SqlText> texts) throws SQLException {
		together(texts, () -> {
			for (SqlText text : texts) {
				runOnce(text, List.of(), true);
			}
		});
	}

	private void together(List<SqlText> texts, Link.Action action) throws SQLException {
		Transactions transactions = this.link.transactions();
		if (!transactions.commitsEachStatement() || texts.stream().anyMatch(Execution::controlsTransaction)) {
			action.run();
			return;
		}
		transactions.begin(Transactions.Attributes.NONE, null);
		try {
			transactions.requireUsable();
			action.run();
			requireNotCancelled();
		}
		catch (SQLException | RuntimeException ex) {
			transactions.rollbackAfter(ex);
			throw ex;
		}
		transactions.commit();
	}

	private static boolean controlsTransaction(SqlText text) {
		return text.statements().stream().map(SqlStatement::kind).anyMatch(Execution::controlsTransaction);
	}

	private static boolean controlsTransaction(StatementKind kind) {
		return kind == StatementKind.BEGIN || kind == StatementKind.COMMIT || kind == StatementKind.ROLLBACK;
	}

	private void runOnce(SqlText text, List<Argument> arguments, boolean batchEntry) throws SQLException {
		this.sql = text.sql();
		boolean prepared = !arguments.isEmpty();
		Statement statement = prepared ? this.link.jdbc().prepareStatement(text.sql())
				: this.link.jdbc().createStatement();
		List<Cursor> cursors = new ArrayList<>(1);
		this.cancellation.enter(statement);
		try {
			requireNotCancelled();
			if (prepared) {
				set((PreparedStatement) statement, arguments).execute();
			}
			else if (batchEntry) {
				statement.unwrap(BatchEntries.class).executeEntry(text.sql());
			}
			else {
				statement.execute(text.sql());
			}
			collect(text, statement, cursors);
		}
		catch (SQLException ex) {
			if (text.kind(0) == StatementKind.COMMIT || text.kind(0) == StatementKind.ROLLBACK) {
				this.link.transactions().rollbackAfter(ex);
			}
			throw ex;
		}
		finally {
			this.cancellation.leave();
			if (cursors.isEmpty()) {
				statement.close();
			}
		}
		followTransaction(text);
	}

	private void collect(SqlText text, Statement statement, List<Cursor> cursors) throws SQLException {
		for (int i = 0; i < text.statements().size(); i++) {
			if (i > 0) {
				statement.getMoreResults(Statement.KEEP_CURRENT_RESULT);
			}
			ResultSet rows = statement.getResultSet();
			if (rows != null) {
				Cursor cursor = new Cursor(this.link, statement, rows, text.sql(),
						text.kind(i) == StatementKind.RETURNING, cursors);
				this.results.add(DqliteResult.of(cursor));
			}
			else {
				this.results.add(DqliteResult.of(Math.max(statement.getLargeUpdateCount(), 0)));
			}
		}
	}

	private void followTransaction(SqlText text) throws SQLException {
		for (int i = text.statements().size() - 1; i >= 0; i--) {
			if (controlsTransaction(text.kind(i))) {
				this.link.transactions().ran(text.kind(i));
				return;
			}
		}
	}

	private void runAsBatch(SqlText text, List<List<Argument>> sets) throws SQLException {
		this.sql = text.sql();
		try (PreparedStatement statement = this.link.jdbc().prepareStatement(text.sql())) {
			for (List<Argument> set : sets) {
				set(statement, set).addBatch();
			}
			this.cancellation.enter(statement);
			try {
				requireNotCancelled();
				for (long count : statement.executeLargeBatch()) {
					this.results.add(DqliteResult.of(count));
				}
			}
			finally {
				this.cancellation.leave();
			}
		}
	}

	private static PreparedStatement set(PreparedStatement statement, List<Argument> arguments) throws SQLException {
		for (int i = 0; i < arguments.size(); i++) {
			arguments.get(i).setOn(statement, i + 1);
		}
		return statement;
	}

	private void requireNotCancelled() throws SQLException {
		if (this.cancellation.isRequested()) {
			throw new SQLTimeoutException("The statement timed out or was cancelled", SqlState.QUERY_CANCELED);
		}
	}

	@FunctionalInterface
	private interface Plan {

		void run(Execution execution) throws SQLException;

	}

}
