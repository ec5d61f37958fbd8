package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.definitions.create.SchemaLookup;
import io.github.dqlite4j.jdbc.internal.execution.Translated;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.translation.statements.CreateTableAs;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;

/**
 * Runs the steps of a {@link CreateTableAs}: all, or none.
 */
final class TableCopies {

	private TableCopies() {
	}

	static Result run(Runner runner, SqlStatement statement, Call call) throws SQLException {
		SchemaStatements.run(runner, statement, (session) -> {
			// the first step changes the version of the schema, so the node can't check
			// it
			runner.translations().checkSchema(call.deadline());
			Translated translated = runner.translations().of(statement, call.arguments(), call.deadline());
			CreateTableAs copy = translated.translation().copy();
			if (copy == null
					|| !session.rows("SELECT 1 FROM pragma_table_info(?, ?)", copy.name(), copy.schema()).isEmpty()) {
				runner.bindAndSend(translated, call);
				return;
			}
			Parameters parameters = runner.sequenceValues()
				.bind(new Translated(translated.translation(), statement, false, -1), call.arguments(),
						call.deadline());
			Set<StoredForm> given = EnumSet.noneOf(StoredForm.class);
			for (StoredForm form : copy.forms()) {
				if (SchemaLookup.of(session).gives(form)) {
					given.add(form);
				}
			}
			// this only replaces the names of types that the engine would misread
			session.executeWithoutRules(SqlParser.verbatim(copy.definition(given)));
			SqlStatement insert = copy.insert(translated.statement());
			runner.sending(insert);
			runner.executor().execute(insert, parameters, call.deadline());
			session.executeStored(copy.afterInsert());
		}, call.deadline());
		return Result.NO_CHANGES;
	}

}
