package io.github.dqlite4j.flyway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.script.Copy;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.flywaydb.core.internal.jdbc.Result;
import org.flywaydb.core.internal.jdbc.Results;
import org.flywaydb.core.internal.sqlscript.Delimiter;
import org.flywaydb.core.internal.sqlscript.ParsedSqlStatement;
import org.flywaydb.core.internal.sqlscript.SqlScriptExecutor;

/**
 * A {@code COPY … FROM stdin} with its rows. It can run more than once, as a callback
 * does.
 */
final class CopyStatement extends ParsedSqlStatement {

	private final Copy copy;

	/**
	 * The script at the end of the statement.
	 */
	private final StatementSplitter data;

	CopyStatement(StatementSplitter.Part part, Copy copy, StatementSplitter script) throws IOException {
		super(0, part.line(), 1, part.text(), Delimiter.SEMICOLON, true, false);
		this.copy = copy;
		this.data = script.fork();
		Copy.rows(script).skip();
	}

	@Override
	public Results execute(JdbcTemplate jdbcTemplate, SqlScriptExecutor sqlScriptExecutor,
			Configuration configuration) {
		Results results = new Results();
		try {
			long count = this.copy.run(jdbcTemplate.getConnection(), Copy.rows(this.data.fork()), () -> {
			});
			results.addResult(new Result(count, null, null, getSql()));
		}
		catch (SQLException ex) {
			results.setException(ex);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return results;
	}

}
