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
			ColumnDraft target = parent.column(key.targets(parent).get(i));
			if (column.form().isSimple() && target.form() == StoredForm.NONE
					&& StoredForm.ofType(target.type()) == column.form()) {
				column.dropForm();
				changes = true;
			}
		}
		if (changes) {
			new Rebuild(this.catalog, table, child, table.indexes(), Map.of()).run();
		}
	}

}
