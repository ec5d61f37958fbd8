package io.github.dqlite4j.jdbc.internal.nesting;

import java.util.Set;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a statement, and what the application was told about it.
 */
final class Step {

	private final SqlStatement statement;

	private final Parameters parameters;

	private final boolean locked;

	private Response.@Nullable Result result;

	private @Nullable RowsDigest rows;

	private boolean violated;

	private boolean keyRead;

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

	SqlStatement statement() {
		return this.statement;
	}

	Parameters parameters() {
		return this.parameters;
	}

	boolean isLocked() {
		return this.locked;
	}

	boolean changesRows() {
		return this.statement.kind().countsRows() || this.statement.kind() == StatementKind.RETURNING;
	}

	boolean insertsInto(String table) {
		SqlTokens tokens = new SqlTokens(this.statement.sql());
		tokens.skipTo(Set.of("INTO"));
		return tokens.skip("INTO") && tokens.takeQualifiedName().equalsIgnoreCase(table);
	}

	boolean onlyReads() {
		return this.statement.kind().returnsRows() && !changesRows();
	}

	void told(Response.Result result) {
		this.result = result;
	}

	void told(RowStream stream) {
		RowsDigest digest = new RowsDigest();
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

	void violated() {
		this.violated = !hasSucceeded();
	}

	/**
	 * Return whether the statement has violated a constraint. Such a statement may have
	 * changed rows, unlike others that fail.
	 */
	boolean hasViolated() {
		return this.violated;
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
