#include "snapshot_parser.h"

#include <endian.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/shortage.h"
#include "recount.h"

enum { WORD = 8, LONGEST_NAME = 1024, BATCH = 64 };

/* So that the last sync is short, and unwritten pages do not fill the memory of a container */
enum { PAGES_BETWEEN_SYNCS = 8192 };

/* From SQLite's file format. Only engines before dqlite 1.17 put a WAL into a snapshot. */
enum { WAL_HEADER = 32, FRAME_HEADER = 24 };
static const char database_start[] = "SQLite format 3\0\x10";

/* A WAL has a frame for each page that it adds, except for free ones. Of those, such an engine had less than 1 GiB. */
enum { MOST_UNWRITTEN_PAGES = 1 << 18 };

/* The next part of the snapshot: its size, and what takes it */
struct part {
	size_t size;
	int (*take)(struct snapshot_parser *parser);
};

struct snapshot_parser {
	struct page_image *image;
	const struct page_image *earlier;
	unsigned formats;
	unsigned failed_syncs;
	uint64_t databases_left;

	struct part next; /* of size 0 at the end */
	size_t filled;
	uint8_t bytes[FRAME_HEADER + SLOT_SIZE];

	char name[LONGEST_NAME];
	size_t name_length;
	struct page_table *table;
	uint32_t pages;
	uint32_t pages_taken;
	uint64_t wal_left;
	uint32_t frames_taken;

	unsigned unsynced;
	unsigned batched;
	uint32_t numbers[BATCH];
	uint8_t batch[BATCH][SLOT_SIZE];
};

static uint64_t word_at(const struct snapshot_parser *parser, unsigned i)
{
	uint64_t word;
	memcpy(&word, parser->bytes + i * WORD, WORD);
	return le64toh(word);
}

static int expect(struct snapshot_parser *parser, size_t size, int (*take)(struct snapshot_parser *))
{
	parser->next = (struct part){ size, take };
	return 0;
}

static int flush(struct snapshot_parser *parser)
{
	struct page_file *file = parser->image->file;
	slot_ref refs[BATCH];
	int error = page_file_write(file, parser->batch[0], parser->batched, refs);
	for (unsigned i = 0; error == 0 && i < parser->batched; i++) {
		page_table_put_stored(parser->table, parser->numbers[i], refs[i], parser->batch[i]);
	}
	parser->unsynced += parser->batched;
	parser->batched = 0;
	if (error == 0 && parser->unsynced >= PAGES_BETWEEN_SYNCS) {
		parser->unsynced = 0;
		error = page_file_sync(file, parser->failed_syncs);
	}
	return error;
}

static int add_page(struct snapshot_parser *parser, uint32_t number, const uint8_t *content)
{
	if (number == 0 || (number == 1 && memcmp(content, database_start, sizeof database_start) != 0)) {
		return EPROTO;
	}
	parser->numbers[parser->batched] = number;
	memcpy(parser->batch[parser->batched++], content, SLOT_SIZE);
	return parser->batched == BATCH ? flush(parser) : 0;
}

static int take_name(struct snapshot_parser *parser);

static int expect_database(struct snapshot_parser *parser)
{
	parser->name_length = 0;
	return expect(parser, parser->databases_left-- > 0 ? WORD : 0, take_name);
}

static int end_database(struct snapshot_parser *parser)
{
	const int error = flush(parser);
	page_table_resize(parser->table, parser->pages);
	return error != 0 ? error : expect_database(parser);
}

static int take_frame(struct snapshot_parser *parser);

static int expect_frame(struct snapshot_parser *parser)
{
	parser->wal_left -= parser->next.size;
	return parser->wal_left > 0 ? expect(parser, FRAME_HEADER + SLOT_SIZE, take_frame) : end_database(parser);
}

static int take_frame(struct snapshot_parser *parser)
{
	uint32_t header[2];
	memcpy(header, parser->bytes, sizeof header);
	const uint64_t most_pages = (uint64_t)parser->pages_taken + ++parser->frames_taken + MOST_UNWRITTEN_PAGES;
	if (be32toh(header[0]) > most_pages || be32toh(header[1]) > most_pages) {
		return EPROTO;
	}
	parser->pages = header[1] != 0 ? be32toh(header[1]) : parser->pages;
	const int error = add_page(parser, be32toh(header[0]), parser->bytes + FRAME_HEADER);
	return error != 0 ? error : expect_frame(parser);
}

static int take_page(struct snapshot_parser *parser)
{
	const int error = add_page(parser, ++parser->pages_taken, parser->bytes);
	if (error != 0 || parser->pages_taken < parser->pages) {
		return error;
	}
	return parser->wal_left > 0 ? expect(parser, WAL_HEADER, expect_frame) : end_database(parser);
}

/* A branch has its source's chunks at the same places. */
static struct chunk *twin_in(const struct page_image *image, uint32_t place, slot_ref ref)
{
	for (size_t i = 0; image != NULL && i < image->count; i++) {
		const struct page_table *table = &image->databases[i].table;
		if (place < chunks_for(table->count) && table->chunks[place]->stored == ref) {
			return table->chunks[place];
		}
	}
	return NULL;
}

static int take_chunk(struct snapshot_parser *parser)
{
	const slot_ref ref = word_at(parser, 0);
	const uint32_t place = chunks_for(parser->table->count);
	const uint32_t left = parser->pages - parser->table->count;
	struct chunk *twin = twin_in(parser->earlier, place, ref);
	twin = twin != NULL ? twin : twin_in(parser->image, place, ref);
	const int error = page_table_load_chunk(parser->table, left < CHUNK_PAGES ? left : CHUNK_PAGES, ref, twin);
	return error != 0 || left > CHUNK_PAGES ? error : expect_database(parser);
}

static int take_sizes(struct snapshot_parser *parser)
{
	const uint64_t size = word_at(parser, 0);
	const uint64_t second = word_at(parser, 1);
	if (size == 0 || size % SLOT_SIZE != 0 || size / SLOT_SIZE > INT32_MAX) {
		return EPROTO;
	}
	parser->pages = (uint32_t)(size / SLOT_SIZE);
	parser->table = page_image_add(parser->image, parser->name, (struct page_table){ .file = parser->image->file, .page_size = SLOT_SIZE });
	if (!parser->image->was_whole) {
		return second == chunks_for(parser->pages) * WORD ? expect(parser, WORD, take_chunk) : EPROTO;
	}
	parser->pages_taken = parser->frames_taken = 0;
	parser->wal_left = second;
	return second == 0 || second % (FRAME_HEADER + SLOT_SIZE) == WAL_HEADER ? expect(parser, SLOT_SIZE, take_page) : EPROTO;
}

static int take_name(struct snapshot_parser *parser)
{
	if (parser->name_length == LONGEST_NAME) {
		return EPROTO;
	}
	memcpy(parser->name + parser->name_length, parser->bytes, WORD);
	parser->name_length += WORD;
	return memchr(parser->bytes, 0, WORD) != NULL ? expect(parser, 2 * WORD, take_sizes) : 0;
}

static int take_header(struct snapshot_parser *parser)
{
	const uint64_t format = word_at(parser, 0);
	if (format > PAGED_SNAPSHOT || (format & parser->formats) == 0) {
		return ENOTSUP;
	}
	parser->image->was_whole = format == WHOLE_SNAPSHOT;
	parser->databases_left = word_at(parser, 1);
	if (parser->image->was_whole) {
		/* It is about to replace all pages. */
		page_file_lock(parser->image->file);
		slot_cache_clear(&parser->image->file->cache);
		page_file_unlock(parser->image->file);
	}
	return expect_database(parser);
}

struct snapshot_parser *snapshot_parser_create(struct page_file *file, unsigned formats, const struct page_image *earlier)
{
	struct snapshot_parser *parser = awaited_calloc(sizeof *parser);
	parser->image = page_image_create(file);
	parser->earlier = earlier;
	parser->formats = formats;
	parser->failed_syncs = file->failed_syncs;
	expect(parser, 2 * WORD, take_header);
	return parser;
}

int snapshot_parser_feed(struct snapshot_parser *parser, const void *bytes, size_t size)
{
	int error = 0;
	for (size_t at = 0; error == 0 && at < size;) {
		const size_t lacking = parser->next.size - parser->filled;
		const size_t count = size - at < lacking ? size - at : lacking;
		if (count == 0) {
			return EPROTO;
		}
		memcpy(parser->bytes + parser->filled, (const uint8_t *)bytes + at, count);
		at += count;
		parser->filled = count < lacking ? parser->filled + count : 0;
		error = count < lacking ? 0 : parser->next.take(parser);
	}
	return error;
}

int snapshot_parser_finish(struct snapshot_parser *parser, struct page_image **image)
{
	if (parser->next.size != 0) {
		return EPROTO;
	}
	const int error = parser->image->was_whole ? page_image_store(parser->image, parser->failed_syncs) : 0;
	if (error == 0) {
		*image = page_image_share(parser->image);
	}
	recount_slots(parser->image->file);
	return error;
}

void snapshot_parser_free(struct snapshot_parser *parser)
{
	page_image_release(parser->image);
	free(parser);
}
