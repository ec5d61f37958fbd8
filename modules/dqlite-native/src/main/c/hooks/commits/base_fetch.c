#include "base_fetch.h"

#include <stdlib.h>
#include <string.h>

#include "base/shortage.h"
#include "hooks/vfs/database_pages.h"
#include "page_changes.h"
#include "src/raft/log.h"
#include "src/raft/replication.h"
#include "src/server.h"

struct base_fetch {
	struct raft_io_async_work work;
	bool is_running;
	unsigned count;
	slot_ref refs[MOST_CHANGED_PAGES]; /* borrowed while it runs */
	int errors[MOST_CHANGED_PAGES];
	uint8_t (*pages)[SLOT_SIZE];
};

static unsigned place_of(const struct base_fetch *fetch, slot_ref ref)
{
	unsigned i = 0;
	while (i < fetch->count && fetch->refs[i] != ref) {
		i++;
	}
	return i;
}

static void add_bases(struct dqlite_node *node, struct base_fetch *fetch, struct page_changes changes)
{
	const struct page_table *table = database_pages_table(&node->vfs, changes.database);
	for (struct page_change change; table != NULL && page_changes_next(&changes, &change);) {
		page_file_lock(table->file);
		const slot_ref ref = change.needs_base ? page_table_slot(table, change.number) : 0;
		if (ref != 0 && place_of(fetch, ref) == fetch->count) {
			page_file_borrow(table->file, ref);
			fetch->refs[fetch->count++] = ref;
		}
		page_file_unlock(table->file);
	}
}

/* The first one always fits. */
static void add_entries(struct dqlite_node *node, struct base_fetch *fetch)
{
	const struct raft *r = &node->raft;
	size_t pages = 0;
	for (raft_index index = r->last_applied + 1; index <= r->commit_index; index++) {
		const struct raft_entry *entry = logGet(r->log, index);
		struct page_changes changes;
		if (entry->type != RAFT_COMMAND || !page_changes_decode(&entry->buf, &changes) || (pages += changes.count) > MOST_CHANGED_PAGES) {
			return;
		}
		add_bases(node, fetch, changes);
	}
}

static int read_all(struct raft_io_async_work *work)
{
	struct config *config = &((struct dqlite_node *)work->data)->config;
	struct base_fetch *fetch = config->changes.fetch;
	struct page_file *file = config->snapshots.file;
	slot_ref missing[MOST_CHANGED_PAGES] = { 0 };
	unsigned count = 0;
	for (unsigned i = 0; i < fetch->count; i++) {
		page_file_lock(file);
		const void *cached = slot_cache_get(&file->cache, fetch->refs[i], false);
		if (cached != NULL) {
			memcpy(fetch->pages[i], cached, SLOT_SIZE);
		} else {
			missing[count++] = fetch->refs[i];
			file->misses++;
		}
		page_file_unlock(file);
	}
	page_file_read_ahead(file, missing, count);
	for (unsigned i = 0; i < count; i++) {
		const unsigned place = place_of(fetch, missing[i]);
		fetch->errors[place] = page_file_read(file, missing[i], fetch->pages[place], true);
	}
	return 0;
}

static void end(struct dqlite_node *node)
{
	struct base_fetch *fetch = node->config.changes.fetch;
	struct page_file *file = node->config.snapshots.file;
	page_file_lock(file);
	for (unsigned i = 0; i < fetch->count; i++) {
		page_file_give_back(file, fetch->refs[i]);
	}
	page_file_unlock(file);
	fetch->is_running = false;
}

/* A candidate goes on with the first message of the next leader, or when it has won. */
static void after_reading(struct raft_io_async_work *work, int unused)
{
	(void)unused;
	struct dqlite_node *node = work->data;
	end(node);
	if (!node->config.fault.exists && (node->raft.state == RAFT_FOLLOWER || node->raft.state == RAFT_LEADER)) {
		replicationApply(&node->raft);
	}
}

/* If there is no thread, the next heartbeat tries again. */
static void begin(struct dqlite_node *node)
{
	base_fetch_release(&node->config.changes.fetch);
	struct base_fetch *fetch = node->config.changes.fetch = awaited_calloc(sizeof *fetch);
	add_entries(node, fetch);
	fetch->pages = awaited_realloc(NULL, fetch->count * sizeof *fetch->pages);
	fetch->work = (struct raft_io_async_work){ .data = node, .work = read_all };
	fetch->is_running = true;
	if (node->raft_io.async_work(&node->raft_io, &fetch->work, after_reading) != RAFT_OK) {
		end(node);
		base_fetch_release(&node->config.changes.fetch);
	}
}

enum base_state base_fetch_read(struct dqlite_node *node, const struct page_table *table, uint32_t number, void *page)
{
	const struct base_fetch *fetch = node->config.changes.fetch;
	if (fetch != NULL) {
		page_file_lock(table->file);
		const unsigned place = place_of(fetch, page_table_slot(table, number));
		page_file_unlock(table->file);
		if (place < fetch->count && fetch->errors[place] == 0) {
			memcpy(page, fetch->pages[place], SLOT_SIZE);
			return BASE_IS_READ;
		}
	}
	if (page_table_read(table, number, page, READ_IF_QUICK) == 0) {
		return BASE_IS_READ;
	}
	page_file_lock(table->file);
	const bool is_bad = damage_list_find(&table->file->damaged, page_table_slot(table, number)) != NULL;
	page_file_unlock(table->file);
	if (!is_bad) {
		begin(node);
	}
	return is_bad ? BASE_IS_BAD : BASE_IS_AWAITED;
}

bool base_fetch_is_running(const struct base_fetch *fetch)
{
	return fetch != NULL && fetch->is_running;
}

void base_fetch_release(struct base_fetch **fetch)
{
	if (*fetch != NULL) {
		free((*fetch)->pages);
		free(*fetch);
		*fetch = NULL;
	}
}
