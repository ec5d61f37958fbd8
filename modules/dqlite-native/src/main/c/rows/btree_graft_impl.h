#ifndef DQLITE4J_BTREE_GRAFT_IMPL_H
#define DQLITE4J_BTREE_GRAFT_IMPL_H

/* A part of btree_pages_impl.h: seals own pages, and grafts them in the commit. */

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
	void *sum = (void *)((uptr)sqlite3HashFind(tables, table->zName) ^ (uptr)(rowsMixBytes(0, record->z, record->n, false) | 1));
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
	pages->schema = (struct schema_step){ get4byte(&pages->first_page[META_AT]), btree_rows_schema(db) };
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
		rc = sealUseRelatives(db, sqlite3FindTable(db, each->pKey, "main"));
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
	return db->pRowWatcher->pages->schema;
}

struct graft {
	sqlite3 *db;
	BtShared *tree;
	struct page_store *store;
	Pgno last; /* that it has allocated */
	u8 *buffers;
};

/* One for each level of a b-tree, and for an overflow. SQLite may read a few bytes beyond a page. */
enum { GRAFT_LEVELS = BTCURSOR_MAX_DEPTH + 1, GRAFT_SLACK = 32 };

static u8 *graftBuffer(const struct graft *graft, int level)
{
	return graft->buffers + (size_t)level * (graft->tree->pageSize + GRAFT_SLACK);
}

/* Only one pointer leads to each page, so none is taken twice unless the schema was edited wrongly. */
static int graftTake(struct graft *graft, Pgno number, u8 *data)
{
	const u32 found = storeFind(graft->store, number);
	if (found == 0 || (graft->store->numbers[found - 1] & PAGE_IS_TAKEN) != 0) {
		return SQLITE_CORRUPT;
	}
	graft->store->numbers[found - 1] |= PAGE_IS_TAKEN;
	return storeRead(graft->store, found, data, graft->tree->pageSize);
}

static int graftFreePage(struct graft *graft, Pgno number)
{
	const u32 found = storeFind(graft->store, number);
	if (found != 0) {
		graft->store->numbers[found - 1] |= PAGE_IS_TAKEN;
	}
	return number < NEW_PAGES ? freePage2(graft->tree, NULL, number) : SQLITE_OK;
}

/* No savepoint can bring them back, so SQLite need not read them when they are used again. */
static int graftFreePages(struct graft *graft, Pgno trunk)
{
	u8 *data = graftBuffer(graft, 1);
	int rc = SQLITE_OK;
	for (; trunk != 0 && rc == SQLITE_OK; trunk = get4byte(data)) {
		rc = graftTake(graft, trunk, data);
		for (u32 i = 0; rc == SQLITE_OK && i < get4byte(data + 4); i++) {
			rc = graftFreePage(graft, get4byte(data + 8 + 4 * i));
		}
		rc = rc == SQLITE_OK ? graftFreePage(graft, trunk) : rc;
	}
	btreeClearHasContent(graft->tree);
	return rc;
}

/* Puts a real page in the place of a new one. */
static int graftAllocate(struct graft *graft, u8 *pointer)
{
	MemPage *page;
	const int rc = allocateBtreePage(graft->tree, &page, &graft->last, graft->last, BTALLOC_ANY);
	if (rc == SQLITE_OK) {
		releasePage(page);
		put4byte(pointer, graft->last);
	}
	return rc;
}

static int graftWrite(struct graft *graft, Pgno number, const u8 *data)
{
	MemPage *page = NULL;
	int rc = btreeGetUnusedPage(graft->tree, number, &page, PAGER_GET_NOCONTENT);
	rc = rc == SQLITE_OK ? sqlite3PagerWrite(page->pDbPage) : rc;
	if (rc == SQLITE_OK) {
		memcpy(page->aData, data, graft->tree->pageSize);
	}
	releasePage(page);
	return rc;
}

static int graftPage(struct graft *graft, Pgno from, Pgno to, int level);

/* A real page has its own turn. */
static int graftPointer(struct graft *graft, u8 *pointer, int level)
{
	const Pgno from = get4byte(pointer);
	if (from < NEW_PAGES) {
		return SQLITE_OK;
	}
	const int rc = level < GRAFT_LEVELS ? graftAllocate(graft, pointer) : SQLITE_CORRUPT;
	return rc == SQLITE_OK ? graftPage(graft, from, get4byte(pointer), level) : rc;
}

static int graftChildren(struct graft *graft, u8 *data, int header, int level)
{
	MemPage page = { .pBt = graft->tree, .aData = data, .hdrOffset = (u8)header };
	int rc = decodeFlags(&page, data[header]);
	const u8 *offsets = data + header + 8 + page.childPtrSize;
	for (int i = 0; rc == SQLITE_OK && i < get2byte(data + header + 3); i++) {
		u8 *cell = data + get2byte(offsets + 2 * i);
		CellInfo info;
		page.xParseCell(&page, cell, &info);
		rc = page.leaf ? SQLITE_OK : graftPointer(graft, cell, level + 1);
		rc = rc == SQLITE_OK && info.nLocal < info.nPayload ? graftPointer(graft, cell + info.nSize - 4, level + 1) : rc;
	}
	return rc == SQLITE_OK && !page.leaf ? graftPointer(graft, data + header + 8, level + 1) : rc;
}

/* Writes a page, and all new ones below it. An overflow is too long for a recursion. */
static int graftPage(struct graft *graft, Pgno from, Pgno to, int level)
{
	u8 *data = graftBuffer(graft, level);
	for (;;) {
		int rc = graftTake(graft, from, data);
		const bool is_tree = data[0] == 2 || data[0] == 5 || data[0] == 10 || data[0] == 13;
		from = is_tree ? 0 : get4byte(data);
		rc = rc != SQLITE_OK ? rc : is_tree ? graftChildren(graft, data, 0, level) : from >= NEW_PAGES ? graftAllocate(graft, data) : SQLITE_OK;
		rc = rc == SQLITE_OK ? graftWrite(graft, to, data) : rc;
		if (rc != SQLITE_OK || from < NEW_PAGES) {
			return rc;
		}
		to = get4byte(data);
	}
}

/* A new root takes four bytes in its record, in which the real one has room. */
static int graftRoot(void *context, BtCursor *cursor, Mem *record)
{
	if (pagesRootIn(record) < NEW_PAGES) {
		return SQLITE_OK;
	}
	if (sqlite3VdbeMemMakeWriteable(record) != SQLITE_OK) {
		return SQLITE_NOMEM;
	}
	struct record_reader reader = rowsReadRecord(record->z, (u32)record->n);
	for (int i = 0; i < SCHEMA_ROOT_PAGE; i++) {
		rowsNextColumn(&reader);
	}
	const int rc = reader.bytes[reader.type_at] == 4 ? graftPointer(context, (u8 *)record->z + reader.value_at, 0) : SQLITE_CORRUPT;
	const BtreePayload row = { .nKey = sqlite3BtreeIntegerKey(cursor), .pData = record->z, .nData = record->n };
	return rc == SQLITE_OK ? sqlite3BtreeInsert(cursor, &row, 0, 0) : rc;
}

static int graftSchema(struct graft *graft, u8 *own)
{
	MemPage *first = graft->tree->pPage1;
	const u32 size = graft->tree->pageSize;
	int rc = graftChildren(graft, own, SCHEMA_AT, 0);
	if (rc == SQLITE_OK && pagesHashSchema(own, size) != pagesHashSchema(first->aData, size) && (rc = sqlite3PagerWrite(first->pDbPage)) == SQLITE_OK) {
		pagesCopySchema(first->aData, own, size);
		first->isInit = false;
	}
	return rc;
}

static int graftAppendedRow(void *context, BtCursor *cursor, Mem *record)
{
	return rowsAppendTo(cursor->pBtree->db, ((const struct own_pages *)context)->appended, &(BtreePayload){ .pData = record->z, .nData = record->n });
}

static int graftAppended(struct graft *graft, struct own_pages *pages)
{
	u8 root[4];
	int moved;
	put4byte(root, OWN_APPENDED);
	int rc = graftPointer(graft, root, 0);
	rc = rc == SQLITE_OK ? rowsScan(graft->db, get4byte(root), 0, graftAppendedRow, pages) : rc;
	return rc == SQLITE_OK ? sqlite3BtreeDropTable(graft->db->aDb[0].pBt, (int)get4byte(root), &moved) : rc;
}

static int graftAll(struct graft *graft, struct own_pages *pages)
{
	u8 *first = graftBuffer(graft, 0);
	int rc = graftTake(graft, 1, first);
	rc = rc == SQLITE_OK ? graftFreePages(graft, get4byte(first + FREELIST_AT)) : rc;
	rc = rc == SQLITE_OK && pages->has_schema ? graftSchema(graft, first) : rc;
	for (u32 place = 0; place < pages->store.count && rc == SQLITE_OK; place++) {
		const Pgno number = pages->store.numbers[place];
		rc = number < NEW_PAGES ? graftPage(graft, number, number, 0) : SQLITE_OK;
	}
	rc = rc == SQLITE_OK && pages->has_schema ? rowsScan(graft->db, SCHEMA_ROOT, BTREE_WRCSR, graftRoot, graft) : rc;
	rc = rc == SQLITE_OK && pages->has_appended ? graftAppended(graft, pages) : rc;
	return rc == SQLITE_OK ? countersMerge(graft->db, &pages->base, &pages->own, pages->counters) : rc;
}

/* After a failure, SQLite rolls back. */
static int pagesCommit(sqlite3 *db)
{
	if (btree_pages_state(db) != PAGES_SEALED) {
		return pagesAreOwn(db) ? SQLITE_IOERR_WRITE : SQLITE_OK;
	}
	struct own_pages *pages = db->pRowWatcher->pages;
	struct graft graft = { .db = db, .tree = pagesTree(db), .store = &pages->store };
	graft.buffers = calloc(GRAFT_LEVELS, graft.tree->pageSize + GRAFT_SLACK);
	int rc = graft.buffers != NULL ? rowsBeginWriting(db) : SQLITE_NOMEM;
	rc = rc == SQLITE_OK ? graftAll(&graft, pages) : rc;
	free(graft.buffers);
	btree_pages_close(db);
	/* After SQLITE_BUSY, the transaction would go on without its pages. */
	return (rc & 0xff) == SQLITE_BUSY ? SQLITE_IOERR_LOCK : rc;
}

#endif
