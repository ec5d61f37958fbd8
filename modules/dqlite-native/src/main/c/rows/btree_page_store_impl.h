#ifndef DQLITE4J_BTREE_PAGE_STORE_IMPL_H
#define DQLITE4J_BTREE_PAGE_STORE_IMPL_H

/* A part of btree_pages_impl.h: pages in a temporary file, by their numbers. */

/* All zeros is an empty one. The file has the pages in the order in which they first came. */
struct page_store {
	sqlite3_file *file;
	u32 count;
	u32 capacity; /* a power of two */
	Pgno *numbers;
	u32 *buckets; /* twice as many, with 1 + a place, or 0 */
};

/* A bit of a number in the store */
#define PAGE_IS_TAKEN 0x80000000u

static u32 *storeBucket(const struct page_store *store, Pgno number)
{
	const u32 mask = 2 * store->capacity - 1;
	u32 at = (u32)rowsMix(0, number) & mask;
	while (store->buckets[at] != 0 && (store->numbers[store->buckets[at] - 1] & ~PAGE_IS_TAKEN) != number) {
		at = (at + 1) & mask;
	}
	return &store->buckets[at];
}

/* Returns 1 + the place of a page, or 0. */
static u32 storeFind(const struct page_store *store, Pgno number)
{
	return store->count > 0 ? *storeBucket(store, number) : 0;
}

/* This memory outlasts the statement, so it must not count as that of one. */
static bool storeGrow(struct page_store *store)
{
	const u32 capacity = store->capacity != 0 ? 2 * store->capacity : 64;
	Pgno *numbers = realloc(store->numbers, capacity * sizeof *numbers);
	store->numbers = numbers != NULL ? numbers : store->numbers;
	u32 *buckets = numbers != NULL ? calloc(2 * (size_t)capacity, sizeof *buckets) : NULL;
	if (buckets == NULL) {
		return false;
	}
	free(store->buckets);
	store->buckets = buckets;
	store->capacity = capacity;
	for (u32 place = 0; place < store->count; place++) {
		*storeBucket(store, numbers[place]) = place + 1;
	}
	return true;
}

static int storeWrite(struct page_store *store, const PgHdr *page)
{
	const Pager *pager = page->pPager;
	const int flags = SQLITE_OPEN_SUBJOURNAL | SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_EXCLUSIVE | SQLITE_OPEN_DELETEONCLOSE;
	int rc = store->file == NULL ? sqlite3OsOpenMalloc(pager->pVfs, NULL, &store->file, flags, NULL) : SQLITE_OK;
	rc = rc == SQLITE_OK && store->count == store->capacity && !storeGrow(store) ? SQLITE_NOMEM : rc;
	if (rc != SQLITE_OK) {
		return rc;
	}
	u32 *bucket = storeBucket(store, page->pgno);
	if (*bucket == 0) {
		store->numbers[store->count] = page->pgno;
		*bucket = ++store->count;
	}
	return sqlite3OsWrite(store->file, page->pData, (int)pager->pageSize, (*bucket - 1) * pager->pageSize);
}

/* Takes what storeFind has returned. */
static int storeRead(const struct page_store *store, u32 found, void *data, i64 size)
{
	return sqlite3OsRead(store->file, data, (int)size, (found - 1) * size);
}

static void storeClose(struct page_store *store)
{
	if (store->file != NULL) {
		sqlite3OsCloseFree(store->file);
	}
	free(store->numbers);
	free(store->buckets);
}

#endif
