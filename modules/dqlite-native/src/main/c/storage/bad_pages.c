#include "bad_pages.h"

#include <endian.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/shortage.h"

enum { MOST_PLACES = 4 * MOST_DAMAGED };

/* SQLite's free list, in words of 32 bits: the header names the first trunk, which names the next one and its leaves. */
enum { WORDS = SLOT_SIZE / 4, FIRST_TRUNK = 8, NEXT_TRUNK = 0, LEAF_COUNT = 1, FIRST_LEAF = 2 };

struct search {
	const struct damage_list *noted; /* sorted */
	bool is_found[MOST_DAMAGED];
	struct bad_pages pages;
};

static int compare_refs(const void *a, const void *b)
{
	const slot_ref first = ((const struct damage *)a)->ref;
	const slot_ref second = ((const struct damage *)b)->ref;
	return (first > second) - (first < second);
}

static int compare_numbers(const void *a, const void *b)
{
	const uint32_t first = ((const struct bad_page *)a)->number;
	const uint32_t second = ((const struct bad_page *)b)->number;
	return (first > second) - (first < second);
}

/* The damage may be on the disk, or only in the cache of the system. */
static bool is_sound(struct page_file *file, slot_ref ref)
{
	uint8_t memory[2 * SLOT_SIZE];
	uint8_t *page = memory + SLOT_SIZE - (uintptr_t)memory % SLOT_SIZE;
	int error;
	page_file_verify(file, &ref, 1, page, &error);
	if (error == 0) {
		posix_fadvise(file->fd, (off_t)slot_of(ref) * SLOT_SIZE, SLOT_SIZE, POSIX_FADV_DONTNEED);
	}
	return error == 0 && page_file_read(file, ref, page, true) == 0;
}

static void read_again(struct page_file *file, struct damage_list *noted)
{
	for (unsigned i = noted->count; i-- > 0;) {
		const slot_ref ref = noted->items[i].ref;
		if (is_sound(file, ref)) {
			page_file_forget_damage(file, ref);
			damage_list_remove(noted, ref);
		}
	}
}

/* The cache of the system may have what the disk has lost. */
static bool mend_from_caches(const struct page_table *table, uint32_t number)
{
	uint8_t page[SLOT_SIZE];
	return page_table_read(table, number, page, READ_ONCE) == 0 && bad_page_mend(table, number, page) != NEEDS_NEW_SLOT;
}

static void search_chunk(struct search *search, const struct named_table *database, uint32_t first)
{
	struct damage keys[CHUNK_PAGES];
	page_file_lock_last(database->table.file);
	for (uint32_t i = 0; i < CHUNK_PAGES; i++) {
		keys[i].ref = page_table_slot(&database->table, first + i);
	}
	page_file_unlock(database->table.file);
	for (uint32_t i = 0; i < CHUNK_PAGES; i++) {
		const struct damage *damage = bsearch(&keys[i], search->noted->items, search->noted->count, sizeof *damage, compare_refs);
		if (damage == NULL) {
			continue;
		}
		search->is_found[damage - search->noted->items] = true;
		struct bad_pages *pages = &search->pages;
		if (pages->count < MOST_PLACES && !mend_from_caches(&database->table, first + i)) {
			pages->list = awaited_realloc(pages->list, (pages->count + 1) * sizeof *pages->list);
			char *name = strcpy(awaited_calloc(strlen(database->name) + 1), database->name);
			pages->list[pages->count++] = (struct bad_page){ .database = name, .number = first + i, .damage = *damage };
		}
	}
}

/* The pages are sorted. A trunk that can't be read ends the list. */
static void mark_free(const struct page_table *table, struct bad_page *pages, size_t count)
{
	uint32_t words[WORDS];
	page_table_read(table, 1, words, READ_ONCE);
	uint32_t trunk = be32toh(words[FIRST_TRUNK]);
	for (uint32_t seen = 0; trunk > 1 && trunk <= table->count && seen < table->count; seen++) {
		if (page_table_read(table, trunk, words, READ_ONCE) != 0) {
			return;
		}
		for (uint32_t i = 0; i < be32toh(words[LEAF_COUNT]) && FIRST_LEAF + i < WORDS; i++) {
			const struct bad_page key = { .number = be32toh(words[FIRST_LEAF + i]) };
			struct bad_page *page = bsearch(&key, pages, count, sizeof *pages, compare_numbers);
			if (page != NULL) {
				page->is_free = true;
			}
		}
		trunk = be32toh(words[NEXT_TRUNK]);
	}
}

struct bad_pages bad_pages_find(const struct page_image *image, struct damage_list *noted)
{
	read_again(image->file, noted);
	qsort(noted->items, noted->count, sizeof *noted->items, compare_refs);
	struct search search = { .noted = noted };
	for (size_t i = 0; i < image->count && noted->count > 0; i++) {
		const struct named_table *database = &image->databases[i];
		const size_t before = search.pages.count;
		for (uint32_t chunk = 0; chunk < chunks_for(database->table.count); chunk++) {
			search_chunk(&search, database, chunk * CHUNK_PAGES + 1);
		}
		if (search.pages.count > before) {
			mark_free(&database->table, search.pages.list + before, search.pages.count - before);
		}
	}
	for (unsigned i = noted->count; i-- > 0;) {
		if (search.is_found[i]) {
			noted->items[i] = noted->items[--noted->count];
		}
	}
	return search.pages;
}

void bad_pages_free(struct bad_pages *pages)
{
	for (size_t i = 0; i < pages->count; i++) {
		free(pages->list[i].database);
	}
	free(pages->list);
	*pages = (struct bad_pages){ 0 };
}

static bool has_other_version(const struct page_file *file, slot_ref ref)
{
	const queue *item;
	QUEUE_FOREACH(item, &file->all_chunks)
	{
		const uint64_t *entries = QUEUE_DATA(item, struct chunk, among_all)->entries;
		for (unsigned i = 0; i < CHUNK_PAGES; i++) {
			if ((uint32_t)entries[i] == (uint32_t)ref && entries[i] != ref) {
				return true;
			}
		}
	}
	return false;
}

enum mending bad_page_mend(const struct page_table *table, uint32_t number, const void *content)
{
	struct page_file *file = table->file;
	const uint32_t checksum = page_checksum(content);
	page_file_lock_last(file);
	const slot_ref ref = page_table_slot(table, number);
	const struct damage *damage = checksum_in(ref) == checksum ? damage_list_find(&file->damaged, ref) : NULL;
	const int error = damage != NULL ? damage->error : 0;
	const bool is_shared = error != 0 && has_other_version(file, ref);
	page_file_unlock(file);
	if (error == 0) {
		return NOT_THAT_PAGE;
	}
	if (is_shared || !page_file_repair(file, ref, content, error)) {
		return NEEDS_NEW_SLOT;
	}
	/* The statement that waits for it gets it even from a disk that reads nothing. */
	page_file_lock(file);
	slot_cache_put(&file->cache, ref, content, true);
	page_file_unlock(file);
	return MENDED;
}
