package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.sequences.OwnedSequences;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.types.EnumTypes;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;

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
	 * Return whether a new column gets the form that its type has.
	 */
	boolean gives(StoredForm form) throws SQLException;

	/**
	 * Return whether a new column can ignore the case of all letters.
	 */
	boolean knowsAllCases() throws SQLException;

	/**
	 * Return whether new texts get the alphabetical order.
	 */
	boolean sortsAlphabetically() throws SQLException;

	/**
	 * Return whether this translation is the one to store. Only that may refuse a name,
	 * so that {@code IF NOT EXISTS} skips a table with any types.
	 */
	default boolean createsTable() {
		return true;
	}

	static SchemaLookup of(SchemaSession session) {
		return new SchemaLookup() {

			private @Nullable Boolean alphabetical;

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

			@Override
			public boolean gives(StoredForm form) throws SQLException {
				return session.allHaveForms() && (form != StoredForm.TIME || NewTimeColumns.areMarked(session));
			}

			@Override
			public boolean knowsAllCases() throws SQLException {
				return session.allHaveForms();
			}

			@Override
			public boolean sortsAlphabetically() throws SQLException {
				if (this.alphabetical == null) {
					this.alphabetical = session.sortsAlphabetically();
				}
				return this.alphabetical;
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
		public boolean createsTable() {
			this.asked = true;
			return false;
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

		@Override
		public boolean knowsAllCases() {
			this.asked = true;
			return false;
		}

		@Override
		public boolean gives(StoredForm form) {
			this.asked = true;
			return false;
		}

		@Override
		public boolean sortsAlphabetically() {
			this.asked = true;
			return false;
		}

	}

}
