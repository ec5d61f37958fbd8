/* Snapshots as they are sent and stored, and the chunks of tables. They meet a page file that another snapshot is using. */

#include <assert.h>
#include <endian.h>
#include <lz4frame.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "parsers.h"
#include "storage/page_scrub.h"
#include "storage/snapshot_file.h"
#include "storage/snapshot_stream.h"
#include "support/disk.h"
#include "support/faults.h"
#include "support/model.h"

enum { WORD = 8, OLD_PAGES = 4, READ_PAGES = 12, WAL_HEADER = 32, FRAME_HEADER = 24, MOST_MEMORY = 64 << 20 };

static struct page_file file;
static struct snapshot old;

static void set_up(void)
{
	if (old.image == NULL) {
		static struct databases databases;
		struct random random = { 1 };
		disk_create(&file, 1000);
		databases_init(&databases, &file);
		databases_write(&databases, 0, 1, OLD_PAGES, &random);
		databases_write(&databases, 1, CHUNK_PAGES + 1, 1, &random);
		old = databases_copy(&databases);
		databases_close(&databases);
		assert(page_image_store(old.image, 0) == 0);
	}
}

/* A page may be damaged, but one that is read has the checksum of its reference. */
static void use_table(const struct page_table *table)
{
	assert(table->count > 0);
	for (uint32_t number = 1; number <= table->count; number += number < READ_PAGES ? 1 : table->count / 2) {
		uint8_t page[SLOT_SIZE];
		const slot_ref ref = table->chunks[(number - 1) / CHUNK_PAGES]->entries[(number - 1) % CHUNK_PAGES];
		if (page_table_read(table, number, page, READ_AFTER_ALL) == 0 && ref != 0) {
			assert(page_checksum(page) == ref >> 32);
		}
	}
	struct page_table copy = page_table_copy(table);
	assert(page_table_write(&copy, copy.count, table->first->content));
	page_table_resize(&copy, 0);
}

static void use_image(struct page_image *image)
{
	for (size_t i = 0; i < image->count; i++) {
		use_table(&image->databases[i].table);
	}
	free(page_image_encode(image));
	page_scrub_step(&(struct page_scrub){ 0 }, image);
	struct snapshot_stream *stream = snapshot_stream_open(image, true);
	snapshot_stream_read(stream, &(uv_buf_t){ 0 });
	snapshot_stream_close(stream);
}

static int parse_file(struct snapshot_parser *parser, const uint8_t *bytes, size_t size)
{
	char path[32];
	const int fd = memfd_create("snapshot", 0);
	snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
	assert(write(fd, bytes, size) == (ssize_t)size);
	const int error = snapshot_file_parse(path, parser);
	close(fd);
	return error;
}

/* Whatever the snapshot is, it takes little memory, and leaves the file as it has found it. */
static bool accepts_snapshot(const uint8_t *bytes, size_t size)
{
	set_up();
	const uint32_t used = file.used;
	faults = (struct faults){ .most_allocated = MOST_MEMORY + 2 * CHUNK_PAGES * size };
	struct snapshot_parser *parser = snapshot_parser_create(&file, WHOLE_SNAPSHOT | PAGED_SNAPSHOT, size % 3 == 0 ? old.image : NULL);
	struct page_image *image;
	const bool is_accepted = parse_file(parser, bytes, size) == 0 && snapshot_parser_finish(parser, &image) == 0;
	faults = (struct faults){ 0 };
	snapshot_parser_free(parser);
	if (is_accepted) {
		use_image(image);
	}
	assert(file.used == used);
	for (uint32_t number = 1; number <= OLD_PAGES; number++) {
		check_page(&old.image->databases[0].table, model_in(&old, 0), number, READ_AFTER_ALL);
	}
	return is_accepted;
}

static void put_page(struct input *input, struct random *random)
{
	uint8_t page[SLOT_SIZE];
	fill_page(page, new_version(random));
	put_bytes(input, page, sizeof page);
}

/* With a WAL, as earlier engines wrote it */
static void put_database(struct input *input, struct random *random)
{
	const uint32_t pages = 1 + random_below(random, 2);
	const uint32_t frames = random_below(random, 3);
	put_text(input, &"a name of some length"[random_below(random, 20)]);
	put_number(input, pages * SLOT_SIZE, WORD);
	put_number(input, frames > 0 ? WAL_HEADER + frames * (FRAME_HEADER + SLOT_SIZE) : 0, WORD);
	for (uint32_t i = 0; i < pages; i++) {
		put_page(input, random);
	}
	for (uint32_t i = 0; i < frames; i++) {
		const uint32_t header[FRAME_HEADER / 4] = { htobe32(1 + random_below(random, 3)), htobe32(i + 1 == frames ? 3 : 0) };
		put_bytes(input, (uint8_t[WAL_HEADER]){ 0x37, 0x7f, 0x06, 0x82 }, i == 0 ? WAL_HEADER : 0);
		put_bytes(input, header, sizeof header);
		put_page(input, random);
	}
}

static void compress(struct input *input)
{
	static struct input plain;
	plain = *input;
	const LZ4F_preferences_t frame = { .frameInfo = { .contentChecksumFlag = 1, .contentSize = plain.size } };
	input->size = LZ4F_compressFrame(input->bytes, sizeof input->bytes, plain.bytes, plain.size, &frame);
	assert(!LZ4F_isError(input->size));
}

static void make_snapshot(struct input *input, struct random *random)
{
	set_up();
	if (one_in(random, 3)) {
		uint8_t *bytes = page_image_encode(old.image);
		put_bytes(input, bytes, page_image_size(old.image, PAGED_SNAPSHOT));
		free(bytes);
	} else {
		const uint32_t count = random_below(random, 3);
		put_number(input, WHOLE_SNAPSHOT, WORD);
		put_number(input, count, WORD);
		for (uint32_t i = 0; i < count; i++) {
			put_database(input, random);
		}
	}
	if (one_in(random, 3)) {
		compress(input);
	}
}

const struct parser snapshot_parser = { make_snapshot, accepts_snapshot };

/*
 * The input is the numbers of pages of two databases, with 2 bytes each, and from the next word on the entries of a chunk. That gets
 * a slot and the right checksum, behind which damage would never come. It is every chunk of both databases.
 */
static bool accepts_table(const uint8_t *bytes, size_t size)
{
	static struct input snapshot;
	uint8_t chunk[SLOT_SIZE] = { 0 };
	slot_ref ref;
	if (size < WORD || size > WORD + SLOT_SIZE) {
		return false;
	}
	set_up();
	memcpy(chunk, bytes + WORD, size - WORD);
	assert(page_file_write(&file, chunk, 1, &ref) == 0);
	snapshot.size = 0;
	put_number(&snapshot, PAGED_SNAPSHOT, WORD);
	put_number(&snapshot, 2, WORD);
	for (int i = 0; i < 2; i++) {
		const uint32_t pages = (bytes[2 * i] + 256u * bytes[2 * i + 1]) % (4 * CHUNK_PAGES);
		put_text(&snapshot, i == 0 ? "main" : "branch");
		put_number(&snapshot, pages * SLOT_SIZE, WORD);
		put_number(&snapshot, chunks_for(pages) * WORD, WORD);
		for (uint32_t j = 0; j < chunks_for(pages); j++) {
			put_number(&snapshot, ref, WORD);
		}
	}
	const bool is_accepted = accepts_snapshot(snapshot.bytes, snapshot.size);
	page_file_lock(&file);
	page_file_give_back(&file, ref);
	page_file_unlock(&file);
	return is_accepted;
}

static void make_table(struct input *input, struct random *random)
{
	set_up();
	put_number(input, 1 + random_below(random, READ_PAGES), 2);
	put_number(input, 1 + random_below(random, 2 * CHUNK_PAGES), 6);
	for (uint32_t i = 0, count = 1 + random_below(random, READ_PAGES); i < count; i++) {
		const slot_ref ref = old.image->databases[0].table.chunks[0]->entries[random_below(random, OLD_PAGES)];
		put_number(input, i > 0 && one_in(random, 5) ? 0 : ref, WORD);
	}
}

const struct parser table_parser = { make_table, accepts_table };
