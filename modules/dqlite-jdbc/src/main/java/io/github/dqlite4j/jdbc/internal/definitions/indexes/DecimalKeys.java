package io.github.dqlite4j.jdbc.internal.definitions.indexes;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.alter.Rebuild;
import io.github.dqlite4j.jdbc.internal.definitions.model.Catalog;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.Draft;
import io.github.dqlite4j.jdbc.internal.definitions.model.Name;
import io.github.dqlite4j.jdbc.internal.definitions.model.Reference;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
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
public record DecimalKeys(Catalog catalog) {

	/**
	 * Trim the columns of keys that are new or have a new type.
	 */
	public void align(List<Reference> keys) throws SQLException {
		for (Reference key : keys) {
			StoredTable table = this.catalog.find(key.parentName());
			if (table != null && table.object().isPlainTable()) {
				align(key, new Draft(table.object()));
			}
		}
	}

	private void align(Reference key, Draft parent) throws SQLException {
		Draft child = new Draft(this.catalog.get(key.childName()).object());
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

	private void trim(Name name, String column) throws SQLException {
		StoredTable table = this.catalog.get(name);
		Draft draft = new Draft(table.object());
		SqlType type = type(draft, column);
		if (!type.isWide() || WideDecimals.lacksTrailingZeros(type) || draft.column(column).isGenerated()) {
			return;
		}
		Clause check = Clause.ofTable(WideDecimals.trimCheck(column));
		draft.constraints().add(check);
		boolean converts = !this.catalog.session()
			.rows("SELECT 1 FROM " + table.qualified() + " WHERE NOT (" + check.expression() + ") LIMIT 1")
			.isEmpty();
		if (converts && table.triggers().stream().anyMatch(SchemaObject::isOfVersions)) {
			this.catalog.session().beforeConverting(table.name());
			table = this.catalog.get(name);
		}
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
	public static String copied(Draft table, String column) throws SQLException {
		String name = Name.list(List.of(column));
		return type(table, column).isTrimmed() ? DecimalTexts.trimmed(name) : name;
	}

	private static SqlType type(Draft table, String column) throws SQLException {
		SqlType type = SqlType.declared(table.column(column).type());
		return table.constraints().stream().anyMatch((clause) -> WideDecimals.isTrimCheck(clause.node(), column))
				? type.withWidth(SqlType.Width.TRIMMED) : type;
	}

}
