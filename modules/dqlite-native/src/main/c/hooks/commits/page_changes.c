#include "page_changes.h"

#include <string.h>

#include "hooks/node/node_shortage.h"
#include "src/command.h"

enum { WORD = 8, PAGE_HEADER = 12, RUN_HEADER = 4, BEGINS_AS_ZEROS = 1 };

/* dqlite's header of a command: its format 1, and then the type */
static const uint64_t header = 1 | COMMAND_CHANGES << 8;

/* Unlike dqlite's functions, these two need no alignment. */
static char *put(char *target, size_t value, unsigned size)
{
	for (unsigned i = 0; i < size; i++) {
		*target++ = (char)(value >> 8 * i);
	}
	return target;
}

static uint32_t get(const char *source, unsigned size)
{
	uint32_t value = 0;
	for (unsigned i = 0; i < size; i++) {
		value |= (uint32_t)(uint8_t)source[i] << 8 * i;
	}
	return value;
}

/* Returns where the bytes begin, or NULL if there are fewer. */
static const char *take(struct cursor *cursor, size_t size)
{
	if (size > cursor->cap) {
		return NULL;
	}
	cursor->p += size;
	cursor->cap -= size;
	return cursor->p - size;
}

/* A run ends at the first word that has not changed. */
size_t page_change_encode(uint32_t number, const void *base, const void *page, char *target)
{
	static const char zeros[SLOT_SIZE];
	const char *old = base != NULL ? base : zeros;
	const char *new = page;
	char *next = target + PAGE_HEADER;
	size_t runs = 0;
	for (size_t at = 0; at < SLOT_SIZE; at += WORD) {
		size_t start = at;
		while (at < SLOT_SIZE && memcmp(old + at, new + at, WORD) != 0) {
			at += WORD;
		}
		if (at == start) {
			continue;
		}
		size_t end = at;
		while (old[start] == new[start]) {
			start++;
		}
		while (old[end - 1] == new[end - 1]) {
			end--;
		}
		next = mempcpy(put(put(next, start, 2), end - start, 2), new + start, end - start);
		runs++;
	}
	put(target, number, 4);
	put(target + 4, page_checksum(page), 4);
	put(target + 8, runs, 2);
	put(target + 10, base == NULL ? BEGINS_AS_ZEROS : 0, 2);
	return (size_t)(next - target);
}

struct run {
	uint32_t offset;
	uint32_t length;
	const char *bytes;
};

static bool next_run(struct cursor *runs, struct run *run)
{
	const char *start = take(runs, RUN_HEADER);
	if (start == NULL) {
		return false;
	}
	run->offset = get(start, 2);
	run->length = get(start + 2, 2);
	run->bytes = take(runs, run->length);
	return run->bytes != NULL && run->offset + run->length <= SLOT_SIZE;
}

bool page_change_apply(const struct page_change *change, void *page)
{
	if (!change->needs_base) {
		memset(page, 0, SLOT_SIZE);
	}
	struct cursor runs = change->runs;
	for (struct run run; next_run(&runs, &run);) {
		memcpy((char *)page + run.offset, run.bytes, run.length);
	}
	return page_checksum(page) == change->checksum;
}

bool page_changes_next(struct page_changes *changes, struct page_change *change)
{
	const char *start = changes->count > 0 ? take(&changes->pages, PAGE_HEADER) : NULL;
	if (start == NULL || get(start, 4) == 0 || get(start, 4) > INT32_MAX) {
		return false;
	}
	struct run run;
	for (uint32_t left = get(start + 8, 2); left > 0; left--) {
		if (!next_run(&changes->pages, &run)) {
			return false;
		}
	}
	*change = (struct page_change){
		.number = get(start, 4),
		.checksum = get(start + 4, 4),
		.needs_base = (get(start + 10, 2) & BEGINS_AS_ZEROS) == 0,
		.runs = { start + PAGE_HEADER, (size_t)(changes->pages.p - start) - PAGE_HEADER },
	};
	changes->count--;
	return true;
}

int page_changes_encode(const struct page_changes *changes, struct raft_buffer *entry)
{
	SHORTAGE_POLICY(SHORTAGE_FAILS_LARGE);
	const uint32_t size = (uint32_t)BytePad64(changes->pages.cap);
	entry->len = 3 * WORD + text__sizeof(&changes->database) + size + changes->receipts.cap;
	char *next = entry->base = raft_malloc(entry->len);
	if (next == NULL) {
		return RAFT_SHORTAGE;
	}
	uint64__encode(&header, &next);
	text__encode(&changes->database, &next);
	uint64__encode(&changes->time, &next);
	uint32__encode(&changes->count, &next);
	uint32__encode(&size, &next);
	memset(mempcpy(next, changes->pages.p, changes->pages.cap), 0, size - changes->pages.cap);
	return RAFT_OK;
}

bool page_changes_decode(const struct raft_buffer *entry, struct page_changes *changes)
{
	struct cursor cursor = { entry->base, entry->len };
	uint64_t first;
	uint32_t size;
	if (uint64__decode(&cursor, &first) != 0 || first != header || text__decode(&cursor, &changes->database) != 0 ||
	    uint64__decode(&cursor, &changes->time) != 0 || uint32__decode(&cursor, &changes->count) != 0 ||
	    uint32__decode(&cursor, &size) != 0) {
		return false;
	}
	changes->pages = (struct cursor){ take(&cursor, size), size };
	changes->receipts = cursor;
	return changes->pages.p != NULL && size % WORD == 0 && changes->count > 0 && changes->count <= MOST_CHANGED_PAGES;
}
