package io.github.dqlite4j.sample.versions;

import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/**
 * Keeps the saved requests out of commits, merges and resets. An application that always
 * has versions does this in the migration that creates the table.
 */
@Component
@ConditionalOnBooleanProperty("spring.datasource.dqlite.versions.enabled")
class UnversionedTables extends BaseCallback {

	@Override
	public boolean supports(Event event, Context context) {
		return event == Event.BEFORE_MIGRATE;
	}

	@Override
	public void handle(Event event, Context context) {
		new JdbcTemplate(new SingleConnectionDataSource(context.getConnection(), true))
			.update("insert into dolt_ignore values ('saved_request', 1) on conflict do nothing");
	}

}
