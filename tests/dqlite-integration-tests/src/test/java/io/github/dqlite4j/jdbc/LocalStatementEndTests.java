package io.github.dqlite4j.jdbc;

import java.nio.file.Path;
import java.util.Properties;
import java.util.UUID;

import io.github.dqlite4j.testing.ClosedNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests for the end of statements on the local socket of a node with a secret.
 */
@Tag("slow")
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development")
class LocalStatementEndTests extends AbstractStatementEndTests {

	private static ClosedNode node;

	private final String database = "db" + UUID.randomUUID().toString().substring(0, 8);

	@BeforeAll
	static void startNode(@TempDir Path directory) throws Exception {
		node = ClosedNode.start(directory);
	}

	@AfterAll
	static void stopNode() {
		node.close();
	}

	@Override
	String url() {
		return node.url(this.database) + "?";
	}

	@Override
	Properties credentials() {
		Properties credentials = new Properties();
		credentials.setProperty("password", node.secret().text());
		return credentials;
	}

}
