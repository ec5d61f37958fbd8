package io.github.dqlite4j.jdbc.internal.replay;

import java.io.IOException;
import java.util.List;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;

/**
 * A write that is run only to look at its effect, in a savepoint that is rolled back.
 *
 * @param before the statements that prepare it
 * @param write the write as it is sent
 * @param parameters its values
 * @param query looks at the effect
 * @param last resets what a rollback does not
 */
public record TrialWrite(List<String> before, SqlStatement write, Parameters parameters, String query, String last) {

	private static final String SAVEPOINT = "dqlite4j_trial";

	/**
	 * Run and undo the write.
	 * @return the first column of the query; nothing if a statement was refused
	 * @throws EngineException if the transaction can't go on
	 */
	public List<String> run(Exchanges exchanges) throws IOException, EngineException {
		exchanges.run("SAVEPOINT " + SAVEPOINT);
		List<String> found = observe(exchanges);
		// in this order, the rollback restores the count of deferred violations, which
		// PRAGMA defer_foreign_keys = OFF clears
		exchanges.run(List.of(this.last, "ROLLBACK TO " + SAVEPOINT, "RELEASE " + SAVEPOINT));
		return found;
	}

	private List<String> observe(Exchanges exchanges) throws IOException, EngineException {
		try {
			exchanges.run(this.before);
			if (this.write.kind().returnsRows()) {
				try (RowStream rows = exchanges.session()
					.query(this.write.sql(), this.parameters, exchanges.deadlines())) {
					rows.bufferWrite();
				}
			}
			else {
				exchanges.session().execute(this.write.sql(), this.parameters, exchanges.deadlines().get());
			}
			return exchanges.column(this.query);
		}
		catch (EngineException ex) {
			if (ex.kind().endsSession()) {
				throw ex;
			}
			return List.of();
		}
		catch (NotRepeatableException ex) {
			return List.of();
		}
	}

}
