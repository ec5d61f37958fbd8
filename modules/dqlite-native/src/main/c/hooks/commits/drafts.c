#include "drafts.h"

#include <stdlib.h>
#include <string.h>

#include "base/shortage.h"
#include "entry_time.h"
#include "follower.h"
#include "hooks/vfs/database_pages.h"
#include "hooks/vfs/generations.h"
#include "large_commit.h"
#include "src/command.h"
#include "src/server.h"
#include "storage/page_image.h"

static const char suffix[] = "-wal";

struct draft {
	struct draft *next;
	struct page_table table;
	uint64_t changed_pages; /* since this node has it */
	raft_term dropped_in; /* the last term in which this node has sent the part that drops it */
	char database[];
};

static struct draft **place_of(struct draft **first, const char *database)
{
	while (*first != NULL && strcmp((*first)->database, database) != 0) {
		first = &(*first)->next;
	}
	return first;
}

static void add(struct draft **place, const char *database, size_t length, struct page_table table)
{
	struct draft *draft = awaited_calloc(sizeof *draft + length + 1);
	draft->next = *place;
	draft->table = table;
	memcpy(draft->database, database, length);
	*place = draft;
}

static struct page_table take(struct draft **place)
{
	struct draft *draft = *place;
	const struct page_table table = draft->table;
	*place = draft->next;
	free(draft);
	return table;
}

static void drop(struct draft **place)
{
	struct page_table table = take(place);
	page_table_resize(&table, 0);
}

/* After a failure Raft applies the part again, which does no harm. */
static int write_pages(struct page_table *table, const struct frames *frames)
{
	for (uint32_t i = 0; i < frames->n_pages; i++) {
		const uint64_t number = frames->page_numbers[i];
		if (number >= 1 && number <= table->count && !page_table_write(table, (uint32_t)number, frames->pages[i])) {
			return RAFT_NOMEM;
		}
	}
	return RAFT_OK;
}

static int apply(struct registry *registry, const struct command_part *part)
{
	struct draft **place = place_of(&registry->config->drafts, part->filename);
	const bool is_first = part->__unused1__ != 0;
	if (*place != NULL && (is_first || part->frames.n_pages == 0)) {
		drop(place);
	}
	if (part->frames.n_pages == 0) {
		return RAFT_OK;
	}
	if (part->frames.page_size != SLOT_SIZE || part->truncate == 0 || (!is_first && *place == NULL)) {
		return RAFT_MALFORMED;
	}
	/* Opening creates a database whose first transaction this is. */
	struct db *db;
	sqlite3 *conn;
	if (registry__get_or_create(registry, part->filename, &db) != 0 || follower_open(db, &conn) != SQLITE_OK) {
		return RAFT_NOMEM;
	}
	if (is_first) {
		add(place, part->filename, strlen(part->filename), database_pages_copy(db->vfs, part->filename));
		page_table_resize(&(*place)->table, part->truncate);
	}
	const int rv = write_pages(&(*place)->table, &part->frames);
	(*place)->changed_pages += part->frames.n_pages;
	if (rv != RAFT_OK || !part->is_commit) {
		return rv;
	}
	if (!generation_begin(db->vfs, part->filename, (*place)->table, (*place)->changed_pages)) {
		return RAFT_NOMEM;
	}
	take(place);
	generation_follow(conn);
	return RAFT_OK;
}

int drafts_apply(struct registry *registry, const struct command_part *part)
{
	const int rv = apply(registry, part);
	sqlite3_free(part->frames.page_numbers);
	sqlite3_free(part->frames.pages);
	return rv;
}

static void after_dropping(struct raft_apply *request, int status)
{
	(void)status;
	free(request);
}

static bool send_drop(struct raft *raft, const char *database)
{
	const struct command_part part = { .filename = database, .tx_id = entry_time_now(), .frames = { .page_size = SLOT_SIZE } };
	struct raft_buffer entry = { 0 };
	struct raft_apply *request = awaited_calloc(sizeof *request);
	if (command__encode(COMMAND_PART, &part, &entry) == 0 && raft_apply(raft, request, &entry, 1, after_dropping) == 0) {
		return true;
	}
	raft_free(entry.base);
	free(request);
	return false;
}

void drafts_watch(struct dqlite_node *node)
{
	struct raft *raft = &node->raft;
	for (struct draft *draft = node->config.drafts; draft != NULL && raft_state(raft) == RAFT_LEADER; draft = draft->next) {
		if (draft->dropped_in != raft->current_term && large_commit_of(registry__get(&node->registry, draft->database)) == NULL &&
		    send_drop(raft, draft->database)) {
			draft->dropped_in = raft->current_term;
		}
	}
}

uint64_t drafts_size(const struct draft *first)
{
	return first != NULL ? (uint64_t)first->table.count * SLOT_SIZE + drafts_size(first->next) : 0;
}

void drafts_add_to(const struct draft *first, struct page_image *image)
{
	for (const struct draft *draft = first; draft != NULL; draft = draft->next) {
		char *name = awaited_calloc(strlen(draft->database) + sizeof suffix);
		page_image_add(image, strcat(strcpy(name, draft->database), suffix), page_table_copy(&draft->table));
		free(name);
	}
}

bool drafts_restore(struct draft **first, const struct named_table *database)
{
	const size_t length = strlen(database->name);
	const bool is_draft = length > strlen(suffix) && strcmp(database->name + length - strlen(suffix), suffix) == 0;
	if (is_draft) {
		add(first, database->name, length - strlen(suffix), page_table_copy(&database->table));
	}
	return is_draft;
}

void drafts_clear(struct draft **first)
{
	while (*first != NULL) {
		drop(first);
	}
}
