#include "paged_fsm.h"

#include <stdlib.h>

#include "base/shortage.h"
#include "deleted_databases.h"
#include "hooks/commits/database_copy.h"
#include "hooks/vfs/database_pages.h"
#include "snapshot_check.h"
#include "src/server.h"
#include "src/utils.h"
#include "storage/page_image.h"

struct page_image *paged_fsm_image(struct dqlite_node *node)
{
	struct page_image *image = page_image_create(database_pages_file(&node->vfs));
	queue *item;
	QUEUE_FOREACH(item, &node->registry.dbs)
	{
		const char *name = QUEUE_DATA(item, struct db, queue)->filename;
		const struct page_table table = database_pages_copy(&node->vfs, name);
		if (table.count > 0) {
			page_image_add(image, name, table);
		}
	}
	drafts_add_to(node->config.drafts, image);
	return image;
}

/* Otherwise each database that nobody writes to would keep its WAL in memory. Closing a deleted database frees it. */
static void try_checkpoints(struct dqlite_node *node)
{
	for (queue *item = queue_head(&node->registry.dbs); item != &node->registry.dbs;) {
		struct db *db = QUEUE_DATA(item, struct db, queue);
		item = queue_next(item);
		sqlite3 *conn;
		if (database_pages_are_in_wal(&node->vfs, db->filename) && db__open(db, &conn) == SQLITE_OK) {
			VfsCheckpoint(conn);
			sqlite3_close(conn);
		}
	}
}

struct page_image *paged_fsm_image_without_wal(struct dqlite_node *node)
{
	try_checkpoints(node);
	struct page_image *image = page_image_create(database_pages_file(&node->vfs));
	queue *item;
	QUEUE_FOREACH(item, &node->registry.dbs)
	{
		const char *name = QUEUE_DATA(item, struct db, queue)->filename;
		if (database_pages_count(&node->vfs, name) > 0) {
			page_image_add(image, name, page_table_copy(database_pages_table(&node->vfs, name)));
		}
	}
	return image;
}

static int take(struct raft_fsm *fsm, struct raft_buffer *content[], unsigned *count)
{
	struct dqlite_node *node = CONTAINER_OF(fsm, struct dqlite_node, raft_fsm);
	try_checkpoints(node);
	struct page_image *image = paged_fsm_image(node);
	*content = awaited_calloc(sizeof **content);
	**content = (struct raft_buffer){ .base = image, .len = page_image_size(image, WHOLE_SNAPSHOT) };
	*count = 1;
	return RAFT_OK;
}

static int finalize(struct raft_fsm *fsm, struct raft_buffer content[], unsigned count)
{
	(void)fsm;
	(void)count;
	page_image_release(content->base);
	free(content);
	return RAFT_OK;
}

static int restore_database(struct registry *registry, const struct named_table *database, bool checks)
{
	struct notices *notices = &registry->config->notices;
	sqlite3 *conn;
	int rv = database_copy_replace(registry, database->name, &database->table, &conn);
	if (rv == SQLITE_OK && checks) {
		rv = snapshot_check_pages(conn, database->name, notices);
	} else if (rv != SQLITE_OK && rv != SQLITE_BUSY) {
		snapshot_check_report(notices, database->name, sqlite3_errstr(rv));
	}
	sqlite3_close(conn);
	return rv == SQLITE_OK ? RAFT_OK : rv == SQLITE_BUSY ? RAFT_BUSY : rv == SQLITE_CORRUPT ? RAFT_CORRUPT : RAFT_ERROR;
}

static int restore(struct raft_fsm *fsm, struct raft_buffer *content)
{
	struct dqlite_node *node = CONTAINER_OF(fsm, struct dqlite_node, raft_fsm);
	struct page_image *image = content->base;
	if (snapshot_check_must_wait(&node->registry)) {
		return RAFT_BUSY;
	}
	/* SQLite checks pages that come from elsewhere, if this thread need not read them from the disk for that. */
	const bool checks = image->was_whole && content->len <= page_file_meters(image->file).cache_limit;
	node->config.has_partial_snapshot = true;
	int rv = RAFT_OK;
	known_pages_forget(&node->config.changes.known);
	drafts_clear(&node->config.drafts);
	for (size_t i = 0; rv == RAFT_OK && i < image->count; i++) {
		if (!drafts_restore(&node->config.drafts, &image->databases[i])) {
			rv = restore_database(&node->registry, &image->databases[i], checks);
		}
	}
	rv = rv == RAFT_OK ? deleted_databases_remove(&node->registry, image) : rv;
	if (rv == RAFT_OK) {
		node->config.has_partial_snapshot = false;
		node->config.has_whole_snapshot = image->was_whole && node->config.is_starting;
		page_image_release(image);
	}
	return rv;
}

void paged_fsm_init(struct dqlite_node *node)
{
	snapshot_store_init(&node->config.snapshots, database_pages_file(&node->vfs));
	node->raft_fsm.snapshot = take;
	node->raft_fsm.snapshot_finalize = finalize;
	node->raft_fsm.restore = restore;
}
