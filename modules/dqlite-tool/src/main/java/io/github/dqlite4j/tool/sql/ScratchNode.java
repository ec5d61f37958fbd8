package io.github.dqlite4j.tool.sql;

import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;

import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.tool.cli.TemporaryDirectory;
import org.jspecify.annotations.Nullable;

/**
 * An empty node in this process, which is only started if a command needs it.
 */
final class ScratchNode implements Closeable {

	private @Nullable TemporaryDirectory directory;

	private @Nullable DevelopmentNode node;

	/**
	 * Start the node, and return its address.
	 */
	String start() throws SQLException {
		try {
			this.directory = TemporaryDirectory.create();
			this.node = DevelopmentNode.start(this.directory.path());
			return this.node.address();
		}
		catch (IOException ex) {
			throw new SQLException("The node for an empty copy of the schema can't start: " + ex.getMessage(), ex);
		}
	}

	@Override
	public void close() throws IOException {
		if (this.node != null) {
			this.node.close();
		}
		if (this.directory != null) {
			this.directory.close();
		}
	}

}
