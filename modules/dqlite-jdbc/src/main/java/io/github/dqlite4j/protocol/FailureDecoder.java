package io.github.dqlite4j.protocol;

/**
 * Decodes failures. If a query fails while its first rows are produced, as {@code SELECT
 * json('[')} does, the message has the type of a failure but starts with the rows written
 * so far: the number of columns, their names and complete rows.
 */
final class FailureDecoder {

	private FailureDecoder() {
	}

	/**
	 * Decode a failure. The code is found from the end: it is the last word with a zero
	 * byte before the message text, and only the last word of the text has a zero byte.
	 * @param frame a message with the type of a failure
	 * @return the failure
	 * @throws ProtocolException if it is malformed
	 */
	static Response.Failure decode(Frame frame) throws ProtocolException {
		int code = frame.length() - 2 * Words.WORD;
		while (code > 0 && !hasZero(frame, code)) {
			code -= Words.WORD;
		}
		int start = Math.max(code, 0);
		BodyReader body = new BodyReader(new Frame(frame.type(), frame.schema(), frame.buffer(), frame.offset() + start,
				frame.length() - start));
		Response.Failure failure = new Response.Failure(body.getLong(), body.getText());
		body.expectEnd();
		return failure;
	}

	private static boolean hasZero(Frame frame, int at) {
		for (int i = 0; i < Words.WORD; i++) {
			if (frame.buffer()[frame.offset() + at + i] == 0) {
				return true;
			}
		}
		return false;
	}

}
