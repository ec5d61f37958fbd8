package io.github.dqlite4j.flyway;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The effect of a statement on the transaction of its connection.
 */
enum TransactionControl {

	BEGIN, COMMIT, ROLLBACK;

	/**
	 * Determine the effect by the first words of a statement.
	 * @param words the words in upper case
	 * @return the effect, or {@code null} if there is none, as with savepoints
	 */
	static @Nullable TransactionControl of(List<String> words) {
		return switch (words.isEmpty() ? "" : words.get(0)) {
			case "BEGIN" -> BEGIN;
			case "START" -> words.contains("TRANSACTION") ? BEGIN : null;
			case "COMMIT", "END" -> COMMIT;
			case "ROLLBACK" -> words.contains("TO") ? null : ROLLBACK;
			default -> null;
		};
	}

}
