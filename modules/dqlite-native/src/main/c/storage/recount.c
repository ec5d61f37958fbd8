#include "recount.h"

#include <stdlib.h>

#include "base/shortage.h"
#include "page_table.h"
#include "rules.h"

static void count_user(const struct page_file *file, uint32_t found[], slot_ref ref)
{
	CHECK_RULE(1, (ref & 1) != 0 && slot_of(ref) < file->slots);
	found[slot_of(ref)]++;
}

static void count_chunk(const struct page_file *file, uint32_t found[], const struct chunk *chunk)
{
	unsigned in_memory = 0;
	for (unsigned i = 0; i < CHUNK_PAGES; i++) {
		const struct page *page = page_in(chunk->entries[i]);
		if (page != NULL) {
			CHECK_RULE(8, page->users > 0);
			CHECK_RULE(6, page->is_durable || !chunk->is_durable);
			in_memory++;
		} else if (chunk->entries[i] != 0) {
			count_user(file, found, chunk->entries[i]);
		}
	}
	CHECK_RULE(8, chunk->users > 0 && chunk->in_memory == in_memory);
	if (chunk->is_durable) {
		count_user(file, found, chunk->stored);
	}
}

static void count_tables(const struct page_file *file, uint32_t found[])
{
	uint64_t chunks = 0;
	const queue *item;
	QUEUE_FOREACH(item, &file->all_chunks)
	{
		count_chunk(file, found, QUEUE_DATA(item, struct chunk, among_all));
		chunks++;
	}
	CHECK_RULE(8, chunks == file->chunks);
	QUEUE_FOREACH(item, &file->durable_pages)
	{
		count_user(file, found, QUEUE_DATA(item, struct page, among_durable)->stored);
	}
}

/* The file knows how many uses it has lent, but not of which slots. So those must make up the difference in all. */
static void compare(const struct page_file *file, const uint32_t found[])
{
	uint32_t used = 0;
	uint32_t holes = 0;
	uint32_t cached = 0;
	uint64_t lent = 0;
	bool has_countless = false;
	for (uint32_t slot = 0; slot < file->slots; slot++) {
		const uint16_t users = file->users[slot] != HOLE ? file->users[slot] : 0;
		const bool is_cached = slot_cache_has(&file->cache, slot);
		CHECK_RULE(1, users >= found[slot] || users == COUNTLESS);
		CHECK_RULE(1, users > 0 || slot >= file->lowest_free);
		CHECK_RULE(4, users > 0 || !is_cached);
		used += users > 0;
		holes += file->users[slot] == HOLE;
		cached += is_cached;
		lent += users != COUNTLESS ? users - found[slot] : 0;
		has_countless |= users == COUNTLESS;
	}
	CHECK_RULE(1, has_countless ? lent <= file->lent : lent == file->lent);
	CHECK_RULE(1, used == file->used && holes == file->holes);
	CHECK_RULE(4, cached == file->cache.used);
}

void recount_slots(struct page_file *file)
{
	if (IS_CHECKED_BUILD) {
		page_file_lock(file);
		uint32_t *found = awaited_calloc((file->slots + (size_t)1) * sizeof *found);
		count_tables(file, found);
		compare(file, found);
		page_file_unlock(file);
		free(found);
	}
}
