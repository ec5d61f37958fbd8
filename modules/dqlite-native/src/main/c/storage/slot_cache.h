#ifndef DQLITE4J_SLOT_CACHE_H
#define DQLITE4J_SLOT_CACHE_H

/*
 * Keeps the content of some slots of the page file in memory. It replaces by the clock algorithm, in which a page has to be read
 * again to outlive a round, so a scan does not push out the pages that are in use. The caller provides the lock.
 */

#include <stdbool.h>
#include <stdint.h>

enum { SLOT_SIZE = 4096 };

/* Names a slot and its content: the XXH32 of that in the upper half, then the number of the slot, and 1 in the lowest bit. */
typedef uint64_t slot_ref;

static inline uint32_t slot_of(slot_ref ref)
{
	return (uint32_t)ref >> 1;
}

static inline uint32_t checksum_in(slot_ref ref)
{
	return (uint32_t)(ref >> 32);
}

uint32_t page_checksum(const void *page);

/* Frames are numbered from 1, so that 0 ends a list. */
struct slot_cache {
	uint32_t capacity;
	uint32_t frames; /* that have memory */
	uint32_t used;
	uint32_t first_free;
	uint32_t hand;
	uint32_t bucket_mask;
	uint32_t *buckets;
	struct cache_block **blocks;
};

/* For at most so many pages. A cache that is all zeros holds none. */
void slot_cache_init(struct slot_cache *cache, uint32_t most);
void slot_cache_close(struct slot_cache *cache);

bool slot_cache_has(const struct slot_cache *cache, uint32_t slot);

/* Returns the content until the next change of the cache. It is NULL too if the slot was put there with another checksum. */
const void *slot_cache_get(struct slot_cache *cache, slot_ref ref, bool counts_as_use);

void slot_cache_put(struct slot_cache *cache, slot_ref ref, const void *content, bool may_replace);
void slot_cache_drop(struct slot_cache *cache, uint32_t slot);
void slot_cache_clear(struct slot_cache *cache);

/* Sets the capacity, and returns a portion of the memory that is beyond it or unused. */
void slot_cache_fit(struct slot_cache *cache, uint32_t capacity);

#endif
