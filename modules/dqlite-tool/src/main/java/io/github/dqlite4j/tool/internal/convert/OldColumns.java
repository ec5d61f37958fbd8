package io.github.dqlite4j.tool.internal.convert;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.internal.findings.Finding;

/**
 * Says which columns an earlier release has stored in another way than a new one is, and
 * what they become.
 */
final class OldColumns {

	private static final String PRINTED = "gets the text that PostgreSQL prints";

	private final boolean keepsOrder;

	private final TimeOptions times;

	private final @Nullable Statements database;

	private final List<Finding> questions = new ArrayList<>();

	/**
	 * Find the old columns of a schema, without their new values.
	 */
	OldColumns() {
		this(false, new TimeOptions(), null);
	}

	/**
	 * Find the old columns of a database.
	 * @param keepsOrder whether texts keep the order of their code points
	 */
	OldColumns(boolean keepsOrder, TimeOptions times, @Nullable Statements database) {
		this.keepsOrder = keepsOrder;
		this.times = times;
		this.database = database;
	}

	/**
	 * Return what the owner has yet to say about the columns so far.
	 */
	List<Finding> questions() {
		return this.questions;
	}

	/**
	 * Return the conversions of a table. The history of Flyway or Liquibase needs none.
	 */
	List<ColumnConversion> of(Table table) throws SQLException {
		TableDefinition definition = TableDefinition.parse(table.sql());
		if (!DatabaseOrder.isOfApplication(definition)) {
			return List.of();
		}
		Map<String, String> unsorted = new HashMap<>();
		if (!this.keepsOrder) {
			DatabaseOrder.unmarkedColumns(definition)
				.forEach((column) -> unsorted.put(column.name(), column.type().place().text()));
		}
		List<ColumnConversion> conversions = new ArrayList<>();
		for (Table.Column column : table.columns()) {
			ColumnConversion conversion = ofType(table, column);
			String type = unsorted.get(column.name());
			if (type != null) {
				String effect = "gets the alphabetical order";
				conversion = (conversion != null)
						? new ColumnConversion(column.name(), effect + ", and " + conversion.effect(),
								conversion.type() + " " + DatabaseOrder.MARK, conversion.value())
						: new ColumnConversion(column.name(), effect, type + " " + DatabaseOrder.MARK, null);
			}
			if (conversion != null) {
				conversions.add(conversion);
			}
		}
		return conversions;
	}

	/**
	 * Return the COLLATE that a column would lose with a new type, after a blank.
	 */
	private static String ownOrder(Table table, Table.Column column) throws SQLException {
		String name = table.collation(column);
		return (name != null && CollationNames.hasExactEquality(name))
				? " " + new TableDraft(table.name(), table.sql()).column(column.name()).text(Constraint.Kind.COLLATE)
				: "";
	}

	private @Nullable ColumnConversion ofType(Table table, Table.Column column) throws SQLException {
		String value = (column.generated() || this.database == null) ? null : Quoting.name(column.name());
		if (column.type().kind().isTemporal()) {
			return this.times.of(column, this.database, this.questions);
		}
		if (CitextColumn.isOld(table, column)) {
			return new ColumnConversion(column.name(), "ignores the case of all letters", column.declaredType(), null);
		}
		if (JsonColumns.lacksForm(column)) {
			return new ColumnConversion(column.name(), PRINTED, "jsonb", value);
		}
		if (!JsonColumns.keepingText(column.declaredType()).equals(column.declaredType())) {
			return new ColumnConversion(column.name(), "keeps a document that is a number as its text", "json", value);
		}
		StoredForm form = StoredForm.ofType(column.declaredType());
		if (form.isSimple() && column.type().form() != form) {
			return new ColumnConversion(column.name(), switch (form) {
				case REAL -> "is rounded to a float";
				case CHAR -> "loses the blanks at its end";
				default -> PRINTED;
			}, form.marked(column.declaredType()) + ((form == StoredForm.CHAR) ? ownOrder(table, column) : ""), value);
		}
		return null;
	}

}
