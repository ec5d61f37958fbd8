#include "page_scrub.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "base/shortage.h"
#include "page_image.h"

enum { BATCH = 64 };

/* Returns the right content of a slot in the chunk, or of the chunk's own one, if the memory has it. */
static const void *from_memory(const struct page_table *table, const struct chunk *chunk, slot_ref ref, uint64_t copy[CHUNK_PAGES])
{
	if (ref == chunk->stored) {
		for (unsigned i = 0; i < CHUNK_PAGES; i++) {
			copy[i] = htole64(chunk->entries[i]);
		}
		return copy;
	}
	if (ref == table->chunks[0]->entries[0]) {
		return table->first->content;
	}
	page_file_lock(table->file);
	const void *cached = slot_cache_get(&table->file->cache, ref, false);
	cached = cached != NULL ? memcpy(copy, cached, SLOT_SIZE) : NULL;
	page_file_unlock(table->file);
	return cached;
}

static void verify(struct page_scrub *scrub, const struct page_table *table, const struct chunk *chunk)
{
	struct page_file *file = table->file;
	slot_ref refs[1 + CHUNK_PAGES] = { chunk->stored };
	unsigned count = 1;
	for (unsigned i = 0; i < CHUNK_PAGES; i++) {
		if (chunk->entries[i] != 0) {
			refs[count++] = chunk->entries[i];
		}
	}
	uint8_t *memory = awaited_calloc((BATCH + 1) * SLOT_SIZE);
	uint8_t *pages = memory + SLOT_SIZE - (uintptr_t)memory % SLOT_SIZE;
	int errors[BATCH];
	for (unsigned i = 0; i < count; i++) {
		if (i % BATCH == 0) {
			page_file_verify(file, refs + i, count - i < BATCH ? count - i : BATCH, pages, errors);
		}
		if (errors[i % BATCH] != 0) {
			uint64_t copy[CHUNK_PAGES];
			scrub->repaired += page_file_repair(file, refs[i], from_memory(table, chunk, refs[i], copy), errors[i % BATCH]);
		} else if (i > 0) {
			page_file_lock_last(file);
			slot_cache_put(&file->cache, refs[i], pages + i % BATCH * SLOT_SIZE, false);
			page_file_unlock(file);
		}
	}
	free(memory);
	scrub->verified += count;
}

bool page_scrub_step(struct page_scrub *scrub, const struct page_image *image)
{
	for (; scrub->database < image->count; scrub->database++, scrub->chunk = 0) {
		const struct page_table *table = &image->databases[scrub->database].table;
		while (scrub->chunk < chunks_for(table->count)) {
			struct chunk *chunk = table->chunks[scrub->chunk++];
			/* Branches share chunks. */
			if (chunk->scrubbed <= scrub->passes) {
				chunk->scrubbed = scrub->passes + 1;
				verify(scrub, table, chunk);
				return true;
			}
		}
	}
	scrub->database = scrub->chunk = 0;
	scrub->passes++;
	return false;
}
