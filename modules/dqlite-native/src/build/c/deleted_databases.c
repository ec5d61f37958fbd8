#include "deleted_databases.h"

#include <string.h>

#include "../raft.h"
#include "../vfs.h"
#include "follower.h"

/* From SQLite's file format */
enum { HEADER_SIZE = 100, TABLE_LEAF = 0x0d, CONTENT_START_OFFSET = 5 };

/* A database is its name, the sizes of its two files, and their content. What can't be read counts as contained. */
static bool contains(struct cursor databases, uint64_t count, const char *wanted)
{
	for (uint64_t i = 0; i < count; i++) {
		text_t name;
		uint64_t main_size;
		uint64_t wal_size;
		if (text__decode(&databases, &name) != 0 || strcmp(name, wanted) == 0 ||
		    uint64__decode(&databases, &main_size) != 0 || uint64__decode(&databases, &wal_size) != 0 ||
		    main_size + wal_size > databases.cap) {
			return true;
		}
		databases.p += main_size + wal_size;
		databases.cap -= main_size + wal_size;
	}
	return false;
}

/* Applies the one page that PRAGMA delete_database writes. */
static int empty(sqlite3 *conn, size_t page_size)
{
	uint8_t *page = sqlite3_malloc64(page_size);
	struct vfsSnapshot old;
	int rv = page != NULL ? VfsAcquireSnapshot(conn, &old) : SQLITE_NOMEM;
	if (rv == SQLITE_OK) {
		const bool has_pages = old.page_count > 0;
		if (has_pages) {
			memset(page, 0, page_size);
			memcpy(page, old.pages[0], HEADER_SIZE);
			vfsResetDatabaseFileHeader(page, 0);
			page[HEADER_SIZE] = TABLE_LEAF;
			page[HEADER_SIZE + CONTENT_START_OFFSET] = (uint8_t)(page_size >> 8);
		}
		VfsReleaseSnapshot(conn, &old);
		const struct vfsTransaction deletion = { .n_pages = 1, .page_numbers = (uint64_t[]){ 1 }, .pages = (void *[]){ page } };
		rv = has_pages ? VfsApply(conn, &deletion) : SQLITE_OK;
	}
	sqlite3_free(page);
	return rv;
}

/* The database is freed with its last connection, which may be this one. */
static int delete_database(struct db *db)
{
	sqlite3 *conn = NULL;
	int rv = db__open(db, &conn);
	if (rv == SQLITE_OK) {
		follower_close(db);
		rv = empty(conn, db->config->vfs.page_size);
	}
	sqlite3_close(conn);
	return rv;
}

int deleted_databases_remove(struct registry *registry, struct cursor databases, uint64_t count)
{
	queue *item = queue_head(&registry->dbs);
	while (item != &registry->dbs) {
		struct db *db = QUEUE_DATA(item, struct db, queue);
		item = queue_next(item);
		const int rv = contains(databases, count, db->filename) ? SQLITE_OK : delete_database(db);
		if (rv != SQLITE_OK) {
			return rv == SQLITE_BUSY ? RAFT_BUSY : RAFT_ERROR;
		}
	}
	return RAFT_OK;
}
