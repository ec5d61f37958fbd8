#include "deleted_databases.h"

#include <string.h>

#include "hooks/commits/follower.h"
#include "hooks/vfs/database_pages.h"
#include "src/raft.h"
#include "src/vfs.h"

/* From SQLite's file format */
enum { HEADER_SIZE = 100, TABLE_LEAF = 0x0d, CONTENT_START_OFFSET = 5 };

static bool contains(const struct page_image *image, const char *name)
{
	for (size_t i = 0; i < image->count; i++) {
		if (strcmp(image->databases[i].name, name) == 0) {
			return true;
		}
	}
	return false;
}

/* Applies the one page that PRAGMA delete_database writes. */
static int empty(struct db *db, sqlite3 *conn)
{
	_Alignas(uint64_t) uint8_t page[SLOT_SIZE] = { 0 };
	struct page_table old = database_pages_copy(db->vfs, db->filename);
	memcpy(page, old.first->content, HEADER_SIZE);
	page_table_resize(&old, 0);
	vfsResetDatabaseFileHeader(page, 0);
	page[HEADER_SIZE] = TABLE_LEAF;
	page[HEADER_SIZE + CONTENT_START_OFFSET] = SLOT_SIZE >> 8;
	return VfsApply(conn, &(struct vfsTransaction){ .n_pages = 1, .page_numbers = (uint64_t[]){ 1 }, .pages = (void *[]){ page } });
}

/* The database is freed with its last connection, which may be this one. */
static int delete_database(struct db *db)
{
	sqlite3 *conn = NULL;
	int rv = db__open(db, &conn);
	if (rv == SQLITE_OK) {
		follower_close(db);
		rv = empty(db, conn);
	}
	sqlite3_close(conn);
	return rv;
}

int deleted_databases_remove(struct registry *registry, const struct page_image *image)
{
	queue *item = queue_head(&registry->dbs);
	while (item != &registry->dbs) {
		struct db *db = QUEUE_DATA(item, struct db, queue);
		item = queue_next(item);
		const int rv = contains(image, db->filename) ? SQLITE_OK : delete_database(db);
		if (rv != SQLITE_OK) {
			return rv == SQLITE_BUSY ? RAFT_BUSY : RAFT_ERROR;
		}
	}
	return RAFT_OK;
}
