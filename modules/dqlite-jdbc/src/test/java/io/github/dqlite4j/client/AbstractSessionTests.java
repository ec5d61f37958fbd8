package io.github.dqlite4j.client;

import java.io.IOException;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.Parameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * A session with a scripted server.
 */
abstract class AbstractSessionTests {

	protected ScriptedServer server;

	protected Session session;

	@BeforeEach
	void open() throws IOException {
		this.server = ScriptedServer.start();
		this.session = TestClusters.open(this.server);
	}

	/**
	 * Run a query in a transaction that it begins.
	 */
	protected final RowStream beginWithQuery(String sql, Parameters parameters) throws IOException, EngineException {
		this.session.beginWithNext();
		return this.session.query(sql, parameters, TestClusters::ample);
	}

	@AfterEach
	void close() throws IOException {
		this.session.close();
		this.server.close();
	}

}
