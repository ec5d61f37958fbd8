#include "page_table.h"

#include <endian.h>
#include <errno.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "base/freed_pages.h"
#include "base/shortage.h"
#include "rules.h"

enum { SETTLED_AT_ONCE = 32 };

/* The static functions need the lock, unless they take it. */

struct page *page_adopt(uint8_t *content)
{
	struct page *page = awaited_calloc(sizeof *page);
	*page = (struct page){ .users = 1, .content = content };
	return page;
}

/* Returns NULL only within a statement, which can be at its limit of memory. */
static struct page *page_with(const void *content, uint32_t size)
{
	SHORTAGE_POLICY(shortage_waiting_policy());
	void *copy = sqlite3_malloc64(size);
	return copy != NULL ? page_adopt(memcpy(copy, content, size)) : NULL;
}

static void drop_page(struct page_file *file, struct page *page)
{
	CHECK_RULE(10, page_file_is_locked(file));
	ASSERT_RULE(8, page == NULL || page->users > 0);
	if (page != NULL && --page->users == 0) {
		ASSERT_RULE(6, page->is_durable == (page->stored != 0));
		if (page->is_durable) {
			queue_remove(&page->among_durable);
			page_file_release(file, page->stored);
		}
		sqlite3_free(page->content);
		free(page);
	}
}

void page_release(struct page_file *file, struct page *page)
{
	page_file_lock(file);
	drop_page(file, page);
	page_file_unlock(file);
}

void page_set_durable(struct page_file *file, struct page *page)
{
	ASSERT_RULE(7, !page->is_durable);
	page_file_hold(file, page->stored);
	page->is_durable = true;
	queue_insert_tail(&file->durable_pages, &page->among_durable);
}

void chunk_set_durable(struct page_file *file, struct chunk *chunk)
{
	ASSERT_RULE(7, !chunk->is_durable);
	page_file_hold(file, chunk->stored);
	chunk->is_durable = true;
}

static void set_entry(struct page_file *file, struct chunk *chunk, unsigned i, uint64_t entry)
{
	CHECK_RULE(10, page_file_is_locked(file));
	const uint64_t old = chunk->entries[i];
	chunk->entries[i] = entry;
	if (page_in(entry) != NULL) {
		page_in(entry)->users++;
		if (chunk->in_memory++ == 0) {
			queue_insert_tail(&file->unsettled_chunks, &chunk->unsettled);
		}
	} else if (entry != 0) {
		page_file_hold(file, entry);
	}
	if (page_in(old) != NULL) {
		drop_page(file, page_in(old));
		if (--chunk->in_memory == 0) {
			queue_remove(&chunk->unsettled);
		}
	} else if (old != 0) {
		page_file_release(file, old);
	}
}

/* `entries` is NULL for an empty one. */
static struct chunk *create_chunk(struct page_file *file, const uint64_t *entries)
{
	struct chunk *chunk = awaited_calloc(sizeof *chunk);
	chunk->users = 1;
	file->chunks++;
	queue_insert_tail(&file->all_chunks, &chunk->among_all);
	for (unsigned i = 0; entries != NULL && i < CHUNK_PAGES; i++) {
		set_entry(file, chunk, i, entries[i]);
	}
	return chunk;
}

static void forget_slot(struct page_file *file, struct chunk *chunk)
{
	ASSERT_RULE(6, chunk->is_durable == (chunk->stored != 0));
	if (chunk->is_durable) {
		page_file_release(file, chunk->stored);
		chunk->stored = 0;
		chunk->is_durable = false;
	}
}

static void drop_chunk(struct page_file *file, struct chunk *chunk)
{
	ASSERT_RULE(8, chunk->users > 0);
	if (--chunk->users == 0) {
		for (unsigned i = 0; i < CHUNK_PAGES; i++) {
			set_entry(file, chunk, i, 0);
		}
		forget_slot(file, chunk);
		file->chunks--;
		queue_remove(&chunk->among_all);
		free(chunk);
	}
}

static uint64_t entry_of(const struct page_table *table, uint32_t number)
{
	ASSERT_RULE(9, number >= 1 && number <= table->count);
	return table->chunks[(number - 1) / CHUNK_PAGES]->entries[(number - 1) % CHUNK_PAGES];
}

static void change(struct page_table *table, uint32_t number, uint64_t entry)
{
	const uint64_t old = entry_of(table, number);
	struct chunk **chunk = &table->chunks[(number - 1) / CHUNK_PAGES];
	if ((*chunk)->users > 1) {
		(*chunk)->users--;
		*chunk = create_chunk(table->file, (*chunk)->entries);
	}
	forget_slot(table->file, *chunk);
	/* Snapshots keep the old slot for a while, but hardly read it. */
	if ((old & 1) != 0) {
		slot_cache_drop(&table->file->cache, slot_of(old));
	}
	set_entry(table->file, *chunk, (number - 1) % CHUNK_PAGES, entry);
}

static void append_chunk(struct page_table *table, uint32_t place, struct chunk *chunk)
{
	table->chunks = awaited_realloc(table->chunks, (place + 1) * sizeof *table->chunks);
	table->chunks[place] = chunk;
}

static void grow(struct page_table *table, uint32_t count)
{
	for (uint32_t place = chunks_for(table->count); place < chunks_for(count); place++) {
		append_chunk(table, place, create_chunk(table->file, NULL));
	}
	table->count = count > table->count ? count : table->count;
}

static void replace_first(struct page_table *table, struct page *page)
{
	drop_page(table->file, table->first);
	table->first = page;
}

struct page_table page_table_copy(const struct page_table *table)
{
	struct page_table copy = *table;
	if (table->count > 0) {
		ASSERT_RULE(9, table->first != NULL);
		copy.chunks = awaited_calloc(chunks_for(table->count) * sizeof *copy.chunks);
		page_file_lock(table->file);
		for (uint32_t i = 0; i < chunks_for(table->count); i++) {
			copy.chunks[i] = table->chunks[i];
			copy.chunks[i]->users++;
		}
		copy.first->users++;
		page_file_unlock(table->file);
	}
	return copy;
}

void page_table_resize(struct page_table *table, uint32_t count)
{
	while (chunks_for(table->count) > chunks_for(count)) {
		const uint32_t last = chunks_for(table->count) - 1;
		page_file_lock_last(table->file);
		drop_chunk(table->file, table->chunks[last]);
		table->count = last * CHUNK_PAGES;
		page_file_unlock(table->file);
	}
	page_file_lock(table->file);
	for (; table->count > count; table->count--) {
		change(table, table->count, 0);
	}
	grow(table, count);
	if (count == 0) {
		replace_first(table, NULL);
		free(table->chunks);
		table->chunks = NULL;
	}
	page_file_unlock(table->file);
}

void page_table_put(struct page_table *table, uint32_t number, struct page *page)
{
	page_file_lock(table->file);
	grow(table, number);
	change(table, number, page->is_durable ? page->stored : (uintptr_t)page);
	if (number == 1) {
		page->users++;
		replace_first(table, page);
	}
	page_file_unlock(table->file);
}

bool page_table_write(struct page_table *table, uint32_t number, const void *content)
{
	struct page *page = page_with(content, table->page_size);
	if (page == NULL) {
		return false;
	}
	page_table_put(table, number, page);
	page_release(table->file, page);
	return true;
}

void page_table_put_stored(struct page_table *table, uint32_t number, slot_ref ref, const void *content)
{
	page_file_lock_last(table->file);
	grow(table, number);
	change(table, number, ref);
	page_file_give_back(table->file, ref);
	slot_cache_put(&table->file->cache, ref, content, false);
	if (number == 1) {
		replace_first(table, page_with(content, SLOT_SIZE));
	}
	page_file_unlock(table->file);
}

bool page_table_put_unknown(struct page_table *table, uint32_t number, uint32_t checksum)
{
	struct damage_list *damaged = &table->file->damaged;
	page_file_lock(table->file);
	const slot_ref old = page_table_slot(table, number);
	const struct damage *before = damage_list_find(damaged, old);
	if (before != NULL && before->error == ESTALE) {
		damage_list_remove(damaged, old);
	}
	if (old != 0) {
		const slot_ref ref = (uint64_t)checksum << 32 | (uint32_t)old;
		change(table, number, ref);
		damage_list_add(damaged, (struct damage){ ref, ESTALE });
	}
	page_file_unlock(table->file);
	return old != 0;
}

/* Only a start loads chunks, so nobody else changes the number of slots. A damaged snapshot is not the damage of a running node. */
static int read_at_start(struct page_file *file, slot_ref ref, void *content)
{
	const int error = slot_of(ref) < file->slots ? page_file_read(file, ref, content, true) : ENODATA;
	page_file_forget_damage(file, ref);
	return error;
}

static int read_entries(struct page_file *file, slot_ref ref, uint64_t *entries)
{
	int error = read_at_start(file, ref, entries);
	for (unsigned i = 0; error == 0 && i < CHUNK_PAGES; i++) {
		entries[i] = le64toh(entries[i]);
		error = page_in(entries[i]) != NULL ? EBADMSG : slot_of(entries[i]) >= file->slots ? ENODATA : 0;
	}
	return error;
}

static struct chunk *claim_chunk(struct page_file *file, slot_ref ref, const uint64_t *entries)
{
	struct chunk *chunk = create_chunk(file, NULL);
	for (unsigned i = 0; i < CHUNK_PAGES; i++) {
		chunk->entries[i] = entries[i];
		if (entries[i] != 0) {
			page_file_claim(file, entries[i]);
		}
	}
	page_file_claim(file, ref);
	chunk->stored = ref;
	chunk->is_durable = true;
	return chunk;
}

int page_table_load_chunk(struct page_table *table, uint32_t count, slot_ref ref, struct chunk *twin)
{
	struct page_file *file = table->file;
	uint64_t entries[CHUNK_PAGES];
	uint8_t first[SLOT_SIZE];
	int error = twin == NULL ? read_entries(file, ref, entries) : 0;
	if (error == 0 && table->count == 0) {
		error = read_at_start(file, twin != NULL ? twin->entries[0] : entries[0], first);
	}
	if (error != 0) {
		return error;
	}
	page_file_lock(file);
	if (twin != NULL) {
		twin->users++;
	} else {
		twin = claim_chunk(file, ref, entries);
	}
	if (table->count == 0) {
		replace_first(table, page_with(first, SLOT_SIZE));
	}
	append_chunk(table, chunks_for(table->count), twin);
	table->count += count;
	page_file_unlock(file);
	return 0;
}

slot_ref page_table_slot(const struct page_table *table, uint32_t number)
{
	CHECK_RULE(10, page_file_is_locked(table->file));
	return number > 1 && number <= table->count && page_in(entry_of(table, number)) == NULL ? entry_of(table, number) : 0;
}

static const void *in_memory(const struct page_table *table, uint32_t number, bool counts_as_use)
{
	static const uint8_t zeros[SLOT_SIZE];
	const uint64_t entry = number == 1 ? (uintptr_t)table->first : entry_of(table, number);
	if (page_in(entry) != NULL) {
		return page_in(entry)->content;
	}
	ASSERT_RULE(4, entry == 0 || page_file_is_in_use(table->file, entry));
	return entry == 0 ? zeros : slot_cache_get(&table->file->cache, entry, counts_as_use);
}

/* How many pages from this one on follow each other in the file, as far as a window goes */
static unsigned adjoining_pages(const struct page_table *table, uint32_t number)
{
	const uint32_t first = slot_of(entry_of(table, number));
	unsigned count = 1;
	while (count < WINDOW_SLOTS && slot_of(page_table_slot(table, number + count)) == first + count) {
		count++;
	}
	return count;
}

int page_table_read(const struct page_table *table, uint32_t number, void *content, enum page_read how)
{
	return page_table_read_through(table, number, content, how, NULL);
}

int page_table_read_through(const struct page_table *table, uint32_t number, void *content, enum page_read how, struct slot_window *window)
{
	struct page_file *file = table->file;
	const bool is_use = (how & (READ_ONCE | READ_IN_PASSING)) == 0;
	page_file_lock(file);
	const slot_ref ref = entry_of(table, number);
	const void *known = in_memory(table, number, is_use);
	if (known != NULL) {
		memcpy(content, known, table->page_size);
		file->hits += how != READ_ONCE;
	} else {
		page_file_borrow(file, ref);
	}
	const unsigned run = known == NULL && window != NULL && !slot_window_has(window, ref) ? adjoining_pages(table, number) : 0;
	page_file_unlock(file);
	if (known != NULL) {
		return 0;
	}
	if (run > 1) {
		page_file_fill_window(file, ref, run, window);
	}
	const bool is_taken = window != NULL && slot_window_take(window, ref, content);
	const int error = is_taken ? 0 : page_file_read(file, ref, content, (how & (READ_AFTER_ALL | READ_ONCE)) != 0);
	page_file_lock(file);
	if (error == 0 && how != READ_ONCE) {
		file->misses++;
		slot_cache_put(&file->cache, ref, content, is_use);
	}
	page_file_give_back(file, ref);
	page_file_unlock(file);
	return error;
}

void page_table_read_ahead(const struct page_table *table, uint32_t first, uint32_t count)
{
	slot_ref refs[CHUNK_PAGES];
	unsigned missing = 0;
	page_file_lock(table->file);
	for (uint32_t number = first; number - first < count && number <= table->count; number++) {
		if (in_memory(table, number, false) == NULL) {
			refs[missing++] = entry_of(table, number);
		}
	}
	page_file_unlock(table->file);
	if (missing > 0) {
		page_file_read_ahead(table->file, refs, missing);
	}
}

uint64_t page_table_own_memory(const struct page_table *table)
{
	uint64_t blocks = 0;
	page_file_lock(table->file);
	for (uint32_t i = 0; i < chunks_for(table->count); i++) {
		blocks += table->chunks[i]->users == 1 ? 1 + table->chunks[i]->in_memory : 0;
	}
	page_file_unlock(table->file);
	return blocks * SLOT_SIZE;
}

/* An entry means the same page afterwards, so the chunk may be shared. Returns how many it has settled. */
static unsigned settle_portion(struct page_file *file, struct chunk *chunk)
{
	unsigned count = 0;
	for (unsigned i = 0; i < CHUNK_PAGES && count < SETTLED_AT_ONCE; i++) {
		const struct page *page = page_in(chunk->entries[i]);
		if (page != NULL && page->is_durable) {
			slot_cache_put(&file->cache, page->stored, page->content, true);
			set_entry(file, chunk, i, page->stored);
			count++;
		}
	}
	return count;
}

void page_tables_settle(struct page_file *file)
{
	queue waiting;
	page_file_lock(file);
	queue_move(&file->unsettled_chunks, &waiting);
	for (unsigned settled = 0; !queue_empty(&waiting); page_file_lock_last(file)) {
		struct chunk *chunk = QUEUE_DATA(queue_head(&waiting), struct chunk, unsettled);
		const unsigned count = settle_portion(file, chunk);
		if (count < SETTLED_AT_ONCE && chunk->in_memory > 0) {
			queue_remove(&chunk->unsettled);
			queue_insert_tail(&file->unsettled_chunks, &chunk->unsettled);
		}
		page_file_unlock(file);
		for (unsigned i = 0; i < count; i++) {
			freed_pages_return(++settled);
		}
	}
	page_file_unlock(file);
}
