#include "change_entries.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/shortage.h"
#include "base_fetch.h"
#include "follower.h"
#include "hooks/vfs/database_pages.h"
#include "hooks/vfs/generations.h"
#include "log_format.h"
#include "src/command.h"
#include "src/raft/configuration.h"
#include "src/server.h"
#include "src/utils.h"

/* of fsm.c. It frees the two arrays of the frames. */
struct fsm;
int apply_frames(struct fsm *f, const struct command_frames *c);

enum {
	DATABASE_SIZE_OFFSET = 28,
	/* A larger change saves too little to be worth a follower's read. */
	LARGEST_USEFUL_CHANGE = SLOT_SIZE / 8 * 7,
};

/* Returns NULL if memory is short and the policy does not wait. */
static char *scratch_of(struct change_entries *entries, enum shortage_policy policy)
{
	SHORTAGE_POLICY(policy);
	entries->scratch = entries->scratch != NULL ? entries->scratch : shortage_malloc(MOST_CHANGED_PAGES * LARGEST_CHANGE);
	return entries->scratch;
}

/* Also by writing a page and then cutting it off. Nodes do not agree on the content of such pages (known_pages.h). */
static bool drops_pages(struct dqlite_node *node, const struct command_frames *commit)
{
	const struct frames *frames = &commit->frames;
	uint64_t size = database_pages_count(&node->vfs, commit->filename);
	uint64_t last = size;
	for (uint32_t i = 0; i < frames->n_pages; i++) {
		last = frames->page_numbers[i] > last ? frames->page_numbers[i] : last;
		size = frames->page_numbers[i] == 1 ? ByteGetBe32((const uint8_t *)frames->pages[i] + DATABASE_SIZE_OFFSET) : size;
	}
	return size < last;
}

/* Returns the page before a commit if all nodes have it, and this one has it at hand and intact. Otherwise returns NULL. */
static const void *known_base(struct dqlite_node *node, const char *database, uint32_t number, const void *in_wal, void *buffer)
{
	const struct known_page *known = known_pages_find(&node->config.changes.known, database, number);
	const void *base = in_wal;
	if (known != NULL && base == NULL) {
		const struct page_table *table = database_pages_table(&node->vfs, database);
		base = number <= table->count && page_table_read(table, number, buffer, READ_IF_QUICK) == 0 ? buffer : NULL;
	}
	return known != NULL && base != NULL && page_checksum(base) == known->checksum ? base : NULL;
}

static bool is_repeated(const struct frames *frames, uint32_t place)
{
	for (uint32_t i = 0; i < place; i++) {
		if (frames->page_numbers[i] == frames->page_numbers[place]) {
			return true;
		}
	}
	return false;
}

int change_entries_encode(struct config *config, const struct command_frames *commit, struct raft_buffer *entry)
{
	struct dqlite_node *node = CONTAINER_OF(config, struct dqlite_node, config);
	const struct frames *frames = &commit->frames;
	const bool takes_changes = config->workspace.log_format >= LOG_WITH_CHANGES && configurationVoterCount(&node->raft.configuration) >= 3 &&
				   frames->n_pages <= MOST_CHANGED_PAGES && !drops_pages(node, commit);
	char *encoded = takes_changes ? scratch_of(&config->changes, SHORTAGE_FAILS_LARGE) : NULL;
	if (encoded == NULL) {
		return command__encode(COMMAND_FRAMES, commit, entry);
	}
	const void *in_wal[MOST_CHANGED_PAGES];
	database_pages_find_in_wal(&node->vfs, commit->filename, frames->page_numbers, frames->n_pages, in_wal);
	size_t total = 0;
	for (uint32_t i = 0; i < frames->n_pages; i++) {
		uint8_t buffer[SLOT_SIZE];
		const uint32_t number = (uint32_t)frames->page_numbers[i];
		const void *base = is_repeated(frames, i) ? NULL : known_base(node, commit->filename, number, in_wal[i], buffer);
		const size_t size = page_change_encode(number, base, frames->pages[i], encoded + total);
		total += base == NULL || size <= LARGEST_USEFUL_CHANGE ? size : page_change_encode(number, NULL, frames->pages[i], encoded + total);
	}
	const struct page_changes changes = {
		.database = commit->filename,
		.time = commit->tx_id,
		.count = frames->n_pages,
		.pages = { encoded, total },
		.receipts = { NULL, frames->receipts_size },
	};
	return page_changes_encode(&changes, entry);
}

static int diverge(struct dqlite_node *node, const char *database, uint32_t number)
{
	char cause[NODE_FAULT_SIZE];
	snprintf(cause, sizeof cause, "page %" PRIu32 " of its database %.200s differs from the leader's at entry %" PRIu64, number, database,
		 (uint64_t)node->raft.last_applied + 1);
	node->config.changes.has_diverged = true;
	dqlite_node_report_fault(node, cause);
	return RAFT_BUSY;
}

/*
 * A bad page can't be rebuilt, but the node may pass its changes once a member has shown a later version. The last of them makes
 * that version. Until then the page stays bad, and `*page` becomes NULL.
 */
static int pass_bad_page(struct dqlite_node *node, const char *database, const struct page_change *change, void **page)
{
	const void *later = page_mending_later_version(node, database, change->number);
	if (later == NULL) {
		return RAFT_BUSY;
	}
	const bool is_reached = page_checksum(later) == change->checksum;
	node->config.page_mending.fetched += is_reached;
	*page = is_reached ? memcpy(*page, later, SLOT_SIZE) : NULL;
	return RAFT_OK;
}

static int rebuild_page(struct dqlite_node *node, const char *database, const struct page_change *change, const void *in_wal, void **page)
{
	if (change->needs_base && in_wal != NULL) {
		memcpy(*page, in_wal, SLOT_SIZE);
	} else if (change->needs_base) {
		const struct page_table *table = database_pages_table(&node->vfs, database);
		if (table == NULL || change->number > table->count) {
			return diverge(node, database, change->number);
		}
		const enum base_state base = base_fetch_read(node, table, change->number, *page);
		if (base != BASE_IS_READ) {
			return base == BASE_IS_BAD ? pass_bad_page(node, database, change, page) : RAFT_BUSY;
		}
	}
	return page_change_apply(change, *page) ? RAFT_OK : diverge(node, database, change->number);
}

static int rebuild(struct dqlite_node *node, struct page_changes changes, struct frames *frames)
{
	struct page_change list[MOST_CHANGED_PAGES];
	for (uint32_t i = 0; i < frames->n_pages; i++) {
		if (!page_changes_next(&changes, &list[i])) {
			return RAFT_MALFORMED;
		}
		frames->page_numbers[i] = list[i].number;
	}
	const void *in_wal[MOST_CHANGED_PAGES];
	database_pages_find_in_wal(&node->vfs, changes.database, frames->page_numbers, frames->n_pages, in_wal);
	char *scratch = scratch_of(&node->config.changes, shortage_waiting_policy());
	int rv = RAFT_OK;
	for (uint32_t i = 0; rv == RAFT_OK && i < frames->n_pages; i++) {
		frames->pages[i] = scratch + i * SLOT_SIZE;
		rv = rebuild_page(node, changes.database, &list[i], in_wal[i], &frames->pages[i]);
	}
	return rv;
}

static bool lacks_a_page(const struct frames *frames)
{
	for (uint32_t i = 0; i < frames->n_pages; i++) {
		if (frames->pages[i] == NULL) {
			return true;
		}
	}
	return false;
}

static int write_known_pages(struct page_table *table, struct page_changes changes, const struct frames *frames)
{
	struct page_change change;
	for (uint32_t i = 0; page_changes_next(&changes, &change); i++) {
		if (frames->pages[i] == NULL && !page_table_put_unknown(table, change.number, change.checksum)) {
			return RAFT_MALFORMED;
		}
		const bool exists = change.number >= 1 && change.number <= table->count;
		if (frames->pages[i] != NULL && exists && !page_table_write(table, change.number, frames->pages[i])) {
			return RAFT_NOMEM;
		}
	}
	return RAFT_OK;
}

/* The WAL can't hold a page without its content, so such an entry makes a new generation, as the last part of a draft does. */
static int apply_with_bad_pages(struct dqlite_node *node, struct page_changes changes, const struct frames *frames)
{
	sqlite3 *conn;
	if (follower_open(registry__get(&node->registry, changes.database), &conn) != SQLITE_OK) {
		return RAFT_NOMEM;
	}
	struct page_table table = database_pages_copy(&node->vfs, changes.database);
	const struct vfsTransaction entry = { frames->n_pages, frames->page_numbers, frames->pages };
	page_table_resize(&table, database_pages_count_after(&node->vfs, changes.database, &entry));
	int rv = write_known_pages(&table, changes, frames);
	if (rv == RAFT_OK && !generation_begin(&node->vfs, changes.database, table, frames->n_pages)) {
		rv = RAFT_NOMEM;
	}
	if (rv == RAFT_OK) {
		generation_follow(conn);
	} else {
		page_table_resize(&table, 0);
	}
	return rv;
}

static int write_pages(struct dqlite_node *node, struct page_changes changes)
{
	if (node->config.fault.exists || base_fetch_is_running(node->config.changes.fetch) || snapshot_pace_holds_backlog(&node->raft)) {
		return RAFT_BUSY;
	}
	struct frames frames = {
		.n_pages = changes.count,
		.page_size = SLOT_SIZE,
		.page_numbers = sqlite3_malloc64(changes.count * sizeof *frames.page_numbers),
		.pages = sqlite3_malloc64(changes.count * sizeof *frames.pages),
	};
	int rv = frames.page_numbers != NULL && frames.pages != NULL ? rebuild(node, changes, &frames) : RAFT_NOMEM;
	if (rv == RAFT_OK && node->raft.last_applied + 1 == node->raft.commit_index) {
		base_fetch_release(&node->config.changes.fetch);
	}
	if (rv == RAFT_OK && !lacks_a_page(&frames)) {
		return apply_frames(node->raft_fsm.data, &(struct command_frames){ .filename = changes.database, .is_commit = 1, .frames = frames });
	}
	rv = rv == RAFT_OK ? apply_with_bad_pages(node, changes, &frames) : rv;
	sqlite3_free(frames.page_numbers);
	sqlite3_free(frames.pages);
	return rv;
}

/* Returns how many of the pages had not changed since the last snapshot. */
static uint64_t remember(struct dqlite_node *node, struct page_changes changes)
{
	uint64_t dirtied = 0;
	for (struct page_change change; page_changes_next(&changes, &change);) {
		struct known_page *page = known_pages_add(&node->config.changes.known, changes.database, change.number, node->config.snapshots.file->room);
		dirtied += page->index <= snapshot_pace_last_index(&node->raft);
		page->index = node->raft.last_applied + 1;
		page->checksum = change.checksum;
	}
	return dirtied;
}

int change_entries_apply(struct raft_fsm *fsm, const struct raft_buffer *entry, struct page_changes changes)
{
	struct dqlite_node *node = CONTAINER_OF(fsm, struct dqlite_node, raft_fsm);
	struct db *db = registry__get(&node->registry, changes.database);
	const int rv = db != NULL && shared_commit_apply(db) ? RAFT_OK : write_pages(node, changes);
	if (rv == RAFT_OK) {
		snapshot_pace_add_changes(&node->raft.snapshot.pace, entry->len, remember(node, changes) * SLOT_SIZE);
		receipts_apply(&node->config.receipts, entry);
	}
	return rv;
}

void change_entries_close(struct change_entries *entries)
{
	known_pages_forget(&entries->known);
	base_fetch_release(&entries->fetch);
	free(entries->scratch);
}

int dqlite_node_has_diverged(dqlite_node *node)
{
	return node->config.changes.has_diverged;
}
