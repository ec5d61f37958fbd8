package io.github.dqlite4j.node.internal.transport;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * An open connection to a node. Not thread-safe.
 *
 * @param input the data from the node
 * @param output the data to the node
 * @param connection closes both
 */
public record NodeChannel(InputStream input, OutputStream output, Closeable connection) implements Closeable {

	@Override
	public void close() throws IOException {
		this.connection.close();
	}

}
