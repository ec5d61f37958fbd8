#ifndef DQLITE4J_PAGE_CHANGES_H
#define DQLITE4J_PAGE_CHANGES_H

/* Encodes and decodes an entry that has only the changed bytes of its pages. docs/project/decisions/changed-bytes.md has the format. */

#include <stdbool.h>
#include <stdint.h>

#include "src/lib/serialize.h"
#include "storage/slot_cache.h"

struct raft_buffer;

enum {
	/* of an entry, which a node expands in memory */
	MOST_CHANGED_PAGES = 512,
	/* A page of one run. More runs are never longer, because the gap between two is larger than a run's header. */
	LARGEST_CHANGE = 16 + SLOT_SIZE,
};

struct page_change {
	uint32_t number;
	uint32_t checksum; /* of the result */
	bool needs_base;   /* otherwise the page begins as zeros */
	struct cursor runs;
};

struct page_changes {
	const char *database;
	uint64_t time;
	uint32_t count;
	struct cursor pages;
	struct cursor receipts;
};

/* Writes how a page differs from its base, or from zeros if that is NULL. Returns the size. */
size_t page_change_encode(uint32_t number, const void *base, const void *page, char *target);

/* Turns the base into the page. Returns whether that has its checksum. */
bool page_change_apply(const struct page_change *change, void *page);

/* Allocates the entry, and only leaves room for the receipts. Returns a code of Raft. */
int page_changes_encode(const struct page_changes *changes, struct raft_buffer *entry);

/* Returns false if the command is of another type, or malformed. */
bool page_changes_decode(const struct raft_buffer *entry, struct page_changes *changes);

/* Takes the first page off, unless there is none. */
bool page_changes_next(struct page_changes *changes, struct page_change *change);

#endif
