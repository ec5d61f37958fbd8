#ifndef DQLITE4J_BTREE_SEAL_IMPL_H
#define DQLITE4J_BTREE_SEAL_IMPL_H

/* A part of btree_pages_impl.h: seals own pages, and tells what they have done to the schema. */

bool schema_step_add_names(struct schema_step *step, const char *names, size_t size)
{
	char *all = size > 0 ? realloc(step->names, step->size + size) : NULL;
	if (all != NULL) {
		memcpy(all + step->size, names, size);
		step->names = all;
		step->size += size;
	}
	return all != NULL || size == 0;
}

static bool stepIsReadBy(const Vdbe *program)
{
	for (int i = 0; i < program->nOp; i++) {
		if (rowsOpensCatalog(&program->aOp[i])) {
			return true;
		}
	}
	return false;
}

/* A program does not tell its views. */
static bool stepHasChanged(const Vdbe *program, const char *name)
{
	const Table *table = sqlite3FindTable(program->db, name, "main");
	if (table != NULL && IsOrdinaryTable(table)) {
		return rowsMayRead(program, table);
	}
	const int length = sqlite3Strlen30(name);
	const char *at = program->zSql;
	while (*at != '\0' && sqlite3StrNICmp(at, name, length) != 0) {
		at++;
	}
	return *at != '\0';
}

/* The statement may still have the program of the old schema. */
bool btree_pages_step_concerns(const struct schema_step *step, sqlite3_stmt *stmt)
{
	sqlite3 *db = sqlite3_db_handle(stmt);
	rowsForgetOtherSchema(db, btree_rows_schema(db));
	sqlite3_stmt *current = NULL;
	bool concerns = sqlite3_prepare_v2(db, sqlite3_sql(stmt), -1, &current, NULL) != SQLITE_OK || current == NULL || stepIsReadBy((Vdbe *)current);
	for (size_t at = 0; at < step->size && !concerns; at += strlen(step->names + at) + 1) {
		concerns = stepHasChanged((Vdbe *)current, step->names + at);
	}
	sqlite3_finalize(current);
	return concerns;
}

/* Releasing the savepoint that has opened the transaction commits too. SQLite takes the newest one of that name. */
bool btree_pages_are_committed_by(sqlite3_stmt *stmt)
{
	const Vdbe *program = (const Vdbe *)stmt;
	const sqlite3 *db = program->db;
	if (program->explain || program->nOp < 2 || db->nDeferredCons + db->nDeferredImmCons > 0) {
		return false;
	}
	const VdbeOp *op = &program->aOp[1];
	if (op->opcode != OP_Savepoint || op->p1 != SAVEPOINT_RELEASE) {
		return op->opcode == OP_AutoCommit && op->p1 != 0 && op->p2 == 0;
	}
	const Savepoint *savepoint = db->pSavepoint;
	while (savepoint != NULL && sqlite3StrICmp(savepoint->zName, op->p4.z) != 0) {
		savepoint = savepoint->pNext;
	}
	return savepoint != NULL && savepoint->pNext == NULL && db->isTransactionSavepoint;
}

/* The same values may have other bytes, as the root that a graft has written. */
static u64 sealHashRow(const Mem *record)
{
	struct record_reader reader = rowsReadRecord(record->z, (u32)record->n);
	u64 hash = 0;
	while (reader.type_at < reader.header) {
		const Mem value = rowsNextColumn(&reader);
		hash = rowsMixValue(hash, &value, NULL);
	}
	return hash | 1;
}

/* Each name of a table has the hashes of its rows in the schema. Those of the same rows cancel out, which removes the name. */
static int sealAddDefinition(void *context, BtCursor *cursor, Mem *record)
{
	Hash *tables = context;
	sqlite3 *db = cursor->pBtree->db;
	const Mem stored = rowsColumn(record->z, (u32)record->n, SCHEMA_TABLE);
	char *name = (stored.flags & MEM_Str) != 0 ? sqlite3DbStrNDup(db, stored.z, (u64)stored.n) : NULL;
	const Table *table = name != NULL ? sqlite3FindTable(db, name, "main") : NULL;
	sqlite3DbFree(db, name);
	if (table == NULL) {
		return db->mallocFailed ? SQLITE_NOMEM : SQLITE_OK;
	}
	void *sum = (void *)((uptr)sqlite3HashFind(tables, table->zName) ^ (uptr)sealHashRow(record));
	return sqlite3HashInsert(tables, table->zName, sum) == sum && sum != NULL ? SQLITE_NOMEM : SQLITE_OK;
}

static int sealUseTable(sqlite3 *db, const Table *table, int rc)
{
	const int used = table != NULL && IsOrdinaryTable(table) ? rowsRedefineTable(db, table) : SQLITE_OK;
	return rc == SQLITE_OK && used != ROWS_MUST_WAIT ? used : rc;
}

/* The writers of its parents and children rely on its keys, or would have to know of a new foreign key. */
static int sealUseRelatives(sqlite3 *db, Table *table)
{
	int rc = sealUseTable(db, table, SQLITE_OK);
	for (const FKey *key = IsOrdinaryTable(table) ? table->u.tab.pFKey : NULL; key != NULL; key = key->pNextFrom) {
		rc = sealUseTable(db, sqlite3FindTable(db, key->zTo, "main"), rc);
	}
	for (const FKey *key = sqlite3FkReferences(table); key != NULL; key = key->pNextTo) {
		rc = sealUseTable(db, key->pFrom, rc);
	}
	return rc;
}

static int sealOwnSchema(sqlite3 *db, struct own_pages *pages, Hash *tables)
{
	char *error = NULL;
	const int rc = sqlite3Init(db, &error);
	sqlite3DbFree(db, error);
	if (rc != SQLITE_OK) {
		return rc;
	}
	pages->schema = (struct schema_step){ .from = get4byte(&pages->first_page[META_AT]), .to = btree_rows_schema(db) };
	if (pages->has_appended && btree_rows_root(db, db->pRowWatcher->appended_table) != pages->appended) {
		return SQLITE_ABORT;
	}
	return rowsScan(db, SCHEMA_ROOT, 0, sealAddDefinition, tables);
}

/* The connection still has its own schema in memory. */
static int sealCompareSchemas(sqlite3 *db, Hash *tables)
{
	int rc = sqlite3BtreeBeginTrans(db->aDb[0].pBt, 0, NULL);
	rc = rc == SQLITE_OK ? rowsScan(db, SCHEMA_ROOT, 0, sealAddDefinition, tables) : rc;
	btree_rows_drop_pages(db);
	for (HashElem *each = sqliteHashFirst(tables); each != NULL && rc == SQLITE_OK; each = sqliteHashNext(each)) {
		const bool is_noted = schema_step_add_names(&db->pRowWatcher->pages->schema, each->pKey, strlen(each->pKey) + 1);
		rc = is_noted ? sealUseRelatives(db, sqlite3FindTable(db, each->pKey, "main")) : SQLITE_NOMEM;
	}
	return rc;
}

static int sealNoteAppended(void *context, BtCursor *cursor, Mem *record)
{
	(void)cursor;
	(void)record;
	((struct own_pages *)context)->has_appended = true;
	return SQLITE_DONE;
}

/* These b-trees may have taken real pages, which dropping them frees. */
static int sealSharedTables(sqlite3 *db, struct own_pages *pages)
{
	int rc = countersRead(db, BASE_COUNTERS, &pages->base);
	rc = rc == SQLITE_OK ? countersRead(db, OWN_COUNTERS, &pages->own) : rc;
	rc = rc == SQLITE_OK ? rowsScan(db, OWN_APPENDED, 0, sealNoteAppended, pages) : rc;
	for (int moved, root = OWN_COUNTERS; root <= LAST_OWN_ROOT && rc == SQLITE_OK; root++) {
		rc = root != OWN_APPENDED || !pages->has_appended ? sqlite3BtreeDropTable(db->aDb[0].pBt, root, &moved) : SQLITE_OK;
	}
	return rc;
}

int btree_pages_seal(sqlite3_stmt *commit, bool has_schema)
{
	sqlite3 *db = sqlite3_db_handle(commit);
	Pager *pager = pagesTree(db)->pPager;
	/* A virtual table may keep its changes in memory until now. */
	int rc = sqlite3VtabSync(db, (Vdbe *)commit);
	if (rc != SQLITE_OK || !pagesAreOwn(db)) {
		return rc != SQLITE_OK ? rc : SQLITE_ABORT;
	}
	struct own_pages *pages = db->pRowWatcher->pages;
	Hash tables;
	sqlite3HashInit(&tables);
	pages->has_schema = has_schema;
	rc = pagesTree(db)->nPage < END_OF_NEW_PAGES ? sealSharedTables(db, pages) : SQLITE_FULL;
	rc = rc == SQLITE_OK && has_schema ? sealOwnSchema(db, pages, &tables) : rc;
	rc = rc == SQLITE_OK ? saveAllCursors(pagesTree(db), 0, NULL) : rc;
	for (const PgHdr *page = rc == SQLITE_OK ? sqlite3PcacheDirtyList(pager->pPCache) : NULL; page != NULL && rc == SQLITE_OK; page = page->pDirty) {
		rc = storeWrite(&pages->store, page);
	}
	if (rc == SQLITE_OK) {
		pages->state = PAGES_SEALED;
		sqlite3PagerShrink(pager);
		btree_rows_drop_pages(db);
		rc = has_schema ? sealCompareSchemas(db, &tables) : SQLITE_OK;
	}
	sqlite3HashClear(&tables);
	return sqlite3ApiExit(db, rc);
}

struct schema_step btree_pages_schema_step(sqlite3 *db)
{
	const struct schema_step step = db->pRowWatcher->pages->schema;
	db->pRowWatcher->pages->schema = (struct schema_step){ 0 };
	return step;
}

#endif
