package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.rebuild.FormKeys;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Decides whether a column that gets a type also gets its {@link StoredForm}, which
 * changes the values of an older one. A comment before the type decides in any case.
 *
 * @param alteration the statement
 * @param column the column as it is
 */
record ColumnForms(TableAlteration alteration, ColumnDraft column) {

	/**
	 * Return the type for {@code ALTER COLUMN … TYPE}, which converts an older column.
	 * One of times keeps their rule, because only a {@link TimeConversion} can change
	 * that. And one that refers to an older column is like its parent.
	 */
	String ofNewType(Place written) throws SQLException {
		String comment = StoredForm.commentBefore(written);
		String type = written.text();
		if (comment != null) {
			return comment + type;
		}
		StoredForm form = formOf(type);
		if (form == StoredForm.TIME && formOf(this.column.type()) == form) {
			return this.column.form().repeated(type);
		}
		return new FormKeys(this.alteration.catalog()).hasOlderParent(this.alteration.draft(), this.column, form)
				? StoredForm.unformed(type) : type;
	}

	/**
	 * Return the type for MODIFY and CHANGE. They have to repeat it to change anything
	 * else, so an older column stays as it is.
	 */
	String ofNewDefinition(Place written) throws SQLException {
		StoredForm form = formOf(written.text());
		boolean staysOld = form != StoredForm.NONE && isOlder(form) && StoredForm.commentBefore(written) == null;
		return staysOld ? StoredForm.unformed(written.text()) : ofNewType(written);
	}

	/**
	 * Refuse to round the doubles of an older {@code real}. A migration that sets its
	 * type again changes no value on PostgreSQL.
	 */
	void requireNoLostDigits(ColumnDraft next) throws SQLException {
		String name = this.column.name();
		if (next.form() == StoredForm.REAL && isOlder(StoredForm.REAL) && !this.column.isGenerated()
				&& !this.alteration.session()
					.rows("SELECT 1 FROM " + this.alteration.table().qualified() + " WHERE "
							+ StoredForm.losesDigits(Quoting.identifier(name)) + " LIMIT 1")
					.isEmpty()) {
			throw SqlErrors.data("The older column " + this.alteration.name() + "." + name
					+ " has values with more digits than a real keeps. Keep them with the type double precision, or round"
					+ " them with USING " + name + "::real", SqlState.NUMERIC_VALUE_OUT_OF_RANGE);
		}
	}

	private boolean isOlder(StoredForm form) {
		return this.column.form() == StoredForm.NONE && formOf(this.column.type()) == form;
	}

	private static StoredForm formOf(String type) {
		return StoredForm.ofType(JsonColumns.keepingText(type));
	}

}
