#include "page_image.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "base/shortage.h"
#include "recount.h"
#include "rules.h"

enum { WORD = 8, BATCH = 64 };

struct page_image *page_image_create(struct page_file *file)
{
	struct page_image *image = awaited_calloc(sizeof *image);
	image->users = 1;
	image->file = file;
	return image;
}

struct page_table *page_image_add(struct page_image *image, const char *name, struct page_table table)
{
	image->databases = awaited_realloc(image->databases, (image->count + 1) * sizeof *image->databases);
	image->databases[image->count] = (struct named_table){ strcpy(awaited_calloc(strlen(name) + 1), name), table };
	return &image->databases[image->count++].table;
}

const struct page_table *page_image_find(const struct page_image *image, const char *name)
{
	for (size_t i = 0; i < image->count; i++) {
		if (strcmp(image->databases[i].name, name) == 0) {
			return &image->databases[i].table;
		}
	}
	return NULL;
}

struct page_image *page_image_share(struct page_image *image)
{
	image->users++;
	return image;
}

void page_image_release(struct page_image *image)
{
	ASSERT_RULE(8, image == NULL || image->users > 0);
	if (image != NULL && --image->users == 0) {
		for (size_t i = 0; i < image->count; i++) {
			page_table_resize(&image->databases[i].table, 0);
			free(image->databases[i].name);
		}
		free(image->databases);
		free(image);
	}
}

/*
 * The image shares its chunks, so no other thread changes their entries or frees their pages. None looks at the slot of a page
 * before that is durable. So most of the writing needs no lock.
 */
struct writer {
	struct page_file *file;
	int error;
	slot_ref **places; /* the field `stored` of each page and chunk that it has taken */
	size_t taken;
	size_t written;
	uint8_t batch[BATCH][SLOT_SIZE];
};

/* In the field `stored`, so that what branches share is taken once */
enum { IN_BATCH = 2 };

static void flush(struct writer *writer)
{
	slot_ref refs[BATCH];
	const unsigned count = (unsigned)(writer->taken - writer->written);
	if (writer->error == 0 && count > 0) {
		writer->error = page_file_write(writer->file, writer->batch[0], count, refs);
	}
	for (unsigned i = 0; i < count; i++) {
		*writer->places[writer->written++] = writer->error == 0 ? refs[i] : 0;
	}
}

static void take(struct writer *writer, slot_ref *place, const void *content)
{
	if (writer->taken % BATCH == 0) {
		writer->places = awaited_realloc(writer->places, (writer->taken + BATCH) * sizeof *writer->places);
	}
	memcpy(writer->batch[writer->taken - writer->written], content, SLOT_SIZE);
	*place = IN_BATCH;
	writer->places[writer->taken++] = place;
	if (writer->taken - writer->written == BATCH) {
		flush(writer);
	}
}

static void take_pages(struct writer *writer, struct chunk *chunk)
{
	for (unsigned i = 0; i < CHUNK_PAGES; i++) {
		struct page *page = page_in(chunk->entries[i]);
		if (page != NULL && page->stored == 0) {
			take(writer, &page->stored, page->content);
		}
	}
}

static void take_chunk(struct writer *writer, struct chunk *chunk)
{
	slot_ref refs[CHUNK_PAGES];
	for (unsigned i = 0; i < CHUNK_PAGES; i++) {
		const struct page *page = page_in(chunk->entries[i]);
		ASSERT_RULE(6, page == NULL || (page->stored & 1) != 0);
		refs[i] = htole64(page != NULL ? page->stored : chunk->entries[i]);
	}
	take(writer, &chunk->stored, refs);
}

static void for_changed_chunks(struct page_image *image, struct writer *writer, void (*step)(struct writer *, struct chunk *))
{
	for (size_t i = 0; i < image->count; i++) {
		const struct page_table *table = &image->databases[i].table;
		for (uint32_t j = 0; writer->error == 0 && j < chunks_for(table->count); j++) {
			if (table->chunks[j]->stored == 0) {
				step(writer, table->chunks[j]);
			}
		}
	}
	flush(writer);
}

static bool has_pages_in_memory(const struct page_image *image)
{
	for (size_t i = 0; i < image->count; i++) {
		const struct page_table *table = &image->databases[i].table;
		for (uint32_t j = 0; j < chunks_for(table->count); j++) {
			if (table->chunks[j]->in_memory > 0) {
				return true;
			}
		}
	}
	return false;
}

/* The first places of a writer are those of pages, and the others those of chunks. */
static void end_writing(struct writer *writer, size_t pages, bool is_durable)
{
	page_file_lock(writer->file);
	for (size_t i = 0; i < writer->taken; i++) {
		slot_ref *place = writer->places[i];
		const slot_ref ref = *place;
		if (!is_durable) {
			*place = 0;
		} else if (i < pages) {
			page_set_durable(writer->file, QUEUE_DATA(place, struct page, stored));
		} else {
			chunk_set_durable(writer->file, QUEUE_DATA(place, struct chunk, stored));
		}
		if (ref != 0) {
			page_file_give_back(writer->file, ref);
		}
	}
	page_file_unlock(writer->file);
	free(writer->places);
	free(writer);
}

int page_image_store(struct page_image *image, unsigned failed_syncs)
{
	const bool has_pages = has_pages_in_memory(image);
	const bool overlaps = has_pages && atomic_exchange(&image->file->is_storing_pages, true);
	ASSERT_RULE(7, !overlaps);
	struct writer *writer = awaited_calloc(sizeof *writer);
	writer->file = image->file;
	for_changed_chunks(image, writer, take_pages);
	const size_t pages = writer->taken;
	for_changed_chunks(image, writer, take_chunk);
	const int error = writer->error != 0 ? writer->error : page_file_sync(image->file, failed_syncs);
	end_writing(writer, pages, error == 0);
	if (has_pages) {
		if (error == 0) {
			page_tables_settle(image->file);
		}
		image->file->is_storing_pages = false;
	}
	recount_slots(image->file);
	return error;
}

static size_t padded_size(const char *name)
{
	return (strlen(name) / WORD + 1) * WORD;
}

static uint64_t size_of(const struct page_table *table, enum snapshot_format format)
{
	return format == WHOLE_SNAPSHOT ? (uint64_t)table->count * SLOT_SIZE : chunks_for(table->count) * sizeof(slot_ref);
}

uint64_t page_image_size(const struct page_image *image, enum snapshot_format format)
{
	uint64_t size = 2 * WORD;
	for (size_t i = 0; i < image->count; i++) {
		size += padded_size(image->databases[i].name) + 2 * WORD + size_of(&image->databases[i].table, format);
	}
	return size;
}

static uint8_t *put_word(uint8_t *target, uint64_t word)
{
	word = htole64(word);
	return (uint8_t *)memcpy(target, &word, WORD) + WORD;
}

uint8_t *page_image_put_header(const struct page_image *image, enum snapshot_format format, uint8_t *target)
{
	return put_word(put_word(target, format), image->count);
}

uint8_t *page_image_put_name(const struct named_table *database, enum snapshot_format format, uint8_t *target)
{
	const size_t size = padded_size(database->name);
	memcpy(memset(target, 0, size), database->name, strlen(database->name));
	target = put_word(target + size, size_of(&database->table, WHOLE_SNAPSHOT));
	return put_word(target, format == PAGED_SNAPSHOT ? size_of(&database->table, format) : 0);
}

uint8_t *page_image_encode(const struct page_image *image)
{
	uint8_t *bytes = awaited_calloc(page_image_size(image, PAGED_SNAPSHOT));
	uint8_t *end = page_image_put_header(image, PAGED_SNAPSHOT, bytes);
	for (size_t i = 0; i < image->count; i++) {
		const struct page_table *table = &image->databases[i].table;
		end = page_image_put_name(&image->databases[i], PAGED_SNAPSHOT, end);
		for (uint32_t j = 0; j < chunks_for(table->count); j++) {
			ASSERT_RULE(6, table->chunks[j]->is_durable);
			end = put_word(end, table->chunks[j]->stored);
		}
	}
	return bytes;
}
