package io.github.dqlite4j.client.internal;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * What became of a commit whose response was lost.
 */
public sealed interface Resolution {

	/**
	 * The outcome of a request that has committed more or less than it was meant to.
	 */
	Unknown INCOMPLETE = new Unknown("the receipt shows a commit, but not how the request ended");

	/**
	 * Decode the response to {@link Request#outcome}.
	 * @return the outcome, or {@code null} if the leader must be asked again
	 */
	static @Nullable Resolution read(RowBatch response) throws ProtocolException {
		NamedRows row = NamedRows.first(response);
		String outcome = row.text("outcome");
		return switch (outcome) {
			case "pending" -> null;
			case "applied" ->
				new Applied(new Response.Result(row.number("rowid"), row.number("changes")), row.number("failure"));
			case "never" -> new Never();
			case "incomplete" -> INCOMPLETE;
			case "forgotten" -> new Unknown("the leader no longer has the receipts of that time");
			case "other history" -> new Unknown("the cluster was recovered or restored since");
			default -> new Unknown("the leader answers '" + outcome + "'");
		};
	}

	/**
	 * The commit is durable.
	 *
	 * @param result {@code last_insert_rowid()} and {@code changes()} of the session
	 * after it
	 * @param failure the code of a violated constraint if the statement has failed and
	 * kept its earlier rows ({@code OR FAIL}), or 0
	 */
	record Applied(Response.Result result, long failure) implements Resolution {
	}

	/**
	 * The request has changed nothing, and never will.
	 */
	record Never() implements Resolution {
	}

	/**
	 * Nobody can tell.
	 *
	 * @param reason why not
	 */
	record Unknown(String reason) implements Resolution {
	}

}
