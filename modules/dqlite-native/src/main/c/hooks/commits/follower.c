#include "follower.h"

#include "hooks/vfs/database_pages.h"
#include "hooks/vfs/generations.h"
#include "src/lib/byte.h"

int follower_open(struct db *db, sqlite3 **conn)
{
	int rv = db->follower != NULL ? SQLITE_OK : db__open(db, &db->follower);
	*conn = db->follower;
	if (rv == SQLITE_OK) {
		generation_follow(*conn);
	}
	return rv;
}

void follower_close(struct db *db)
{
	/* A deleted database is freed with its last connection. */
	sqlite3 *conn = db->follower;
	db->follower = NULL;
	sqlite3_close(conn);
}

void follower_drop_cut_pages(const struct db *db, struct vfsTransaction *entry)
{
	const uint32_t size = database_pages_count_after(db->vfs, db->filename, entry);
	uint32_t kept = 0;
	for (uint32_t i = 0; i < entry->n_pages; i++) {
		if (entry->page_numbers[i] >= 1 && entry->page_numbers[i] <= size) {
			entry->page_numbers[kept] = entry->page_numbers[i];
			entry->pages[kept++] = entry->pages[i];
		}
	}
	entry->n_pages = kept;
}

void follower_close_if_deleted(struct db *db, const struct vfsTransaction *applied)
{
	/* A deletion writes only the first page, with a size of 0 pages in its header. */
	enum { SIZE_OFFSET = 28 };
	if (applied->n_pages == 1 && applied->page_numbers[0] == 1 &&
	    ByteGetBe32((const uint8_t *)applied->pages[0] + SIZE_OFFSET) == 0) {
		follower_close(db);
	}
}
