#ifndef DQLITE4J_BTREE_ROWS_IMPL_H
#define DQLITE4J_BTREE_ROWS_IMPL_H

/* Implements btree_rows.h, and the hooks of the edit watched-rows. It becomes the end of SQLite's amalgamation. */

#include "btree_rows.h"

#include "btree_ids_impl.h"
#include "btree_keys_impl.h"
#include "btree_locks_impl.h"
#include "btree_tables_impl.h"
#include "btree_redo_impl.h"
#include "btree_pages_impl.h"
#include "btree_traces_impl.h"

/* Returns the watcher if it wants to know this much about a b-tree. */
static struct row_watcher *rowsWatcher(sqlite3 *db, const Btree *btree, enum watch_level level)
{
	struct row_watcher *watcher = db->pRowWatcher;
	return watcher != NULL && watcher->level >= level && btree == db->aDb[0].pBt ? watcher : NULL;
}

/* On own pages, it needs no keys, but may refuse a statement all the same. */
static struct row_watcher *rowsRefuser(sqlite3 *db)
{
	return rowsWatcher(db, db->aDb[0].pBt, pagesAreOwn(db) ? WATCH_COUNTERS : WATCH_KEYS);
}

static int rowsWriteOtherwise(sqlite3 *db)
{
	struct row_watcher *watcher = rowsRefuser(db);
	return watcher != NULL ? watcher->writes_otherwise(watcher) : SQLITE_OK;
}

/* Each change of a page passes here, so a way of writing that we don't know can't go unnoticed. A COMMIT has nothing left to put back. */
static int rowsWritePage(sqlite3 *db)
{
	return db->pRowWatcher->is_reported || db->nVdbeWrite == 0 || pagesAreOwn(db) ? SQLITE_OK : rowsWriteOtherwise(db);
}

static int rowsAvoidShortcuts(sqlite3 *db)
{
	struct row_watcher *watcher = db->pRowWatcher;
	if (watcher == NULL || (db->mDbFlags & DBFLAG_Vacuum) != 0) {
		return false;
	}
	watcher->has_shortcuts |= !watcher->avoids_shortcuts;
	return watcher->avoids_shortcuts;
}

void btree_rows_avoid_shortcuts(sqlite3 *db, bool avoids)
{
	struct row_watcher *watcher = db->pRowWatcher;
	watcher->avoids_shortcuts = avoids;
	if (avoids && watcher->has_shortcuts) {
		watcher->has_shortcuts = false;
		sqlite3ExpirePreparedStatements(db, 1);
	}
}

static int rowsReport(const Vdbe *program, struct watched_tree *tree, struct row_change change, const void *data, u32 zeros)
{
	struct row_watcher *watcher = program->db->pRowWatcher;
	change.is_nested = program->pFrame != NULL;
	change.root = tree->root;
	change.is_index = tree->index != NULL;
	change.is_row = rowsAreIn(tree);
	if (change.action == ROW_PUT || change.action == ROW_REMOVE) {
		change.key = change.is_index ? rowsKeyOfEntry(watcher, tree, data, change.size) : rowsKeyOfRowid(watcher, tree->root, change.rowid);
	}
	return watcher->changes(watcher, &change, data, zeros);
}

static int rowsReportInsert(const Vdbe *program, struct row_watcher *watcher, const VdbeOp *op, const BtCursor *cursor, const BtreePayload *row)
{
	sqlite3 *db = program->db;
	const Table *counters = db->aDb[0].pSchema->pSeqTab;
	const bool is_counter = counters != NULL && pagesRoot(cursor->pBtree, counters->tnum) == cursor->pgnoRoot;
	/* SQL that names sqlite_sequence sets more flags. */
	const bool raises = is_counter && op->p5 == OPFLAG_APPEND;
	if (raises) {
		const struct counter_row counter = rowsReadCounter(row->pData, (u32)row->nData);
		watcher->counts(watcher, btree_rows_counter(watcher, counter.name, counter.length), counter.value);
	}
	/* The counters of others are put back by their names. So any write of one is harmless, unless it is to be put back itself. */
	if (watcher->level < (is_counter ? WATCH_CHANGES : WATCH_KEYS)) {
		return SQLITE_OK;
	}
	struct watched_tree *tree = rowsTree(db, cursor->pgnoRoot);
	const bool appends = tree != NULL && tree->is_appended;
	if (tree == NULL || (op->p5 & OPFLAG_PREFORMAT) != 0 || is_counter != raises || (appends && (op->p5 & OPFLAG_APPEND) == 0)) {
		return watcher->writes_otherwise(watcher);
	}
	if (tree->index != NULL) {
		return rowsReport(program, tree, (struct row_change){ .action = ROW_PUT, .size = (u32)row->nKey }, row->pKey, 0);
	}
	const struct row_change change = { .action = raises ? COUNTER_RAISE : appends ? ROW_APPEND : ROW_PUT,
					   .rowid = row->nKey,
					   .size = (u32)row->nData + (u32)row->nZero };
	return rowsReport(program, tree, change, row->pData, (u32)row->nZero);
}

static int rowsInsert(Vdbe *program, const VdbeOp *op, BtCursor *cursor, const BtreePayload *row, int flags, int seek_result)
{
	struct row_watcher *watcher = rowsWatcher(program->db, cursor->pBtree, WATCH_COUNTERS);
	if (watcher == NULL) {
		return sqlite3BtreeInsert(cursor, row, flags, seek_result);
	}
	int rc = pagesChangeAppended(cursor, (op->p5 & (OPFLAG_APPEND | OPFLAG_PREFORMAT)) == OPFLAG_APPEND ? row : NULL);
	if (rc != SQLITE_NOTFOUND) {
		return rc;
	}
	rc = rowsReportInsert(program, watcher, op, cursor, row);
	watcher->is_reported = true;
	rc = rc == SQLITE_OK ? sqlite3BtreeInsert(cursor, row, flags, seek_result) : rc;
	watcher->is_reported = false;
	return rc;
}

static int rowsReportDelete(const Vdbe *program, struct row_watcher *watcher, BtCursor *cursor)
{
	sqlite3 *db = program->db;
	const Table *counters = db->aDb[0].pSchema->pSeqTab;
	if (counters != NULL && counters->tnum == cursor->pgnoRoot) {
		return watcher->level == WATCH_CHANGES ? watcher->writes_otherwise(watcher) : SQLITE_OK;
	}
	struct watched_tree *tree = rowsTree(db, cursor->pgnoRoot);
	if (tree == NULL) {
		return watcher->writes_otherwise(watcher);
	}
	if (tree->index == NULL) {
		watcher->has_removed_appended |= tree->is_appended;
		return rowsReport(program, tree, (struct row_change){ .action = ROW_REMOVE, .rowid = sqlite3BtreeIntegerKey(cursor) }, NULL, 0);
	}
	Mem entry;
	int rc = rowsReadEntry(db, cursor, &entry);
	if (rc == SQLITE_OK) {
		const struct row_change change = { .action = ROW_REMOVE, .size = (u32)entry.n, .parent = rowsKeyOfParent(watcher, tree->index, &entry) };
		rc = rowsReport(program, tree, change, entry.z, 0);
	}
	sqlite3VdbeMemRelease(&entry);
	return rc;
}

static int rowsDelete(Vdbe *program, BtCursor *cursor, u8 flags)
{
	struct row_watcher *watcher = rowsWatcher(program->db, cursor->pBtree, WATCH_KEYS);
	int rc = pagesChangeAppended(cursor, NULL);
	if (rc != SQLITE_NOTFOUND) {
		return rc;
	}
	if (watcher == NULL || (cursor->eState != CURSOR_VALID && cursor->eState < CURSOR_REQUIRESEEK)) {
		return sqlite3BtreeDelete(cursor, flags);
	}
	rc = restoreCursorPosition(cursor);
	if (rc != SQLITE_OK || cursor->eState != CURSOR_VALID) {
		return rc;
	}
	rc = rowsReportDelete(program, watcher, cursor);
	watcher->is_reported = true;
	rc = rc == SQLITE_OK ? sqlite3BtreeDelete(cursor, flags) : rc;
	watcher->is_reported = false;
	return rc;
}

static int rowsMeet(sqlite3 *db, BtCursor *cursor)
{
	struct row_watcher *watcher = rowsWatcher(db, cursor->pBtree, WATCH_KEYS);
	if (watcher == NULL || (cursor->curFlags & BTCF_WriteFlag) == 0) {
		return SQLITE_OK;
	}
	struct watched_tree *tree = rowsTree(db, cursor->pgnoRoot);
	struct watched_tree *table = tree != NULL && tree->index != NULL ? rowsTree(db, tree->index->pTable->tnum) : tree;
	if (table == NULL) {
		return watcher->writes_otherwise(watcher);
	}
	struct row_change change = { .action = KEY_MEET, .root = table->root };
	const int rc = rowsKeyOfRowAt(db, tree, table, cursor, &change.key);
	return rc == SQLITE_OK ? watcher->changes(watcher, &change, NULL, 0) : rc;
}

static int rowsUseKey(sqlite3 *db, const VdbeOp *op, Mem *values)
{
	struct row_watcher *watcher = rowsWatcher(db, db->aDb[0].pBt, WATCH_KEYS);
	if (watcher == NULL) {
		return SQLITE_OK;
	}
	const struct watched_tree *tree = rowsTree(db, (Pgno)op->p2);
	if (tree == NULL) {
		return watcher->writes_otherwise(watcher);
	}
	for (int i = 0; tree->index != NULL && i < tree->index->nKeyCol; i++) {
		if (ExpandBlob(&values[i]) != SQLITE_OK) {
			return SQLITE_NOMEM;
		}
	}
	const struct row_change change = { .action = (u8)op->p1,
					   .root = tree->root,
					   .key = tree->index != NULL ? rowsKeyOfValues(watcher, tree, values) :
									rowsKeyOfRowid(watcher, tree->root, sqlite3VdbeIntValue(values)) };
	return watcher->changes(watcher, &change, NULL, 0);
}

static void rowsRewrite(sqlite3 *db, int begins)
{
	struct row_watcher *watcher = rowsWatcher(db, db->aDb[0].pBt, WATCH_KEYS);
	if (watcher != NULL) {
		watcher->rewrites_row(watcher, begins != 0);
	}
}

static int rowsEndWrites(sqlite3 *db, int rc)
{
	struct row_watcher *watcher = rowsRefuser(db);
	const int refusal = watcher != NULL && (rc == SQLITE_OK || rc == SQLITE_INTERRUPT || (rc & 0xff) == SQLITE_CONSTRAINT) ? watcher->ends_writes(watcher) : SQLITE_OK;
	return refusal != SQLITE_OK ? refusal : rc;
}

static i64 rowsNewRowid(sqlite3 *db, BtCursor *cursor, i64 rowid)
{
	struct row_watcher *watcher = rowsWatcher(db, cursor->pBtree, WATCH_KEYS);
	return watcher != NULL ? watcher->takes_rowid(watcher, cursor->pgnoRoot, rowid) : rowid;
}

static void rowsRollBackTo(Btree *btree, int savepoint)
{
	struct row_watcher *watcher = rowsWatcher(btree->db, btree, WATCH_KEYS);
	if (watcher != NULL) {
		watcher->rolls_back_to(watcher, savepoint);
	}
}

static bool rowsAreCoded(const Parse *parse, const Table *table)
{
	return parse->db->pRowWatcher != NULL && table->pSchema == parse->db->aDb[0].pSchema;
}

static void rowsCodeRewrite(Parse *parse, const Table *table, int begins)
{
	if (rowsAreCoded(parse, table)) {
		sqlite3VdbeAddOp1(parse->pVdbe, OP_RowRewrite, begins);
	}
}

static void rowsSetOldRow(Parse *parse, int registers)
{
	if (parse->db->pRowWatcher != NULL) {
		parse->db->pRowWatcher->old_row = registers;
	}
}

/* Whoever removes the parent of a child that keeps it will meet that child. Without an affinity, 1 and 1.0 may have different parents. */
static void rowsCodeKeptKey(Parse *parse, FKey *key, const int *columns, int new_row)
{
	struct row_watcher *watcher = parse->db->pRowWatcher;
	if (watcher == NULL) {
		return;
	}
	watcher->kept_key = 0;
	bool can_tell = watcher->old_row != 0;
	for (int i = 0; i < key->nCol; i++) {
		can_tell &= sqlite3TableColumnAffinity(key->pFrom, columns[i]) > SQLITE_AFF_BLOB;
	}
	if (!can_tell) {
		return;
	}
	const int changed = sqlite3VdbeMakeLabel(parse);
	watcher->kept_key = ++parse->nMem;
	sqlite3VdbeAddOp2(parse->pVdbe, OP_Integer, false, watcher->kept_key);
	for (int i = 0; i < key->nCol; i++) {
		const int offset = 1 + sqlite3TableColumnToStorage(key->pFrom, (i16)columns[i]);
		sqlite3VdbeAddOp3(parse->pVdbe, OP_Ne, watcher->old_row + offset, changed, new_row + offset);
		sqlite3VdbeChangeP5(parse->pVdbe, SQLITE_JUMPIFNULL);
	}
	sqlite3VdbeAddOp2(parse->pVdbe, OP_Integer, true, watcher->kept_key);
	sqlite3VdbeResolveLabel(parse->pVdbe, changed);
}

static void rowsCodeKey(Parse *parse, enum row_action action, Pgno root, int values)
{
	const int kept_key = parse->db->pRowWatcher->kept_key;
	if (action == KEY_NEED && kept_key != 0) {
		sqlite3VdbeAddOp2(parse->pVdbe, OP_If, kept_key, sqlite3VdbeCurrentAddr(parse->pVdbe) + 2);
	}
	sqlite3VdbeAddOp3(parse->pVdbe, OP_RowKey, action, (int)root, values);
}

/* SQLite counts the violations of deferred keys, so nobody else may add the parent that one of them lacks. */
static void rowsCodeParent(Parse *parse, FKey *key, Table *parent, Index *index, int values, int increment, int is_missing)
{
	const bool is_deferred = key->isDeferred || (parse->db->flags & SQLITE_DeferFKs) != 0;
	if (rowsAreCoded(parse, parent) && increment > 0 && (is_deferred || !is_missing)) {
		rowsCodeKey(parse, is_missing ? KEY_LOCK : KEY_NEED, index != NULL ? index->tnum : parent->tnum, values);
	}
}

/* Explicit locks name a row by its rowid, so a child needs that too. This seeks the parent in place of SQLite, and jumps if it exists. */
static void rowsCodeParentRow(Parse *parse, Table *parent, int cursor, int values, int count, int increment, int if_found)
{
	if (!rowsAreCoded(parse, parent) || increment <= 0 || !HasRowid(parent)) {
		return;
	}
	const int rowid = ++parse->nMem;
	const int search = sqlite3VdbeAddOp4Int(parse->pVdbe, OP_NotFound, cursor, 0, values, count);
	sqlite3VdbeAddOp2(parse->pVdbe, OP_IdxRowid, cursor, rowid);
	rowsCodeKey(parse, KEY_NEED, parent->tnum, rowid);
	sqlite3VdbeGoto(parse->pVdbe, if_found);
	sqlite3VdbeJumpHere(parse->pVdbe, search);
}

static void rowsCodeRow(Parse *parse, Table *table, int cursor, enum row_action action)
{
	if (!rowsAreCoded(parse, table) || IsView(table)) {
		return;
	}
	const Index *key = HasRowid(table) ? NULL : sqlite3PrimaryKeyIndex(table);
	const int values = parse->nMem + 1;
	for (int i = 0; i < (key != NULL ? key->nKeyCol : 1); i++) {
		sqlite3ExprCodeGetColumnOfTable(parse->pVdbe, table, cursor, key != NULL ? key->aiColumn[i] : XN_ROWID, ++parse->nMem);
	}
	rowsCodeKey(parse, action, table->tnum, values);
}

static void rowsCodeLock(Parse *parse, Table *table, int cursor)
{
	rowsCodeRow(parse, table, cursor, KEY_LOCK);
}

static void rowsCodeChild(Parse *parse, Table *table, int cursor)
{
	const int first = sqlite3VdbeCurrentAddr(parse->pVdbe);
	rowsCodeLock(parse, table, cursor);
	if (sqlite3VdbeCurrentAddr(parse->pVdbe) > first) {
		sqlite3VdbeChangeP5(parse->pVdbe, ROWS_OF_CHILD);
	}
}

static void rowsCodeMeet(Parse *parse, Table *table, int cursor)
{
	rowsCodeRow(parse, table, cursor, KEY_MEET);
}

void btree_rows_watch(sqlite3 *db, struct row_watcher *watcher)
{
	if (db->pRowWatcher != NULL) {
		rowsForgetTrees(db);
	}
	db->pRowWatcher = watcher;
	sqlite3BtreePager(db->aDb[0].pBt)->pWatched = watcher != NULL ? db : NULL;
	sqlite3ExpirePreparedStatements(db, 0);
}

int btree_rows_savepoints(sqlite3 *db)
{
	return db->nSavepoint;
}

bool btree_rows_is_idle(sqlite3 *db)
{
	return db->nVdbeActive == 0;
}

bool btree_rows_is_rollback(sqlite3_stmt *stmt)
{
	const Vdbe *program = (const Vdbe *)stmt;
	return !program->explain && program->nOp > 1 && program->aOp[1].opcode == OP_AutoCommit && program->aOp[1].p2 != 0;
}

struct connection_counts btree_rows_counts(sqlite3 *db)
{
	return (struct connection_counts){ db->lastRowid, db->nChange, db->nTotalChange, { db->nDeferredCons, db->nDeferredImmCons } };
}

void btree_rows_set_counts(sqlite3 *db, const struct connection_counts *counts)
{
	db->lastRowid = counts->last_rowid;
	db->nChange = counts->changes;
	db->nTotalChange = counts->total_changes;
	db->nDeferredCons = counts->deferred_violations[0];
	db->nDeferredImmCons = counts->deferred_violations[1];
}

#endif
