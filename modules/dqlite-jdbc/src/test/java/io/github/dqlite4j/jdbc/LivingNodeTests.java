package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.ScriptedServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a broken connection to a living node gets no statement refused.
 */
class LivingNodeTests extends ScriptedTests {

	@Test
	void abortIsNoCrash() throws Exception {
		ScriptedServer server = server();
		for (int i = 0; i < 2; i++) {
			Connection connection = connect(server);
			server.on("SELECT aborted", (call) -> {
				// like a node that has no room for another connection
				server.always("LEADER", Answer.cut());
				try {
					connection.abort(Runnable::run);
				}
				catch (SQLException ex) {
					throw new IOException(ex);
				}
			});
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> read(connection, "SELECT aborted"));
			server.reset();
		}
		assertThat(read(connect(server), "SELECT aborted")).containsExactly(1L);
	}

	@Test
	void slowNodeHasNotCrashed() throws Exception {
		ScriptedServer server = server();
		server.on("SELECT slow", Answer.cut(), (call) -> {
			server.on("LEADER", Answer.stall());
			Answer.cut().run(call);
		});
		assertThat(read(connect(server), "SELECT slow")).containsExactly(1L);
	}

}
