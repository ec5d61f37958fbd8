#ifndef DQLITE4J_PAGE_COUNTS_IMPL_H
#define DQLITE4J_PAGE_COUNTS_IMPL_H

/* Implements page_counts.h. It becomes a part of vfs.c, because only there the fields of a database are known. */

#include "page_counts.h"

enum {
	FREELIST_COUNT_OFFSET = 36,
	/* The cluster's own databases may grow to this size, so that a full one can still store its identity, readers and list of branches. */
	PAGES_WITHOUT_CEILING = 32,
};

/* Guards the counted pages, because writers of different databases append at the same time. */
static pthread_mutex_t page_counts_mutex = PTHREAD_MUTEX_INITIALIZER;

static unsigned committed_pages(const struct vfsDatabase *database)
{
	const unsigned length = database->wal.n_frames + database->wal.n_pending;
	return length > 0 ? vfsFrameGetDatabaseSize(database->wal.frames[length - 1]) : database->n_pages;
}

struct page_counts page_counts_update(sqlite3_vfs *vfs)
{
	struct vfs *all = vfs->pAppData;
	const uint64_t page_size = all->config->page_size;
	struct page_counts counts = { 0 };
	pthread_mutex_lock(&page_counts_mutex);
	all->counted_pages = 0;
	for (unsigned i = 0; i < all->n_databases; i++) {
		struct vfsDatabase *database = all->databases[i];
		const bool has_writer = __atomic_load_n(&database->shm.lock[VFS__WAL_WRITE_LOCK], __ATOMIC_RELAXED) != 0;
		const unsigned committed = committed_pages(database);
		if (!has_writer || database->counted_pages < committed) {
			database->counted_pages = committed;
		}
		all->counted_pages += database->counted_pages;
		counts.committed += committed * page_size;
		counts.wal += database->wal.n_frames * page_size;
		counts.uncommitted += __atomic_load_n(&database->wal.n_tx, __ATOMIC_RELAXED) * page_size;
	}
	counts.data = all->counted_pages * page_size;
	pthread_mutex_unlock(&page_counts_mutex);
	return counts;
}

void page_counts_set_ceiling(struct vfsMainFile *file, uint64_t bytes)
{
	file->database->page_ceiling = bytes / file->vfs->config->page_size;
}

static bool belongs_to_cluster(const char *name)
{
	return strcmp(name, ".cluster") == 0 || sqlite3_strglob(".versions-*", name) == 0 || sqlite3_strglob(".sequences-*", name) == 0;
}

/* For a writer, on any thread: whether the frame with this header may be added to the WAL. */
static bool page_counts_admit(struct vfsWalFile *file, const uint8_t *header)
{
	struct vfsDatabase *database = file->database;
	const uint32_t size_at_commit = ByteGetBe32(header + 4);
	const uint32_t pages = size_at_commit != 0 ? size_at_commit : ByteGetBe32(header);
	bool admitted = true;
	pthread_mutex_lock(&page_counts_mutex);
	if (pages > database->counted_pages) {
		const uint64_t total = file->vfs->counted_pages + pages - database->counted_pages;
		admitted = database->page_ceiling == 0 || total <= database->page_ceiling ||
			   (pages <= PAGES_WITHOUT_CEILING && belongs_to_cluster(database->name));
		if (admitted) {
			file->vfs->counted_pages = total;
			database->counted_pages = pages;
		}
	}
	pthread_mutex_unlock(&page_counts_mutex);
	return admitted;
}

uint64_t page_counts_size_of(sqlite3_vfs *vfs, const char *name)
{
	struct vfs *all = vfs->pAppData;
	const struct vfsDatabase *database = vfsDatabaseLookup(all, name);
	return database != NULL ? (uint64_t)committed_pages(database) * all->config->page_size : 0;
}

static const uint8_t *newest_first_page(const struct vfsDatabase *database)
{
	for (unsigned i = database->wal.n_frames; i-- > 0;) {
		if (vfsFrameGetPageNumber(database->wal.frames[i]) == 1) {
			return database->wal.frames[i]->page;
		}
	}
	return database->n_pages > 0 ? database->table.first->content : NULL;
}

uint64_t page_counts_free_in(sqlite3_vfs *vfs, const char *name)
{
	struct vfs *all = vfs->pAppData;
	const struct vfsDatabase *database = vfsDatabaseLookup(all, name);
	const uint8_t *page = database != NULL ? newest_first_page(database) : NULL;
	return page != NULL ? (uint64_t)ByteGetBe32(page + FREELIST_COUNT_OFFSET) * all->config->page_size : 0;
}

#endif
