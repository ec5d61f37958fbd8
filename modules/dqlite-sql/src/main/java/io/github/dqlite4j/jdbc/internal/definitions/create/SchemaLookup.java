package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.sequences.OwnedSequences;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.types.EnumTypes;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * What the translation of a table may have to know besides its text.
 */
public interface SchemaLookup {

	/**
	 * Return the labels of an enum, or {@code null} if there is none of this name.
	 */
	@Nullable List<String> labels(String type) throws SQLException;

	/**
	 * Return the name for the sequence of a serial column.
	 */
	String freeSequenceName(String wanted) throws SQLException;

	/**
	 * Return whether new decimals keep all their digits.
	 */
	boolean widensDecimals();

	/**
	 * Warn of a construct when the statement runs.
	 */
	default void tolerate(String construct, String remedy) {
		Refusals.warn(construct, remedy);
	}

	/**
	 * Warn of a default that is a text, but none of the labels of its column.
	 * @param labels those of its enum; none for another type
	 */
	default void warnOfLabel(String column, @Nullable Expression value, List<String> labels) {
		String label = (value != null) ? Defaults.text(value) : null;
		if (label != null && !labels.isEmpty() && !labels.contains(label)) {
			tolerate("The default " + Quoting.literal(label) + " of " + column,
					"it is no label of the enum, so an insert that needs it fails: use one of "
							+ labels.stream().map(Quoting::literal).collect(Collectors.joining(", ")));
		}
	}

	static SchemaLookup of(SchemaSession session) {
		return new SchemaLookup() {

			@Override
			public @Nullable List<String> labels(String type) throws SQLException {
				return new EnumTypes(session).labels(type);
			}

			@Override
			public String freeSequenceName(String wanted) throws SQLException {
				return OwnedSequences.freeName(session, wanted);
			}

			@Override
			public boolean widensDecimals() {
				return session.hasFunctions();
			}

		};
	}

	/**
	 * Knows nothing, and notes whether it was asked.
	 */
	final class Unknown implements SchemaLookup {

		private boolean asked;

		boolean wasAsked() {
			return this.asked;
		}

		@Override
		public void tolerate(String construct, String remedy) {
			this.asked = true;
		}

		@Override
		public @Nullable List<String> labels(String type) {
			this.asked = true;
			return null;
		}

		@Override
		public String freeSequenceName(String wanted) {
			this.asked = true;
			return wanted;
		}

		@Override
		public boolean widensDecimals() {
			this.asked = true;
			return false;
		}

	}

}
