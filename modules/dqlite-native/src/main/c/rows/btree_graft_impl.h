#ifndef DQLITE4J_BTREE_GRAFT_IMPL_H
#define DQLITE4J_BTREE_GRAFT_IMPL_H

/* A part of btree_pages_impl.h: grafts sealed pages in the commit. */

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
