#ifndef DQLITE4J_BTREE_PAGES_IMPL_H
#define DQLITE4J_BTREE_PAGES_IMPL_H

/* Implements btree_pages.h until the commit, and the hooks of the edit own-pages. It becomes a part of SQLite's amalgamation. */

#include "btree_pages.h"

#include "btree_counters_impl.h"
#include "btree_page_store_impl.h"

/*
 * A page of a b-tree begins with 2, 5, 10 or 13, and one of an overflow with the number of the next. No number in these two ranges begins
 * with such a byte, so a page tells its kind.
 */
enum { REAL_PAGES = 0x02000000, NEW_PAGES = 0x03000000, END_OF_NEW_PAGES = 0x05000000 };

/* The first new pages are the roots of what is shared. The copy of the counters that a merge starts from follows rollbacks like the other. */
enum { OWN_COUNTERS = NEW_PAGES + 1, BASE_COUNTERS, OWN_APPENDED, LAST_OWN_ROOT = OWN_APPENDED };

/* In the first page. SQLite leaves the bytes of the base alone: they say which state of the schema an own first page has begun with. */
enum { SIZE_AT = 28, FREELIST_AT = 32, FREE_COUNT_AT = 36, META_AT = 40, BASE_AT = 72, SCHEMA_AT = 100 };

/* The columns of sqlite_schema */
enum { SCHEMA_NAME = 1, SCHEMA_TABLE = 2, SCHEMA_ROOT_PAGE = 3 };

struct own_pages {
	enum pages_state state;
	const struct page_limits *limits;
	struct page_store store;
	Pgno counters; /* the roots of the shared tables, or 0 */
	Pgno appended;
	bool has_old_counters;

	/* When they are sealed */
	bool has_schema;
	bool has_appended;
	struct schema_step schema;
	struct counter_list base;
	struct counter_list own;

	/* Of the snapshot */
	u64 schema_hash;
	u8 first_page[];
};

static BtShared *pagesTree(const sqlite3 *db)
{
	return db->aDb[0].pBt->pBt;
}

enum pages_state btree_pages_state(sqlite3 *db)
{
	return db != NULL && db->pRowWatcher != NULL && db->pRowWatcher->pages != NULL ? db->pRowWatcher->pages->state : PAGES_SHARED;
}

static int pagesAreOwn(sqlite3 *db)
{
	return btree_pages_state(db) == PAGES_OWN;
}

/* Returns NULL unless the b-tree is on own pages. */
static struct own_pages *pagesOf(const Btree *btree)
{
	return pagesAreOwn(btree->db) && btree == btree->db->aDb[0].pBt ? btree->db->pRowWatcher->pages : NULL;
}

bool btree_pages_are_possible(sqlite3 *db)
{
	const BtShared *tree = pagesTree(db);
	return !tree->autoVacuum && tree->nPage < REAL_PAGES / 2 && tree->pPager->mxPgno >= END_OF_NEW_PAGES && pagerUseWal(tree->pPager) &&
	       !db->pRowWatcher->has_removed_appended;
}

/* Returns SQLITE_NOTFOUND if the snapshot has the page. */
static int pagesRead(PgHdr *page)
{
	const Pager *pager = page->pPager;
	const struct page_store *store = pagesAreOwn(pager->pWatched) ? &pager->pWatched->pRowWatcher->pages->store : NULL;
	const u32 found = store != NULL ? storeFind(store, page->pgno) : 0;
	if (found != 0) {
		return storeRead(store, found, page->pData, pager->pageSize);
	}
	/* A connection that could not move on has none. */
	return pagerUseWal(pager) && pager->pWal->readLock < 0 ? SQLITE_IOERR_READ : SQLITE_NOTFOUND;
}

/* In place of frames. Only one page comes at a time, unless they commit. */
static int pagesSpill(PgHdr *page, int commits)
{
	if (commits || !pagesAreOwn(page->pPager->pWatched)) {
		return SQLITE_IOERR_WRITE;
	}
	struct own_pages *pages = page->pPager->pWatched->pRowWatcher->pages;
	const struct page_limits *limits = pages->limits;
	if (page->pgno > LAST_OWN_ROOT && page->pgno - LAST_OWN_ROOT > limits->added.pages) {
		return limits->added.failure;
	}
	const int rc = storeWrite(&pages->store, page);
	return rc == SQLITE_OK && pages->store.count > limits->changed.pages ? limits->changed.failure : rc;
}

static int pagesLackLock(const Pager *pager)
{
	return pager->pWatched != NULL && !pager->pWal->writeLock;
}

static Pgno pagesRoot(const Btree *btree, Pgno root)
{
	const struct own_pages *pages = pagesOf(btree);
	return pages != NULL && root == pages->counters ? OWN_COUNTERS : root;
}

/* For PRAGMA page_count and freelist_count */
static i64 pagesCount(const Btree *btree, i64 last)
{
	const struct own_pages *pages = pagesOf(btree);
	return pages != NULL ? btree->pBt->pPager->dbOrigSize + last - LAST_OWN_ROOT : last;
}

static u32 pagesFreeInSnapshot(const Btree *btree)
{
	const struct own_pages *pages = pagesOf(btree);
	return pages != NULL ? get4byte(&pages->first_page[FREE_COUNT_AT]) : 0;
}

/* Returns SQLITE_NOTFOUND if the b-tree of the cursor is to be changed. NULL stands for any change but a new last row. */
static int pagesChangeAppended(const BtCursor *cursor, const BtreePayload *row)
{
	const struct own_pages *pages = pagesOf(cursor->pBtree);
	if (pages == NULL || cursor->pgnoRoot != pages->appended) {
		return SQLITE_NOTFOUND;
	}
	sqlite3 *db = cursor->pBtree->db;
	const struct watched_tree *tree = rowsTree(db, cursor->pgnoRoot);
	if (row != NULL && tree != NULL && tree->is_appended) {
		return rowsAppendTo(db, OWN_APPENDED, row);
	}
	const int rc = tree == NULL || tree->is_appended ? db->pRowWatcher->writes_otherwise(db->pRowWatcher) : SQLITE_OK;
	return rc == SQLITE_OK ? SQLITE_NOTFOUND : rc;
}

int btree_pages_use_counter(sqlite3 *db, const char *name)
{
	if (!pagesAreOwn(db)) {
		return SQLITE_OK;
	}
	struct row_watcher *watcher = db->pRowWatcher;
	const Pgno root = name != NULL ? btree_rows_root(db, name) : 0;
	return name == NULL ? watcher->writes_otherwise(watcher) : root != 0 ? watcher->uses_table(watcher, root, true) : SQLITE_OK;
}

/* A schema in memory may have roots that no other pages have. */
void btree_pages_close(sqlite3 *db)
{
	struct own_pages *pages = db->pRowWatcher != NULL ? db->pRowWatcher->pages : NULL;
	if (pages != NULL) {
		rowsForgetOtherSchema(db, get4byte(&pages->first_page[META_AT]));
		storeClose(&pages->store);
		countersFree(&pages->base);
		countersFree(&pages->own);
		free(pages->schema.names);
		free(pages);
		db->pRowWatcher->pages = NULL;
	}
}

/* No cursor has a page. SQLite takes care of the changed ones, but others in the cache may have come from the store. */
static void pagesRollBackTo(Btree *btree, int savepoint)
{
	struct own_pages *pages = pagesOf(btree);
	if (pages != NULL && savepoint < 0) {
		sqlite3PagerShrink(btree->pBt->pPager);
		btree_pages_close(btree->db);
	} else if (pages != NULL) {
		pages->has_old_counters = true;
	}
}

/* The others end with the transaction of their b-tree. */
static void pagesRollBackSealed(sqlite3 *db)
{
	if (btree_pages_state(db) == PAGES_SEALED) {
		btree_pages_close(db);
	}
}

int btree_pages_move_on(sqlite3 *db, void (*between)(sqlite3 *db))
{
	Pager *pager = pagesTree(db)->pPager;
	int has_changed = false;
	int rc = saveAllCursors(pagesTree(db), 0, NULL);
	if (rc == SQLITE_OK) {
		sqlite3WalEndReadTransaction(pager->pWal);
		between(db);
		rc = sqlite3WalBeginReadTransaction(pager->pWal, &has_changed);
	}
	if (has_changed) {
		pager->iDataVersion++;
		sqlite3PagerShrink(pager);
	}
	return rc;
}

static void pagesCopySchema(u8 *to, const u8 *from, u32 size)
{
	memcpy(to + META_AT, from + META_AT, BASE_AT - META_AT);
	memcpy(to + SCHEMA_AT, from + SCHEMA_AT, size - SCHEMA_AT);
}

static u64 pagesHashSchema(const u8 *page, u32 size)
{
	u64 hash = rowsMixBytes(0, (const char *)page + META_AT, BASE_AT - META_AT, false);
	for (u32 at = SCHEMA_AT; at < size; at += sizeof(u32)) {
		u32 word;
		memcpy(&word, page + at, sizeof word);
		hash = (hash ^ word) * 0x100000001b3;
	}
	return hash | 1;
}

/* The schema of others only changes while this transaction has left its own alone. A rollback may bring an older one back, with its base. */
static void pagesFollowSchema(sqlite3 *db)
{
	const struct own_pages *pages = db->pRowWatcher->pages;
	MemPage *first = pagesTree(db)->pPage1;
	if (memcmp(first->aData + BASE_AT, &pages->schema_hash, sizeof pages->schema_hash) != 0) {
		pagesCopySchema(first->aData, pages->first_page, pagesTree(db)->pageSize);
		memcpy(first->aData + BASE_AT, &pages->schema_hash, sizeof pages->schema_hash);
		first->isInit = false;
	}
}

static bool pagesIsNamed(const Mem *record, const char *name)
{
	const Mem stored = rowsColumn(record->z, (u32)record->n, SCHEMA_NAME);
	return name != NULL && (stored.flags & MEM_Str) != 0 && stored.n == sqlite3Strlen30(name) && sqlite3StrNICmp(stored.z, name, stored.n) == 0;
}

static Pgno pagesRootIn(const Mem *record)
{
	const Mem root = rowsColumn(record->z, (u32)record->n, SCHEMA_ROOT_PAGE);
	return (root.flags & MEM_Int) != 0 ? (Pgno)root.u.i : 0;
}

static int pagesNoteSharedTable(void *context, BtCursor *cursor, Mem *record)
{
	(void)cursor;
	const struct row_watcher *watcher = context;
	if (pagesRootIn(record) != 0 && pagesIsNamed(record, "sqlite_sequence")) {
		watcher->pages->counters = pagesRootIn(record);
	} else if (pagesRootIn(record) != 0 && pagesIsNamed(record, watcher->appended_table)) {
		watcher->pages->appended = pagesRootIn(record);
	}
	return SQLITE_OK;
}

static int pagesFollowCounters(sqlite3 *db, struct own_pages *pages)
{
	struct counter_list base = { 0 };
	struct counter_list shared = { 0 };
	const Pgno root = pages->counters;
	pages->counters = 0;
	int rc = countersRead(db, root, &shared);
	pages->counters = root;
	rc = rc == SQLITE_OK ? countersRead(db, BASE_COUNTERS, &base) : rc;
	rc = rc == SQLITE_OK ? countersMerge(db, &base, &shared, OWN_COUNTERS) : rc;
	rc = rc == SQLITE_OK ? countersMerge(db, &base, &shared, BASE_COUNTERS) : rc;
	countersFree(&base);
	countersFree(&shared);
	return rc;
}

/* The cache never gives up the first page, so the store only gets that when it is sealed. */
int btree_pages_begin_statement(sqlite3 *db, bool has_new_tables)
{
	struct own_pages *pages = db->pRowWatcher->pages;
	Pager *pager = pagesTree(db)->pPager;
	int rc = readDbPage(&(PgHdr){ .pPager = pager, .pData = pages->first_page, .pgno = 1 });
	rc = rc == SQLITE_OK ? pagerPagecount(pager, &pager->dbOrigSize) : rc;
	if (rc != SQLITE_OK || pager->dbOrigSize >= REAL_PAGES) {
		return rc != SQLITE_OK ? rc : SQLITE_FULL;
	}
	const u64 earlier = pages->schema_hash;
	pages->schema_hash = pagesHashSchema(pages->first_page, (u32)pager->pageSize);
	pagesFollowSchema(db);
	if (pages->schema_hash != earlier) {
		pages->counters = pages->appended = 0;
		rc = rowsScan(db, SCHEMA_ROOT, 0, pagesNoteSharedTable, db->pRowWatcher);
	}
	const bool follows = (has_new_tables || pages->has_old_counters || pages->schema_hash != earlier) && pages->counters != 0;
	pages->has_old_counters = false;
	return rc == SQLITE_OK && follows ? pagesFollowCounters(db, pages) : rc;
}

/* A definition that was refused halfway may have loaded its schema. */
void btree_pages_end_statement(sqlite3 *db)
{
	if (pagesAreOwn(db)) {
		pagesFollowSchema(db);
		rowsForgetOtherSchema(db, btree_rows_schema(db));
	} else {
		btree_rows_drop_pages(db);
	}
}

/* SQLite then finds no free page but those that the transaction has freed, and the end of the database at the first new one. */
static int pagesMoveEnd(BtShared *tree)
{
	const int rc = sqlite3PagerWrite(tree->pPage1->pDbPage);
	if (rc == SQLITE_OK) {
		tree->nPage = tree->pPager->dbSize = NEW_PAGES;
		put4byte(&tree->pPage1->aData[SIZE_AT], NEW_PAGES);
		put4byte(&tree->pPage1->aData[FREELIST_AT], 0);
		put4byte(&tree->pPage1->aData[FREE_COUNT_AT], 0);
	}
	return rc;
}

int btree_pages_open(sqlite3 *db, const struct page_limits *limits)
{
	struct own_pages *pages = db->pRowWatcher->pages = calloc(1, sizeof *pages + SQLITE_MAX_PAGE_SIZE);
	if (pages == NULL) {
		return SQLITE_NOMEM;
	}
	pages->state = PAGES_OWN;
	pages->limits = limits;
	int rc = btree_rows_begin_redo(db);
	rc = rc == SQLITE_OK ? pagesMoveEnd(pagesTree(db)) : rc;
	for (Pgno root = 0; rc == SQLITE_OK && root < LAST_OWN_ROOT;) {
		rc = sqlite3BtreeCreateTable(db->aDb[0].pBt, &root, BTREE_INTKEY);
	}
	rc = rc == SQLITE_OK ? btree_pages_begin_statement(db, true) : rc;
	if (rc != SQLITE_OK) {
		btree_rows_drop_pages(db);
		btree_pages_close(db);
	}
	return rc;
}

void btree_pages_fail(sqlite3 *db, int code)
{
	sqlite3RollbackAll(db, SQLITE_ABORT_ROLLBACK);
	sqlite3CloseSavepoints(db);
	db->autoCommit = true;
	sqlite3Error(db, code);
}

/* SQLite may still report progress after the statement has ended. VACUUM and some pragmas don't fit a transaction. */
bool btree_pages_could_serve(sqlite3_stmt *stmt)
{
	const Vdbe *program = (const Vdbe *)stmt;
	sqlite3 *db = program->db;
	return program->eVdbeState == VDBE_RUN_STATE && !program->readOnly && program->nResColumn == 0 && (program->changeCntOn || !db->autoCommit) &&
	       btree_pages_are_possible(db);
}

#include "btree_graft_impl.h"
#include "btree_seal_impl.h"

#endif
