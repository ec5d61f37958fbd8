package io.github.dqlite4j.flyway.internal;

import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.FailureOutcome;

/**
 * Says that a failure of Flyway came from the cluster, and has left nothing half done. It
 * travels as a suppressed exception, because callers catch the types of Flyway.
 */
public final class NotAppliedNote extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private NotAppliedNote() {
		super("The cluster has interrupted a transaction, and nothing of it was applied. Run Flyway again", null, false,
				false);
	}

	/**
	 * Add the note, if the driver says that the last transaction was not applied.
	 * @param failure the failure of a step that has committed nothing before
	 */
	public static void addTo(Throwable failure) {
		if (causes(failure)
			.anyMatch((cause) -> cause instanceof SQLException driver && FailureOutcome.of(driver).isNotApplied())) {
			failure.addSuppressed(new NotAppliedNote());
		}
	}

	/**
	 * Return whether a failure or one of its causes has the note.
	 */
	public static boolean isOn(Throwable failure) {
		return causes(failure).flatMap((cause) -> Stream.of(cause.getSuppressed()))
			.anyMatch(NotAppliedNote.class::isInstance);
	}

	private static Stream<Throwable> causes(Throwable failure) {
		return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
	}

}
