#ifndef DQLITE4J_BTREE_TABLES_IMPL_H
#define DQLITE4J_BTREE_TABLES_IMPL_H

/* A part of btree_rows_impl.h: what a program will do, as its instructions tell. */

/* P5 of an OP_RowKey for the children of a parent that may be removed */
enum { ROWS_OF_CHILD = 1 };

static const Table *rowsTableOf(sqlite3 *db, int root)
{
	const struct watched_tree *tree = rowsTree(db, (Pgno)root);
	Index *index;
	return tree != NULL ? tree->table : rowsFindTable(db, (Pgno)root, &index);
}

static bool rowsOpensMain(const VdbeOp *op)
{
	const bool opens = op->opcode == OP_OpenRead || op->opcode == OP_ReopenIdx || op->opcode == OP_OpenWrite;
	return opens && op->p3 == 0 && (op->p5 & OPFLAG_P2ISREG) == 0;
}

/* Returns NULL unless the instruction opens a b-tree of a table in the main database. */
static const Table *rowsTableOpenedBy(sqlite3 *db, const VdbeOp *op)
{
	return rowsOpensMain(op) && op->p2 != SCHEMA_ROOT ? rowsTableOf(db, op->p2) : NULL;
}

/* Each transaction has its own counters and appended rows, which are merged. Nobody relies on the statistics that it has read. */
static int rowsUseTable(sqlite3 *db, const Table *table, bool writes)
{
	struct row_watcher *watcher = db->pRowWatcher;
	if (table == NULL || table == db->aDb[0].pSchema->pSeqTab) {
		return SQLITE_OK;
	}
	const bool is_shared = writes ? rowsIsAppended(watcher, table) : sqlite3StrNICmp(table->zName, "sqlite_", 7) == 0;
	return is_shared ? SQLITE_OK : watcher->uses_table(watcher, table->tnum, writes);
}

/* For a change of a table as a whole. Nothing tells who has appended rows. */
static int rowsRedefineTable(sqlite3 *db, const Table *table)
{
	struct row_watcher *watcher = db->pRowWatcher;
	return table != NULL && rowsIsAppended(watcher, table) ? watcher->writes_otherwise(watcher) : rowsUseTable(db, table, true);
}

static int rowsUseTableOf(sqlite3 *db, const VdbeOp *op)
{
	struct row_watcher *watcher = db->pRowWatcher;
	const bool writes = op->opcode == OP_OpenWrite;
	if (op->opcode == OP_RowKey && op->p5 == ROWS_OF_CHILD) {
		return rowsUseTable(db, rowsTableOf(db, op->p2), true);
	}
	if (rowsOpensMain(op) && op->p2 != SCHEMA_ROOT) {
		return writes || watcher->guards_tables ? rowsUseTable(db, rowsTableOf(db, op->p2), writes) : SQLITE_OK;
	}
	/* Without own pages, the pager reports the rest. */
	if ((op->opcode == OP_Clear && op->p2 == 0) || (op->opcode == OP_Destroy && op->p3 == 0)) {
		return pagesAreOwn(db) ? rowsRedefineTable(db, rowsTableOf(db, op->p1)) : SQLITE_OK;
	}
	const bool defines = (writes && rowsOpensMain(op)) || ((op->opcode == OP_SetCookie || op->opcode == OP_CreateBtree) && op->p1 == 0);
	return defines && pagesAreOwn(db) ? watcher->uses_table(watcher, SCHEMA_ROOT, true) : SQLITE_OK;
}

/* The watcher learns of all, also after a refusal. */
static int rowsUseTables(sqlite3 *db, const VdbeOp *ops, int count, int rc)
{
	for (int i = 0; i < count; i++) {
		const int used = rowsUseTableOf(db, &ops[i]);
		rc = rc == SQLITE_OK ? used : rc;
	}
	return rc;
}

/* The program has its snapshot, and fits the schema. Those of triggers and foreign keys count whether they will run or not. */
static int rowsBeginProgram(const Vdbe *program)
{
	sqlite3 *db = program->db;
	const struct row_watcher *watcher = db->pRowWatcher;
	if (db->init.busy || (!watcher->guards_tables && ((watcher->level < WATCH_KEYS && !pagesAreOwn(db)) || program->readOnly))) {
		return SQLITE_OK;
	}
	int rc = rowsUseTables(db, program->aOp, program->nOp, SQLITE_OK);
	for (const SubProgram *part = program->pProgram; part != NULL; part = part->pNext) {
		rc = rowsUseTables(db, part->aOp, part->nOp, rc);
	}
	return rc;
}

/* A virtual table that can't be created, such as json_each, stores nothing. Any other one runs programs of its own. */
static bool rowsOpensUnknownTables(const VdbeOp *op)
{
	return op->opcode == OP_VOpen && op->p4.pVtab->pMod->pModule->xCreate != NULL;
}

/* That of a pragma may read all, and so may one that can be created. */
static bool rowsMayRead(const Vdbe *program, const Table *table)
{
	for (int i = 0; i < program->nOp; i++) {
		const VdbeOp *op = &program->aOp[i];
		const bool is_pragma = op->opcode == OP_VOpen && op->p4.pVtab->pMod->pModule == &pragmaVtabModule;
		if (is_pragma || rowsOpensUnknownTables(op) || rowsTableOpenedBy(program->db, op) == table) {
			return true;
		}
	}
	return false;
}

bool btree_rows_writes_main(sqlite3_stmt *stmt)
{
	const Vdbe *program = (const Vdbe *)stmt;
	for (int i = 0; i < program->nOp; i++) {
		if (program->aOp[i].opcode == OP_Transaction && program->aOp[i].p1 == 0 && program->aOp[i].p2 != 0) {
			return true;
		}
	}
	return false;
}

static bool rowsCallsLock(const VdbeOp *op)
{
	const bool calls = (op->opcode == OP_Function || op->opcode == OP_PureFunc) && op->p4type == P4_FUNCCTX;
	return calls && (op->p4.pCtx->pFunc->xSFunc == rowsLockRow || op->p4.pCtx->pFunc->xSFunc == rowsLockKey);
}

bool btree_rows_runs_plain_query(sqlite3_stmt *stmt)
{
	const Vdbe *program = (const Vdbe *)stmt;
	const bool guards = program->db->pRowWatcher->guards_tables;
	bool is_plain = program->readOnly && program->nResColumn > 0 && !program->explain && !program->expired && program->eVdbeState == VDBE_RUN_STATE;
	for (int i = 0; is_plain && i < program->nOp; i++) {
		const VdbeOp *op = &program->aOp[i];
		is_plain = op->opcode != OP_SqlExec && !rowsCallsLock(op) && !(guards && rowsOpensUnknownTables(op));
	}
	return is_plain;
}

#endif
