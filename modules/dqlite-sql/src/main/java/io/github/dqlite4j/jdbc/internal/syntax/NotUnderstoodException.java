package io.github.dqlite4j.jdbc.internal.syntax;

/**
 * The text is not what the parser knows. The {@link Cursor} stays where that was found.
 */
final class NotUnderstoodException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	NotUnderstoodException() {
		super(null, null, false, false);
	}

}
