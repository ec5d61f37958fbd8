#include "receipts.h"

#include <stdlib.h>

#include "src/command.h"
#include "src/gateway.h"
#include "src/raft/log.h"

/* The table takes 512 KiB. A receipt is dropped when SLOTS other sessions of its bucket have committed after it. */
enum { BUCKETS = 1024, SLOTS = 16 };

enum { WORD = 8, ENCODED_SIZE = 3 * WORD };

static uint64_t session_of(const struct exec *exec)
{
	return ((const struct gateway *)exec->data)->client.session;
}

size_t receipt_size(const struct exec *exec)
{
	return session_of(exec) != 0 ? ENCODED_SIZE : 0;
}

static uint32_t failure_of(const struct exec *exec)
{
	if (exec->failure == RAFT_OK) {
		return exec->tail != NULL && exec->tail[0] != '\0' ? RECEIPT_INCOMPLETE : 0;
	}
	const int code = sqlite3_extended_errcode(exec->leader->conn);
	return exec->failure == RAFT_ERROR && (code & 0xff) == SQLITE_CONSTRAINT ? (uint32_t)code : RECEIPT_INCOMPLETE;
}

char *receipt_encode_before(const struct exec *exec, char *end)
{
	const uint64_t session = session_of(exec);
	if (session == 0) {
		return end;
	}
	const uint64_t rowid = (uint64_t)sqlite3_last_insert_rowid(exec->leader->conn);
	const uint32_t changes = (uint32_t)sqlite3_changes(exec->leader->conn);
	const uint32_t failure = failure_of(exec);
	char *cursor = end - ENCODED_SIZE;
	uint64__encode(&session, &cursor);
	uint64__encode(&rowid, &cursor);
	uint32__encode(&changes, &cursor);
	uint32__encode(&failure, &cursor);
	return end - ENCODED_SIZE;
}

static bool skip(struct cursor *cursor, uint64_t bytes)
{
	if (bytes > cursor->cap) {
		return false;
	}
	cursor->p += bytes;
	cursor->cap -= bytes;
	return true;
}

/* Frames have before them the header, the database, two words with the time and flags, a word with sizes, page numbers and pages. */
static struct cursor receipts_in(const struct raft_buffer *entry)
{
	struct page_changes changes;
	if (page_changes_decode(entry, &changes)) {
		return changes.receipts;
	}
	struct cursor cursor = { entry->base, entry->len };
	const char *database;
	uint32_t pages;
	uint16_t page_size;
	const uint8_t type = skip(&cursor, WORD) ? ((const uint8_t *)entry->base)[1] : 0;
	const bool has_pages = (type == COMMAND_FRAMES || type == COMMAND_PART) &&
			       text__decode(&cursor, &database) == 0 && skip(&cursor, 2 * WORD) &&
			       uint32__decode(&cursor, &pages) == 0 && uint16__decode(&cursor, &page_size) == 0 &&
			       skip(&cursor, sizeof(uint16_t) + pages * ((uint64_t)WORD + page_size));
	return has_pages ? cursor : (struct cursor){ 0 };
}

static bool decode_next(struct cursor *cursor, struct receipt *receipt)
{
	return uint64__decode(cursor, &receipt->session) == 0 && uint64__decode(cursor, &receipt->rowid) == 0 &&
	       uint32__decode(cursor, &receipt->changes) == 0 && uint32__decode(cursor, &receipt->failure) == 0;
}

/* Returns the slot of a session, or else the oldest one of its bucket. Sessions are random, so they need no hash. */
static struct receipt *slot_for(const struct receipts *receipts, uint64_t session)
{
	struct receipt *bucket = receipts->table + session % BUCKETS * SLOTS;
	struct receipt *oldest = bucket;
	for (struct receipt *slot = bucket; slot < bucket + SLOTS; slot++) {
		if (slot->session == session) {
			return slot;
		}
		oldest = slot->index < oldest->index ? slot : oldest;
	}
	return oldest;
}

void receipts_apply(struct receipts *receipts, const struct raft_buffer *entry)
{
	struct cursor cursor = receipts_in(entry);
	if (cursor.cap == 0 || receipts->raft == NULL) {
		return;
	}
	struct receipt receipt = { .index = raft_last_applied(receipts->raft) + 1 };
	if (receipts->table == NULL) {
		receipts->table = calloc(BUCKETS * SLOTS, sizeof *receipts->table);
	}
	if (receipts->table == NULL) {
		receipts->dropped_index = receipt.index;
		return;
	}
	while (decode_next(&cursor, &receipt)) {
		*slot_for(receipts, receipt.session) = receipt;
	}
}

/* A node does not apply the entries up to a snapshot that it loads. After a restart, the last of them are still in its log. */
static enum receipt_search find_in_log(struct raft *raft, uint64_t session, uint64_t after, struct receipt *found)
{
	for (found->index = raft->snapshot.late.index; found->index > after; found->index--) {
		const struct raft_entry *entry = logGet(raft->log, found->index);
		if (entry == NULL) {
			return RECEIPT_FORGOTTEN;
		}
		struct cursor cursor = entry->type == RAFT_COMMAND ? receipts_in(&entry->buf) : (struct cursor){ 0 };
		while (decode_next(&cursor, found)) {
			if (found->session == session) {
				return RECEIPT_FOUND;
			}
		}
	}
	return RECEIPT_ABSENT;
}

enum receipt_search receipts_find(const struct receipts *receipts, uint64_t session, uint64_t after, struct receipt *found)
{
	const struct receipt *slot = receipts->table != NULL ? slot_for(receipts, session) : NULL;
	if (slot != NULL && slot->index > after) {
		/* What a bucket has dropped is no newer than its oldest slot. */
		*found = *slot;
		return slot->session == session ? RECEIPT_FOUND : RECEIPT_FORGOTTEN;
	}
	return receipts->dropped_index > after ? RECEIPT_FORGOTTEN : find_in_log(receipts->raft, session, after, found);
}

void receipts_close(struct receipts *receipts)
{
	free(receipts->table);
	receipts->table = NULL;
}
