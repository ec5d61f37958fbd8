package io.github.dqlite4j.oracle;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.testing.Message;
import io.github.dqlite4j.testing.Relay;

/**
 * Tells whether an edit of the planner changes the program that SQLite makes of a case.
 * The driver only asks for the plan of a translation, which many edits leave alone. So a
 * relay turns its {@code EXPLAIN QUERY PLAN} into {@code EXPLAIN}.
 */
final class QueryPrograms implements AutoCloseable {

	private static final String EXPLAIN = "explain ";

	private static final String PLAN = "query plan ";

	private final Relay<Relay.Link> relay;

	private final String url;

	QueryPrograms(String url) throws IOException {
		String node = URI.create(url.substring("jdbc:".length())).getAuthority();
		this.relay = Relay.to(node, Link::new);
		this.url = url.replace(node, this.relay.address());
	}

	QuerySession connect() throws SQLException {
		return new QuerySession(DriverManager.getConnection(this.url), false);
	}

	/**
	 * Return the program of a case.
	 * @param session one from {@link #connect}
	 */
	static List<String> program(QuerySession session, QueryCase question, List<Optimization> used) throws SQLException {
		session.use(used);
		return session.explain(EXPLAIN + PLAN, question);
	}

	@Override
	public void close() throws IOException {
		this.relay.close();
	}

	private static final class Link implements Relay.Link {

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			Message.forwardVersion(client, node);
			for (Message request = Message.read(client); request != null; request = Message.read(client)) {
				ByteBuffer body = request.body();
				int start = StandardCharsets.ISO_8859_1.decode(request.body()).toString().indexOf(EXPLAIN + PLAN);
				if (start >= 0) {
					body.put(start + EXPLAIN.length(), " ".repeat(PLAN.length()).getBytes(StandardCharsets.ISO_8859_1));
				}
				request.writeTo(node);
			}
		}

	}

}
