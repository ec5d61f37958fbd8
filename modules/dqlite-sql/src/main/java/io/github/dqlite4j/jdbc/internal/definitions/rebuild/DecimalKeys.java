package io.github.dqlite4j.jdbc.internal.definitions.rebuild;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Makes foreign keys from and to {@linkplain WideDecimals wide decimals} work. The engine
 * compares their texts, so neither {@code '1.0'} nor the integer 1 would find the parent
 * {@code '1.00'}. Unless both ends have the same fixed scale, the wide ones are therefore
 * {@linkplain SqlType.Width#TRIMMED trimmed}, and all three are stored as {@code 1}.
 *
 * @param catalog the tables
 */
public record DecimalKeys(StoredSchema catalog) {

	/**
	 * Trim the columns of keys that are new or have a new type.
	 */
	public void align(List<ForeignKey> keys) throws SQLException {
		for (ForeignKey key : keys) {
			StoredTable table = this.catalog.find(key.parentName());
			if (table != null && table.object().isPlainTable()) {
				align(key, new TableDraft(table.object()));
			}
		}
	}

	private void align(ForeignKey key, TableDraft parent) throws SQLException {
		TableDraft child = new TableDraft(this.catalog.get(key.childName()).object());
		for (int i = 0; key.fits(parent) && i < key.columns().size(); i++) {
			String column = key.columns().get(i);
			String target = key.targets(parent).get(i);
			SqlType from = type(child, column);
			SqlType to = type(parent, target);
			boolean alike = from.keepsText() && to.keepsText() && WideDecimals.areSpelledAlike(from, to);
			if (!alike && (from.isWide() || to.isWide())) {
				trim(key.parentName(), target);
				trim(key.childName(), column);
			}
		}
	}

	private void trim(ObjectName name, String column) throws SQLException {
		StoredTable table = this.catalog.get(name);
		TableDraft draft = new TableDraft(table.object());
		SqlType type = type(draft, column);
		if (!type.isWide() || WideDecimals.lacksTrailingZeros(type) || draft.column(column).isGenerated()) {
			return;
		}
		Clause check = Clause.ofTable(WideDecimals.trimCheck(column));
		draft.constraints().add(check);
		boolean converts = !this.catalog.session()
			.rows("SELECT 1 FROM " + table.qualified() + " WHERE NOT (" + check.expression() + ") LIMIT 1")
			.isEmpty();
		new Rebuild(this.catalog, table, draft, table.indexes(),
				converts ? Map.of(draft.column(column), Quoting.identifier(column)) : Map.of())
			.run();
		// the other ends of its other keys must follow
		align(draft.references());
		align(this.catalog.referencesTo(table));
	}

	/**
	 * Return the SQL that copies a column into its rebuilt table.
	 */
	public static String copied(TableDraft table, String column) throws SQLException {
		String name = ObjectName.list(List.of(column));
		return type(table, column).isTrimmed() ? DecimalTexts.trimmed(name) : name;
	}

	private static SqlType type(TableDraft table, String column) throws SQLException {
		SqlType type = SqlType.declared(table.column(column).type());
		return table.constraints().stream().anyMatch((clause) -> WideDecimals.isTrimCheck(clause.node(), column))
				? type.withWidth(SqlType.Width.TRIMMED) : type;
	}

}
