package io.github.dqlite4j.jdbc.internal.definitions.rebuild;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;

/**
 * Lets a new column refer to an older one of its type. The engine compares what is
 * stored, and that parent may hold {@code 'AB '}, which a {@code char(3)} with its
 * {@link StoredForm} could not. So the child loses its mark, and is like its parent until
 * both are converted.
 *
 * @param catalog the tables
 */
public record FormKeys(StoredSchema catalog) {

	/**
	 * Take the mark from the columns of new keys whose parents lack it.
	 */
	public void align(List<ForeignKey> keys) throws SQLException {
		for (ForeignKey key : keys) {
			StoredTable parent = this.catalog.find(key.parentName());
			if (parent != null && parent.object().isPlainTable()) {
				align(key, new TableDraft(parent.object()));
			}
		}
	}

	private void align(ForeignKey key, TableDraft parent) throws SQLException {
		StoredTable table = this.catalog.get(key.childName());
		TableDraft child = new TableDraft(table.object());
		boolean changes = false;
		for (int i = 0; key.fits(parent) && i < key.columns().size(); i++) {
			ColumnDraft column = child.column(key.columns().get(i));
			if (isOlder(parent.column(key.targets(parent).get(i)), column.form())) {
				column.dropForm();
				changes = true;
			}
		}
		if (changes) {
			new Rebuild(this.catalog, table, child, table.indexes(), Map.of()).run();
			// it may be a parent too
			align(this.catalog.referencesTo(this.catalog.get(key.childName())));
		}
	}

	/**
	 * Return whether a column refers to one that lacks a form.
	 * @param child the table of the column, as a statement has changed it so far
	 */
	public boolean hasOlderParent(TableDraft child, ColumnDraft column, StoredForm form) throws SQLException {
		for (ForeignKey key : form.isSimple() ? child.references() : List.<ForeignKey>of()) {
			StoredTable stored = this.catalog.find(key.parentName());
			TableDraft parent = key.parent().equalsIgnoreCase(child.table().name()) ? child
					: (stored != null && stored.object().isPlainTable()) ? new TableDraft(stored.object()) : null;
			for (int i = 0; parent != null && key.fits(parent) && i < key.columns().size(); i++) {
				ColumnDraft target = parent.column(key.targets(parent).get(i));
				if (column.is(key.columns().get(i)) && target != column && isOlder(target, form)) {
					return true;
				}
			}
		}
		return false;
	}

	private static boolean isOlder(ColumnDraft parent, StoredForm form) {
		return form.isSimple() && parent.form() == StoredForm.NONE && StoredForm.ofType(parent.type()) == form;
	}

}
