package io.github.dqlite4j.jdbc.internal.replay;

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
public final class Step {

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
	public Step(SqlStatement statement, Parameters parameters, boolean locked) {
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

	public @Nullable Bookkeeping bookkeeping() {
		return this.bookkeeping;
	}

	public @Nullable RepeatableAction action() {
		return this.action;
	}

	public SqlStatement original() {
		return this.original;
	}

	public SqlStatement statement() {
		return this.statement;
	}

	public Parameters parameters() {
		return this.parameters;
	}

	public void parameters(Parameters parameters) {
		this.parameters = parameters;
	}

	void schemaVersion(int version) {
		this.schemaVersion = version;
	}

	/**
	 * Return the parameters with the version of the schema that the text was translated
	 * for.
	 */
	public Parameters markedParameters() {
		return Parameters.forSchema(this.schemaVersion,
				IntStream.range(0, this.parameters.count()).mapToObj(this.parameters::value).toArray());
	}

	public boolean isLocked() {
		return this.locked;
	}

	public boolean changesRows() {
		return this.statement.kind().countsRows() || this.statement.kind() == StatementKind.RETURNING;
	}

	/**
	 * Return the table to which the statement has added rows, or {@code null}.
	 */
	public @Nullable String insertedTable() {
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

	public void replayedKey(long key) {
		this.replayedKey = key;
	}

	/**
	 * Replace the text for a replay, and for stepping aside after it.
	 */
	public void rewrite(String sql) {
		this.statement = this.original.withSql(sql);
	}

	/**
	 * Undo what a replay has changed, since the next one must check its keys again.
	 */
	public void restore() {
		this.statement = this.original;
		this.replayedKey = null;
	}

	public boolean onlyReads() {
		return this.statement.kind().returnsRows() && !changesRows();
	}

	/**
	 * Run the statement, and note its outcome.
	 * @return the message of a violated constraint, or {@code null}
	 */
	public @Nullable String execute(String sql, Parameters values, Exchanges exchanges)
			throws IOException, EngineException {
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

	public boolean hasSameRows(Step repeated) {
		return this.rows == null || hasViolated() || repeated.rows != null && this.rows.matches(repeated.rows);
	}

	public void told(Response.Result result) {
		this.result = result;
	}

	public void told(RowStream stream) {
		RowsDigest digest = new RowsDigest(this.keyLookup ? Recording.MAX_ROWS : changesRows() ? 1 : 0);
		stream.observe(digest);
		this.rows = digest;
	}

	/**
	 * Take the rows of another execution as the ones that must hold.
	 */
	public void adoptRows(Step repeated) {
		this.rows = repeated.rows;
	}

	public Response.@Nullable Result result() {
		return this.result;
	}

	public @Nullable RowsDigest rows() {
		return this.rows;
	}

	public boolean hasSucceeded() {
		return this.result != null || this.rows != null && this.rows.isComplete();
	}

	/**
	 * Return the number of rows that the statement itself has changed.
	 */
	public long count() {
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

	public @Nullable String violation() {
		return this.violation;
	}

	/**
	 * Return whether the statement has violated a constraint. Such a statement may have
	 * changed rows, unlike others that fail.
	 */
	public boolean hasViolated() {
		return this.violation != null;
	}

	void keyRead() {
		this.keyRead = true;
	}

	/**
	 * Return whether the application has asked for the rowid as a generated key.
	 */
	public boolean isKeyRead() {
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

	public Footprint footprint() {
		return this.footprint;
	}

	void footprint(Footprint footprint) {
		this.footprint = footprint;
	}

	/**
	 * Return the effect, which is unknown until the transaction has stepped aside.
	 */
	public @Nullable Effect effect() {
		return this.effect;
	}

	public void effect(Effect effect) {
		this.effect = effect;
	}

}
