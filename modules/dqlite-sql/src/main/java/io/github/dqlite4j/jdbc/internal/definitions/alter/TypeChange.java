package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TypeConversion;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Reference;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;

/**
 * A column whose type an ALTER TABLE has given anew.
 *
 * @param table the name of its table
 * @param before the column as it is stored
 * @param after the column in the draft
 */
record TypeChange(String table, ColumnDraft before, ColumnDraft after) {

	String name() {
		return this.after.name();
	}

	SqlType former() {
		return SqlType.declared(this.before.markedType());
	}

	SqlType next() {
		return SqlType.declared(this.after.markedType());
	}

	/**
	 * Return whether the column becomes a wide decimal, or is no longer one.
	 */
	boolean isOfWidth() {
		return former().isWide() != next().isWide();
	}

	/**
	 * Return whether the column has only got the type, form and collation that it had.
	 */
	boolean isNone() {
		String from = this.before.markedType();
		String to = this.after.markedType();
		return former().equals(next()) && (from.equalsIgnoreCase(to) || TypeConversion.keepsValues(from, to))
				&& this.after.labels().equals(this.before.labels()) && keepsCollation();
	}

	private boolean keepsCollation() {
		return this.before.text(Kind.COLLATE).equals(this.after.text(Kind.COLLATE));
	}

	/**
	 * Return whether an expression without an original is to be translated again. That is
	 * so unless the change cannot give its values another meaning, as with more labels,
	 * or another length of a text. Such a change must not fail for a definition that an
	 * earlier release has accepted.
	 */
	boolean isOfType() {
		boolean staysText = former().kind() == SqlType.Kind.TEXT && next().kind() == SqlType.Kind.TEXT
				&& former().form() == next().form() && this.before.labels().isEmpty() == this.after.labels().isEmpty()
				&& keepsCollation();
		return !staysText
				&& !(former().equals(next()) && this.after.labels().equals(this.before.labels()) && keepsCollation());
	}

	/**
	 * Return whether the values become others for SQL that was made for the old type.
	 */
	boolean isOfValues() {
		return former().kind() != next().kind() || former().scale() != next().scale() || isOfWidth()
				|| !this.after.labels().equals(this.before.labels());
	}

	/**
	 * Return an expression that goes on taking the column for a text if it was a VARCHAR.
	 * PostgreSQL has cast it, so {@code code <> ''} still holds for a UUID.
	 */
	String withCasts(String written) throws SQLException {
		String start = "SELECT ";
		boolean leavesTexts = TypeName.parse(this.before.type()).name().matches("VARCHAR|CHARACTER VARYING")
				&& (next().kind() != SqlType.Kind.TEXT || !this.after.labels().isEmpty());
		List<Reference> references = leavesTexts ? Reference.in(start + written) : null;
		if (references == null) {
			return written;
		}
		Splice text = new Splice(new Place(start + written, start.length(), start.length() + written.length()));
		references.stream()
			.filter((reference) -> reference.parts().getLast().equalsIgnoreCase(name()))
			.forEach((reference) -> text.put(reference.place(), reference.place().text() + "::text"));
		return text.text();
	}

	boolean isOfLabels() {
		return !this.before.labels().isEmpty() && !this.after.labels().isEmpty()
				&& !this.after.labels().equals(this.before.labels());
	}

	/**
	 * Give the new labels to the comparisons in SQL that was stored without its original.
	 * Those of another enum with the same labels look alike.
	 * @param definition what an error calls the SQL
	 */
	String relabeled(String definition, String stored, TableDraft draft) throws SQLException {
		if (!isOfLabels() || !ColumnChange.mentions(stored, name())) {
			return stored;
		}
		String sql = SortKeys.relabeled(stored, this.before.labels(), this.after.labels());
		for (ColumnDraft other : sql.equals(stored) ? List.<ColumnDraft>of() : draft.columns()) {
			if (other.labels().equals(this.before.labels()) && !other.type().equals(this.after.type())
					&& ColumnChange.mentions(stored, other.name())) {
				throw refusal(definition, "which also uses " + other.name() + " of an enum with the same labels");
			}
		}
		return sql;
	}

	SQLException refusal(String definition, String reason) {
		return SqlErrors.state(message(definition, reason), SqlState.NOT_SUPPORTED);
	}

	/**
	 * Return the error for a definition that does not fit the new type.
	 */
	SQLException refusal(String definition, SQLException cause) {
		String message = message(definition, "which would be refused (" + cause.getMessage() + ")");
		return (cause instanceof SQLSyntaxErrorException)
				? new SQLSyntaxErrorException(message, cause.getSQLState(), cause)
				: (cause instanceof SQLDataException) ? new SQLDataException(message, cause.getSQLState(), cause)
						: new SQLFeatureNotSupportedException(message, cause.getSQLState(), cause);
	}

	private String message(String definition, String reason) {
		return "The type of " + this.table + "." + name() + " can't be changed beside the " + definition + ", " + reason
				+ ". Drop that first, and define it again afterwards";
	}

}
