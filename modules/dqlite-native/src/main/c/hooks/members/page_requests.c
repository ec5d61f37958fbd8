#include "page_requests.h"

#include <string.h>

#include "hooks/clients/responses.h"
#include "hooks/vfs/database_pages.h"
#include "src/request.h"
#include "src/server.h"

static int load(struct raft_io_async_work *work)
{
	struct config *config = work->data;
	struct page_file *file = config->snapshots.file;
	uint8_t page[SLOT_SIZE];
	if (page_file_read(file, config->page_loading.ref, page, true) == 0) {
		page_file_lock(file);
		slot_cache_put(&file->cache, config->page_loading.ref, page, true);
		page_file_unlock(file);
	}
	return 0;
}

static void after_loading(struct raft_io_async_work *work, int unused)
{
	(void)unused;
	struct config *config = work->data;
	page_file_lock(config->snapshots.file);
	page_file_give_back(config->snapshots.file, config->page_loading.ref);
	page_file_unlock(config->snapshots.file);
	config->page_loading.ref = 0;
}

static int begin_loading(struct gateway *g, const struct page_table *table, uint32_t number)
{
	struct page_loading *loading = &g->config->page_loading;
	page_file_lock(table->file);
	const slot_ref ref = page_table_slot(table, number);
	const bool is_damaged = damage_list_find(&table->file->damaged, ref) != NULL;
	const bool begins = !is_damaged && ref != 0 && loading->ref == 0;
	if (begins) {
		page_file_borrow(table->file, ref);
	}
	page_file_unlock(table->file);
	if (begins) {
		*loading = (struct page_loading){ .work = { .data = g->config, .work = load }, .ref = ref };
		if (g->raft->io->async_work(g->raft->io, &loading->work, after_loading) != RAFT_OK) {
			after_loading(&loading->work, 0);
		}
	}
	return is_damaged ? SQLITE_NOTFOUND : SQLITE_BUSY;
}

static int read_page(struct gateway *g, const struct request_page *request, void *page)
{
	sqlite3_vfs *vfs = &node_of(g)->vfs;
	if (request->number == 0 || request->number > database_pages_count(vfs, request->database) || g->config->has_partial_snapshot) {
		return SQLITE_NOTFOUND;
	}
	const void *in_wal;
	database_pages_find_in_wal(vfs, request->database, &request->number, 1, &in_wal);
	if (in_wal != NULL) {
		memcpy(page, in_wal, SLOT_SIZE);
		return SQLITE_OK;
	}
	const struct page_table *table = database_pages_table(vfs, request->database);
	const uint32_t number = (uint32_t)request->number;
	if (number > table->count) {
		return SQLITE_NOTFOUND;
	}
	return page_table_read(table, number, page, READ_IF_QUICK) == 0 ? SQLITE_OK : begin_loading(g, table, number);
}

int handle_page(struct gateway *g, struct handle *req)
{
	struct request_page request = { 0 };
	int rv = request_page__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	char page[SLOT_SIZE];
	rv = read_page(g, &request, page);
	if (rv != SQLITE_OK) {
		failure(req, rv, rv == SQLITE_BUSY ? "the page is being read" : "this node does not have the page");
		return 0;
	}
	static const char *const columns[] = { "applied", "content" };
	struct table table = table_begin(req, columns, 2);
	table_add(&table, (struct value[]){ TABLE_NUMBER(g->raft->last_applied), { .type = SQLITE_BLOB, .blob = { page, sizeof page } } });
	table_respond(&table);
	return 0;
}
