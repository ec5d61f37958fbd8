#ifndef DQLITE4J_BTREE_TABLES_IMPL_H
#define DQLITE4J_BTREE_TABLES_IMPL_H

/* A part of btree_rows_impl.h: what a program will do, as its instructions tell. */

/* Returns NULL unless the instruction opens a b-tree of a table in the main database. */
static const Table *rowsTableOpenedBy(sqlite3 *db, const VdbeOp *op)
{
	const bool opens = op->opcode == OP_OpenRead || op->opcode == OP_ReopenIdx || op->opcode == OP_OpenWrite;
	if (!opens || op->p3 != 0 || (op->p5 & OPFLAG_P2ISREG) != 0 || op->p2 == SCHEMA_ROOT) {
		return NULL;
	}
	const struct watched_tree *tree = rowsTree(db, (Pgno)op->p2);
	Index *index;
	return tree != NULL ? tree->table : rowsFindTable(db, (Pgno)op->p2, &index);
}

/* SQLite's own tables have counters and statistics. Appended rows are put in order by their commits. */
static bool rowsIsShared(const struct row_watcher *watcher, const Table *table, bool writes)
{
	return sqlite3StrNICmp(table->zName, "sqlite_", 7) == 0 || (writes && rowsIsAppended(watcher, table));
}

static int rowsUseTables(sqlite3 *db, const VdbeOp *ops, int count)
{
	struct row_watcher *watcher = db->pRowWatcher;
	int rc = SQLITE_OK;
	for (int i = 0; i < count && rc == SQLITE_OK; i++) {
		const bool writes = ops[i].opcode == OP_OpenWrite;
		const Table *table = writes || watcher->guards_tables ? rowsTableOpenedBy(db, &ops[i]) : NULL;
		if (table != NULL && !rowsIsShared(watcher, table, writes)) {
			rc = watcher->uses_table(watcher, table->tnum, writes);
		}
	}
	return rc;
}

/* The program has its snapshot, and fits the schema. Those of triggers and foreign keys count whether they will run or not. */
static int rowsBeginProgram(const Vdbe *program)
{
	sqlite3 *db = program->db;
	const struct row_watcher *watcher = db->pRowWatcher;
	if (db->init.busy || (!watcher->guards_tables && (watcher->level < WATCH_KEYS || program->readOnly))) {
		return SQLITE_OK;
	}
	int rc = rowsUseTables(db, program->aOp, program->nOp);
	for (const SubProgram *part = program->pProgram; part != NULL && rc == SQLITE_OK; part = part->pNext) {
		rc = rowsUseTables(db, part->aOp, part->nOp);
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
