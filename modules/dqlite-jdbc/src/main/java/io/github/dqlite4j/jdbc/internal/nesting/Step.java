package io.github.dqlite4j.jdbc.internal.nesting;

import java.io.IOException;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a statement, and what the application was told about it.
 */
final class Step {

	private final SqlStatement original;

	private SqlStatement statement;

	private Parameters parameters;

	private final boolean locked;

	private Response.@Nullable Result result;

	private @Nullable RowsDigest rows;

	private @Nullable String violation;

	private int schemaVersion = -1;

	private @Nullable Long replayedKey;

	private boolean keyRead;

	private boolean keyLookup;

	private Footprint footprint = Footprint.UNKNOWN;

	private @Nullable Effect effect;

	private @Nullable RepeatableAction action;

	private @Nullable Bookkeeping bookkeeping;

	/**
	 * Create a step.
	 * @param statement the statement as it is sent
	 * @param parameters values that do not change
	 * @param locked whether the application relies on what it reads to stay as it is
	 */
	Step(SqlStatement statement, Parameters parameters, boolean locked) {
		this.original = statement;
		this.statement = statement;
		this.parameters = parameters;
		this.locked = locked;
	}

	static Step of(RepeatableAction action) {
		Step step = placeholder();
		step.action = action;
		return step;
	}

	static Step of(Bookkeeping bookkeeping) {
		Step step = placeholder();
		step.bookkeeping = bookkeeping;
		return step;
	}

	/**
	 * Return a step that is a query without a table to everything but its repetition.
	 */
	private static Step placeholder() {
		Step step = new Step(SqlStatement.ofCatalog("SELECT 1", 0), Parameters.NONE, false);
		step.told(new Response.Result(0, 0));
		return step;
	}

	@Nullable Bookkeeping bookkeeping() {
		return this.bookkeeping;
	}

	@Nullable RepeatableAction action() {
		return this.action;
	}

	SqlStatement original() {
		return this.original;
	}

	SqlStatement statement() {
		return this.statement;
	}

	Parameters parameters() {
		return this.parameters;
	}

	void parameters(Parameters parameters) {
		this.parameters = parameters;
	}

	void schemaVersion(int version) {
		this.schemaVersion = version;
	}

	/**
	 * Return the parameters with the version of the schema that the text was translated
	 * for.
	 */
	Parameters markedParameters() {
		return Parameters.forSchema(this.schemaVersion,
				IntStream.range(0, this.parameters.count()).mapToObj(this.parameters::value).toArray());
	}

	boolean isLocked() {
		return this.locked;
	}

	boolean changesRows() {
		return this.statement.kind().countsRows() || this.statement.kind() == StatementKind.RETURNING;
	}

	/**
	 * Return the table to which the statement has added rows, or {@code null}.
	 */
	@Nullable String insertedTable() {
		String table = (count() > 0) ? InsertText.target(this.statement.sql()) : null;
		// a replayed event must not keep its rowid, which is its place among the commits
		return EventTable.NAME.equals(table) ? null : table;
	}

	/**
	 * Return the last ID that a replay has given it explicitly, or {@code null}.
	 */
	@Nullable Long replayedKey() {
		return this.replayedKey;
	}

	void replayedKey(long key) {
		this.replayedKey = key;
	}

	/**
	 * Replace the text for a replay, and for stepping aside after it.
	 */
	void rewrite(String sql) {
		this.statement = this.original.withSql(sql);
	}

	/**
	 * Undo what a replay has changed, since the next one must check its keys again.
	 */
	void restore() {
		this.statement = this.original;
		this.replayedKey = null;
	}

	boolean onlyReads() {
		return this.statement.kind().returnsRows() && !changesRows();
	}

	/**
	 * Run the statement, and note its outcome.
	 * @return the message of a violated constraint, or {@code null}
	 */
	@Nullable String execute(String sql, Parameters values, Exchanges exchanges) throws IOException, EngineException {
		try {
			if (this.statement.kind().returnsRows()) {
				try (RowStream stream = exchanges.session().query(sql, values, exchanges.deadlines())) {
					told(stream);
					while (stream.next()) {
						// a failure may follow the rows
					}
				}
			}
			else {
				told(exchanges.session().execute(sql, values, exchanges.deadlines().get()));
			}
			return null;
		}
		catch (EngineException ex) {
			if (ex.kind() != FailureKind.CONSTRAINT) {
				throw ex;
			}
			return String.valueOf(ex.getMessage());
		}
	}

	boolean hasSameRows(Step repeated) {
		return this.rows == null || hasViolated() || repeated.rows != null && this.rows.matches(repeated.rows);
	}

	void told(Response.Result result) {
		this.result = result;
	}

	void told(RowStream stream) {
		RowsDigest digest = new RowsDigest(this.keyLookup ? Recording.MAX_ROWS : changesRows() ? 1 : 0);
		stream.observe(digest);
		this.rows = digest;
	}

	/**
	 * Take the rows of another execution as the ones that must hold.
	 */
	void adoptRows(Step repeated) {
		this.rows = repeated.rows;
	}

	Response.@Nullable Result result() {
		return this.result;
	}

	@Nullable RowsDigest rows() {
		return this.rows;
	}

	boolean hasSucceeded() {
		return this.result != null || this.rows != null && this.rows.isComplete();
	}

	/**
	 * Return the number of rows that the statement itself has changed.
	 */
	long count() {
		if (!changesRows()) {
			return 0;
		}
		return (this.result != null) ? this.result.rowsAffected() : (this.rows != null) ? this.rows.rows() : 0;
	}

	void violated(String message) {
		if (!hasSucceeded() && this.violation == null) {
			this.violation = message;
		}
	}

	@Nullable String violation() {
		return this.violation;
	}

	/**
	 * Return whether the statement has violated a constraint. Such a statement may have
	 * changed rows, unlike others that fail.
	 */
	boolean hasViolated() {
		return this.violation != null;
	}

	void keyRead() {
		this.keyRead = true;
	}

	/**
	 * Return whether the application has asked for the rowid as a generated key.
	 */
	boolean isKeyRead() {
		return this.keyRead;
	}

	void keyLookup(boolean keyLookup) {
		this.keyLookup = keyLookup;
	}

	/**
	 * Return whether it is the query of a {@link KeyLookup}.
	 */
	boolean isKeyLookup() {
		return this.keyLookup;
	}

	Footprint footprint() {
		return this.footprint;
	}

	void footprint(Footprint footprint) {
		this.footprint = footprint;
	}

	/**
	 * Return the effect, which is unknown until the transaction has stepped aside.
	 */
	@Nullable Effect effect() {
		return this.effect;
	}

	void effect(Effect effect) {
		this.effect = effect;
	}

}
