package io.github.dqlite4j.sample.idempotency;

/**
 * Thrown when another request was already saved with the same key.
 */
public class KeyReusedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	KeyReusedException() {
		super("An earlier attempt was saved after all, with other values. This one was not saved: "
				+ "look at the data before you send it as a new request");
	}

}
