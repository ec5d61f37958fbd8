#include "slot_cache.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <xxhash.h>

#include "base/shortage.h"
#include "rules.h"

enum { BLOCK_FRAMES = 256, MOST_BUCKETS = 1 << 22, SPARE_FRAMES = 2048, BLOCKS_AT_ONCE = 16 };

struct frame {
	slot_ref ref;
	uint32_t next; /* in its bucket, or among the free ones */
	bool is_filled;
	bool was_used;
};

/* From mmap: malloc would spread the pages over the arenas of all threads that read. */
struct cache_block {
	uint8_t pages[BLOCK_FRAMES][SLOT_SIZE];
	struct frame frames[BLOCK_FRAMES];
};

uint32_t page_checksum(const void *page)
{
	return XXH32(page, SLOT_SIZE, 0);
}

static struct frame *frame_at(const struct slot_cache *cache, uint32_t number)
{
	return &cache->blocks[(number - 1) / BLOCK_FRAMES]->frames[(number - 1) % BLOCK_FRAMES];
}

static uint8_t *page_at(const struct slot_cache *cache, uint32_t number)
{
	return cache->blocks[(number - 1) / BLOCK_FRAMES]->pages[(number - 1) % BLOCK_FRAMES];
}

static uint32_t *link_to(const struct slot_cache *cache, uint32_t slot)
{
	uint32_t *link = &cache->buckets[slot & cache->bucket_mask];
	while (*link != 0 && slot_of(frame_at(cache, *link)->ref) != slot) {
		link = &frame_at(cache, *link)->next;
	}
	return link;
}

static void make_free(struct slot_cache *cache, uint32_t number)
{
	*frame_at(cache, number) = (struct frame){ .next = cache->first_free };
	cache->first_free = number;
}

void slot_cache_init(struct slot_cache *cache, uint32_t most)
{
	uint32_t buckets = 1;
	while (buckets < most && buckets < MOST_BUCKETS) {
		buckets *= 2;
	}
	*cache = (struct slot_cache){ .capacity = most, .bucket_mask = buckets - 1, .buckets = awaited_calloc(buckets * sizeof(uint32_t)) };
}

void slot_cache_close(struct slot_cache *cache)
{
	for (uint32_t i = 0; i < cache->frames / BLOCK_FRAMES; i++) {
		munmap(cache->blocks[i], sizeof(struct cache_block));
	}
	free(cache->blocks);
	free(cache->buckets);
}

bool slot_cache_has(const struct slot_cache *cache, uint32_t slot)
{
	return cache->used > 0 && *link_to(cache, slot) != 0;
}

const void *slot_cache_get(struct slot_cache *cache, slot_ref ref, bool counts_as_use)
{
	const uint32_t number = cache->used > 0 ? *link_to(cache, slot_of(ref)) : 0;
	if (number == 0 || frame_at(cache, number)->ref != ref) {
		return NULL;
	}
	frame_at(cache, number)->was_used |= counts_as_use;
	return page_at(cache, number);
}

void slot_cache_drop(struct slot_cache *cache, uint32_t slot)
{
	uint32_t *link = cache->used > 0 ? link_to(cache, slot) : NULL;
	if (link != NULL && *link != 0) {
		const uint32_t number = *link;
		*link = frame_at(cache, number)->next;
		make_free(cache, number);
		cache->used--;
	}
}

void slot_cache_clear(struct slot_cache *cache)
{
	for (uint32_t number = cache->frames; number > 0; number--) {
		if (frame_at(cache, number)->is_filled) {
			slot_cache_drop(cache, slot_of(frame_at(cache, number)->ref));
		}
	}
}

/* If the system has no memory, the cache just stays as large as it is. */
static void grow(struct slot_cache *cache)
{
	const uint32_t count = cache->frames / BLOCK_FRAMES;
	struct cache_block **blocks = realloc(cache->blocks, (count + 1) * sizeof *blocks);
	if (blocks == NULL) {
		return;
	}
	cache->blocks = blocks;
	blocks[count] = mmap(NULL, sizeof **blocks, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	if (blocks[count] != MAP_FAILED) {
		cache->frames += BLOCK_FRAMES;
		for (uint32_t i = 0; i < BLOCK_FRAMES; i++) {
			make_free(cache, cache->frames - i);
		}
	}
}

static void evict(struct slot_cache *cache)
{
	for (;;) {
		cache->hand = cache->hand % cache->frames + 1;
		struct frame *frame = frame_at(cache, cache->hand);
		if (!frame->was_used) {
			slot_cache_drop(cache, slot_of(frame->ref));
			return;
		}
		frame->was_used = false;
	}
}

static void fill_free_frame(struct slot_cache *cache, slot_ref ref, const void *content)
{
	const uint32_t number = cache->first_free;
	if (number != 0) {
		uint32_t *bucket = &cache->buckets[slot_of(ref) & cache->bucket_mask];
		cache->first_free = frame_at(cache, number)->next;
		*frame_at(cache, number) = (struct frame){ .ref = ref, .next = *bucket, .is_filled = true };
		*bucket = number;
		memcpy(page_at(cache, number), content, SLOT_SIZE);
		cache->used++;
	}
}

void slot_cache_put(struct slot_cache *cache, slot_ref ref, const void *content, bool may_replace)
{
	/* A hit only compares references, so nothing checks this content again. */
	CHECK_RULE(4, page_checksum(content) == ref >> 32);
	if (slot_cache_has(cache, slot_of(ref))) {
		return;
	}
	if (cache->first_free == 0 && cache->frames < cache->capacity) {
		grow(cache);
	}
	if (cache->first_free == 0 && cache->frames > 0 && may_replace) {
		evict(cache);
	}
	fill_free_frame(cache, ref, content);
}

static bool is_too_large(const struct slot_cache *cache, uint32_t frames)
{
	return frames >= BLOCK_FRAMES &&
	       (frames - BLOCK_FRAMES >= cache->capacity || frames > cache->used + cache->used / 4 + SPARE_FRAMES);
}

/* The pages in the last blocks move to free frames, as far as there are any. */
static void shrink(struct slot_cache *cache, uint32_t frames)
{
	cache->first_free = 0;
	for (uint32_t number = frames; number > 0; number--) {
		if (!frame_at(cache, number)->is_filled) {
			make_free(cache, number);
		}
	}
	for (uint32_t number = frames + 1; number <= cache->frames; number++) {
		const struct frame *frame = frame_at(cache, number);
		if (frame->is_filled) {
			*link_to(cache, slot_of(frame->ref)) = frame->next;
			cache->used--;
			fill_free_frame(cache, frame->ref, page_at(cache, number));
		}
	}
	for (; cache->frames > frames; cache->frames -= BLOCK_FRAMES) {
		munmap(cache->blocks[cache->frames / BLOCK_FRAMES - 1], sizeof(struct cache_block));
	}
}

void slot_cache_fit(struct slot_cache *cache, uint32_t capacity)
{
	cache->capacity = capacity;
	uint32_t frames = cache->frames;
	for (int i = 0; i < BLOCKS_AT_ONCE && is_too_large(cache, frames); i++) {
		frames -= BLOCK_FRAMES;
	}
	if (frames < cache->frames) {
		shrink(cache, frames);
	}
}
