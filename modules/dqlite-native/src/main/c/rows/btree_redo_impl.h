#ifndef DQLITE4J_BTREE_REDO_IMPL_H
#define DQLITE4J_BTREE_REDO_IMPL_H

/* A part of btree_rows_impl.h: drops the pages of a transaction, and puts its changes back. No SQL runs, so no trigger fires again. */

/* A row of sqlite_sequence. The name points into its record. */
struct counter_row {
	const char *name;
	int length;
	i64 value;
};

static struct counter_row rowsReadCounter(const void *record, u32 size)
{
	const Mem name = rowsColumn(record, size, 0);
	const Mem value = rowsColumn(record, size, 1);
	return (struct counter_row){ .name = (name.flags & MEM_Str) != 0 ? name.z : "",
				     .length = (name.flags & MEM_Str) != 0 ? name.n : 0,
				     .value = (value.flags & MEM_Int) != 0 ? value.u.i : SMALLEST_INT64 };
}

uint32_t btree_rows_schema(sqlite3 *db)
{
	u32 cookie = 0;
	if (sqlite3BtreeTxnState(db->aDb[0].pBt) != SQLITE_TXN_NONE) {
		sqlite3BtreeGetMeta(db->aDb[0].pBt, BTREE_SCHEMA_VERSION, &cookie);
	}
	return cookie;
}

void btree_rows_drop_pages(sqlite3 *db)
{
	sqlite3BtreeRollback(db->aDb[0].pBt, SQLITE_OK, 0);
}

static int rowsArePrivate(const sqlite3 *db)
{
	return db != NULL && db->pRowWatcher->private.query != NULL;
}

static i64 rowsCachedPages(sqlite3 *db)
{
	return sqlite3PcachePagecount(sqlite3BtreePager(db->aDb[0].pBt)->pPCache);
}

void btree_rows_begin_private(sqlite3_stmt *query, size_t most_bytes)
{
	sqlite3 *db = sqlite3_db_handle(query);
	db->pRowWatcher->private.query = query;
	db->pRowWatcher->private.most_pages = rowsCachedPages(db) + (i64)(most_bytes / (size_t)sqlite3BtreeGetPageSize(db->aDb[0].pBt));
}

void btree_rows_end_private(sqlite3 *db)
{
	if (rowsArePrivate(db)) {
		btree_rows_drop_pages(db);
		db->pRowWatcher->private.query = NULL;
	}
}

/* SQLite would open all savepoints at once, before the changes that they follow. */
static int rowsBeginWriting(sqlite3 *db)
{
	const int savepoints = db->nSavepoint;
	db->nSavepoint = 0;
	const int rc = sqlite3BtreeBeginTrans(db->aDb[0].pBt, 1, NULL);
	db->nSavepoint = savepoints;
	return rc;
}

int btree_rows_begin_redo(sqlite3 *db)
{
	int rc = rowsBeginWriting(db);
	char *error = NULL;
	rc = rc == SQLITE_OK && !DbHasProperty(db, 0, DB_SchemaLoaded) ? sqlite3Init(db, &error) : rc;
	sqlite3DbFree(db, error);
	return rc;
}

int btree_rows_redo_savepoints(sqlite3 *db, int count)
{
	return rowsArePrivate(db) ? SQLITE_OK : sqlite3PagerOpenSavepoint(sqlite3BtreePager(db->aDb[0].pBt), count);
}

/* The search comes first, so that the trace can tell a new row from a changed one. */
static int rowsPut(BtCursor *cursor, i64 rowid, BtreePayload row)
{
	int order;
	row.nKey = rowid;
	const int rc = sqlite3BtreeTableMoveto(cursor, rowid, 0, &order);
	return rc == SQLITE_OK ? sqlite3BtreeInsert(cursor, &row, 0, order) : rc;
}

static BtreePayload rowsRecordOf(const struct row_change *change, const void *data)
{
	return (BtreePayload){ .pData = data, .nData = (int)change->size };
}

static int rowsAppend(BtCursor *cursor, BtreePayload row)
{
	int is_empty;
	const int rc = sqlite3BtreeLast(cursor, &is_empty);
	if (rc != SQLITE_OK) {
		return rc;
	}
	const i64 last = is_empty ? 0 : sqlite3BtreeIntegerKey(cursor);
	return last < LARGEST_INT64 ? rowsPut(cursor, last + 1, row) : SQLITE_FULL;
}

static int rowsAppendTo(sqlite3 *db, Pgno root, const BtreePayload *row)
{
	BtCursor cursor;
	sqlite3BtreeCursorZero(&cursor);
	int rc = sqlite3BtreeCursor(db->aDb[0].pBt, root, BTREE_WRCSR, NULL, &cursor);
	rc = rc == SQLITE_OK ? rowsAppend(&cursor, *row) : rc;
	sqlite3BtreeCloseCursor(&cursor);
	return rc;
}

/* Visits the rows of a table with rowids, until the function fails or returns SQLITE_DONE. */
static int rowsScan(sqlite3 *db, Pgno root, int flags, int (*visit)(void *context, BtCursor *cursor, Mem *record), void *context)
{
	BtCursor cursor;
	int is_empty = true;
	sqlite3BtreeCursorZero(&cursor);
	int rc = sqlite3BtreeCursor(db->aDb[0].pBt, root, flags, NULL, &cursor);
	rc = rc == SQLITE_OK ? sqlite3BtreeFirst(&cursor, &is_empty) : rc;
	while (rc == SQLITE_OK && !is_empty) {
		Mem record;
		rc = rowsReadEntry(db, &cursor, &record);
		rc = rc == SQLITE_OK ? visit(context, &cursor, &record) : rc;
		sqlite3VdbeMemRelease(&record);
		rc = rc == SQLITE_OK ? sqlite3BtreeNext(&cursor, 0) : rc;
	}
	sqlite3BtreeCloseCursor(&cursor);
	return rc == SQLITE_DONE ? SQLITE_OK : rc;
}

/* Returns SQLITE_NOTFOUND if the row of the cursor is another counter. */
static int rowsRaiseAt(sqlite3 *db, BtCursor *cursor, const struct row_change *change, const void *data)
{
	const struct counter_row own = rowsReadCounter(data, change->size);
	Mem record;
	int rc = rowsReadEntry(db, cursor, &record);
	const struct counter_row stored = rc == SQLITE_OK ? rowsReadCounter(record.z, (u32)record.n) : own;
	const bool is_same = stored.length == own.length && memcmp(stored.name, own.name, (size_t)own.length) == 0;
	sqlite3VdbeMemRelease(&record);
	if (rc != SQLITE_OK || !is_same) {
		return rc != SQLITE_OK ? rc : SQLITE_NOTFOUND;
	}
	return stored.value < own.value ? rowsPut(cursor, sqlite3BtreeIntegerKey(cursor), rowsRecordOf(change, data)) : SQLITE_OK;
}

/* Another transaction may have made the first row of this counter, or of another one. */
static int rowsRaise(sqlite3 *db, BtCursor *cursor, const struct row_change *change, const void *data)
{
	int is_missing;
	int rc = sqlite3BtreeTableMoveto(cursor, change->rowid, 0, &is_missing);
	rc = rc != SQLITE_OK ? rc : is_missing ? SQLITE_NOTFOUND : rowsRaiseAt(db, cursor, change, data);
	if (rc != SQLITE_NOTFOUND) {
		return rc;
	}
	for (rc = sqlite3BtreeFirst(cursor, &is_missing); rc == SQLITE_OK && !is_missing; rc = sqlite3BtreeNext(cursor, 0)) {
		const int raised = rowsRaiseAt(db, cursor, change, data);
		if (raised != SQLITE_NOTFOUND) {
			return raised;
		}
	}
	return rc == SQLITE_OK || rc == SQLITE_DONE ? rowsAppend(cursor, rowsRecordOf(change, data)) : rc;
}

/* The row locks should make SQLITE_ABORT impossible. It keeps a mistake in them out of the index. */
static int rowsRedoEntry(struct watched_tree *tree, const struct row_change *change, const void *data)
{
	UnpackedRecord *values = rowsUnpack(tree, data, change->size, tree->order->nKeyField);
	int order;
	const int rc = sqlite3BtreeIndexMoveto(tree->cursor, values, &order);
	if (rc != SQLITE_OK) {
		return rc;
	}
	if (change->action == ROW_REMOVE) {
		return order == 0 ? sqlite3BtreeDelete(tree->cursor, 0) : SQLITE_ABORT;
	}
	const BtreePayload entry = { .pKey = data, .nKey = change->size, .aMem = values->aMem, .nMem = values->nField };
	return order != 0 || rowsAreIn(tree) ? sqlite3BtreeInsert(tree->cursor, &entry, 0, order) : SQLITE_ABORT;
}

static int rowsRemove(BtCursor *cursor, i64 rowid)
{
	int is_missing;
	const int rc = sqlite3BtreeTableMoveto(cursor, rowid, 0, &is_missing);
	return rc != SQLITE_OK ? rc : is_missing ? SQLITE_ABORT : sqlite3BtreeDelete(cursor, 0);
}

static int pagesChangeAppended(const BtCursor *cursor, const BtreePayload *row);

static int rowsRedoAppend(const struct watched_tree *tree, BtreePayload row)
{
	const int rc = pagesChangeAppended(tree->cursor, &row);
	return rc == SQLITE_NOTFOUND ? rowsAppend(tree->cursor, row) : rc;
}

static int rowsOpenCursor(sqlite3 *db, struct watched_tree *tree)
{
	tree->cursor = sqlite3MallocZero((u64)sqlite3BtreeCursorSize());
	return tree->cursor != NULL ? sqlite3BtreeCursor(db->aDb[0].pBt, tree->root, BTREE_WRCSR, tree->order, tree->cursor) : SQLITE_NOMEM;
}

int btree_rows_redo(sqlite3 *db, const struct row_change *change, const void *data)
{
	if (change->action > COUNTER_RAISE) {
		return SQLITE_OK;
	}
	struct watched_tree *tree = rowsTree(db, change->root);
	if (tree == NULL || change->is_index != (tree->index != NULL)) {
		return SQLITE_ABORT;
	}
	if (rowsArePrivate(db)) {
		tree->is_left_out = tree->is_left_out || (tree->cursor == NULL && !rowsMayRead((const Vdbe *)db->pRowWatcher->private.query, tree->table));
		if (tree->is_left_out || rowsCachedPages(db) > db->pRowWatcher->private.most_pages) {
			return tree->is_left_out ? SQLITE_OK : SQLITE_FULL;
		}
	}
	const int rc = tree->cursor == NULL ? rowsOpenCursor(db, tree) : SQLITE_OK;
	if (rc != SQLITE_OK || change->is_index) {
		return rc != SQLITE_OK ? rc : rowsRedoEntry(tree, change, data);
	}
	switch (change->action) {
		case ROW_PUT:
			return rowsPut(tree->cursor, change->rowid, rowsRecordOf(change, data));
		case ROW_REMOVE:
			return rowsRemove(tree->cursor, change->rowid);
		case ROW_APPEND:
			return rowsRedoAppend(tree, rowsRecordOf(change, data));
		default:
			return rowsRaise(db, tree->cursor, change, data);
	}
}

int btree_rows_end_redo(sqlite3 *db, int rv)
{
	struct watched_trees *trees = db->pRowWatcher->trees;
	for (int i = 0; trees != NULL && i < ArraySize(trees->buckets); i++) {
		for (struct watched_tree *tree = trees->buckets[i]; tree != NULL; tree = tree->next) {
			tree->is_left_out = false;
			if (tree->cursor != NULL) {
				sqlite3BtreeCloseCursor(tree->cursor);
				sqlite3_free(tree->cursor);
				tree->cursor = NULL;
			}
		}
	}
	return sqlite3ApiExit(db, rv);
}

#endif
