#ifndef DQLITE4J_BTREE_IDS_IMPL_H
#define DQLITE4J_BTREE_IDS_IMPL_H

/* Implements btree_ids.h, and the hooks of the edit watched-ids. It becomes a part of SQLite's amalgamation. */

#include "btree_ids.h"
#include "btree_pages.h"

/* P1 of OP_IdCounter, with what its registers hold */
enum counter_event {
	COUNTERS_RESTART, /* nothing */
	COUNTER_RESTARTS, /* the table */
	COUNTER_IS_SET,   /* the table, the old value and the new one */
	COUNTER_MOVES,    /* the table and its new name */
};

/* The register before a counter has the name of its table. The code stays SQLite's, because it decides how much is undone. */
static int idsEnd(Vdbe *program, Mem *counter)
{
	sqlite3VdbeError(program, "[2200H] The IDs of table \"%s\" have reached their maximum of %lld", sqlite3_value_text(counter - 1), LARGEST_INT64);
	return SQLITE_FULL;
}

static int idsGenerate(Vdbe *program, int database, Mem *counter, i64 *id)
{
	struct id_watcher *watcher = program->db->pIdWatcher;
	if (watcher == NULL || database != 0) {
		return SQLITE_OK;
	}
	const char *table = (const char *)sqlite3_value_text(counter - 1);
	int64_t given = *id;
	const int rc = table != NULL ? watcher->generates(watcher, table, &given) : SQLITE_NOMEM;
	*id = given;
	return rc == SQLITE_FULL ? idsEnd(program, counter) : rc;
}

static int idsReport(sqlite3 *db, int event, Mem *values)
{
	struct id_watcher *watcher = db->pIdWatcher;
	if (watcher == NULL || (event != COUNTERS_RESTART && sqlite3_value_type(values) != SQLITE_TEXT)) {
		return SQLITE_OK;
	}
	const char *table = event != COUNTERS_RESTART ? (const char *)sqlite3_value_text(values) : NULL;
	const char *name = event == COUNTER_MOVES ? (const char *)sqlite3_value_text(values + 1) : NULL;
	if (db->mallocFailed) {
		return SQLITE_NOMEM;
	}
	const int rc = btree_pages_use_counter(db, table);
	if (rc != SQLITE_OK) {
		return rc;
	}
	if (event == COUNTER_IS_SET && sqlite3_value_int64(values + 2) > sqlite3_value_int64(values + 1)) {
		return watcher->raises(watcher, table, sqlite3_value_int64(values + 2));
	}
	return event == COUNTER_MOVES ? watcher->renames(watcher, table, name) : watcher->restarts(watcher, table);
}

static void idsRollBackTo(sqlite3 *db, int savepoint)
{
	if (db->pIdWatcher != NULL) {
		db->pIdWatcher->rolls_back_to(db->pIdWatcher, savepoint);
	}
}

static void idsRollBack(sqlite3 *db)
{
	idsRollBackTo(db, IDS_TRANSACTION);
}

/* For a table that is created or dropped, or that gets a name */
static void idsCodeTable(Parse *parse, const Table *table, const char *name)
{
	if ((table->tabFlags & TF_Autoincrement) == 0 || table->pSchema != parse->db->aDb[0].pSchema) {
		return;
	}
	const int values = parse->nMem + 1;
	parse->nMem += 2;
	sqlite3VdbeLoadString(parse->pVdbe, values, table->zName);
	if (name != NULL) {
		sqlite3VdbeLoadString(parse->pVdbe, values + 1, name);
	}
	sqlite3VdbeAddOp2(parse->pVdbe, OP_IdCounter, name != NULL ? COUNTER_MOVES : COUNTER_RESTARTS, values);
}

/* SQLite's own statements for DROP and RENAME are reported by idsCodeTable, which needs no row. */
static bool idsAreWritten(const Parse *parse, const Table *table)
{
	return !parse->nested && table == parse->db->aDb[0].pSchema->pSeqTab && table->nCol == 2;
}

static void idsCodeClear(Parse *parse, const Table *table)
{
	if (idsAreWritten(parse, table)) {
		sqlite3VdbeAddOp1(parse->pVdbe, OP_IdCounter, COUNTERS_RESTART);
	}
}

/* `new_row` is the first register of an updated row, or 0 for a deleted one. */
static void idsCodeRow(Parse *parse, const Table *table, int cursor, int new_row)
{
	if (!idsAreWritten(parse, table)) {
		return;
	}
	const int values = parse->nMem + 1;
	parse->nMem += 3;
	sqlite3VdbeAddOp3(parse->pVdbe, OP_Column, cursor, 0, values);
	if (new_row != 0) {
		sqlite3VdbeAddOp3(parse->pVdbe, OP_Column, cursor, 1, values + 1);
		sqlite3VdbeAddOp2(parse->pVdbe, OP_Copy, new_row + 1, values + 2);
	}
	sqlite3VdbeAddOp2(parse->pVdbe, OP_IdCounter, new_row != 0 ? COUNTER_IS_SET : COUNTER_RESTARTS, values);
}

void btree_ids_watch(sqlite3 *db, struct id_watcher *watcher)
{
	db->pIdWatcher = watcher;
}

#endif
