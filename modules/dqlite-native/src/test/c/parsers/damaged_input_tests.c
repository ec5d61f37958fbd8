/* Gives the parsers damaged samples, and the inputs that have once done harm. */

#include <endian.h>
#include <string.h>

#include "parsers.h"
#include "src/command.h"
#include "support/faults.h"
#include "support/model.h"
#include "support/tests.h"

static struct input input;

TEST(damaged_snapshots_do_no_harm)
{
	try_damaged_samples(&snapshot_parser, 3000, random);
}

static bool accepts_frame(uint32_t number, uint32_t database_pages)
{
	uint8_t page[SLOT_SIZE];
	fill_page(page, 1);
	input.size = 0;
	put_number(&input, WHOLE_SNAPSHOT, 8);
	put_number(&input, 1, 8);
	put_text(&input, "main");
	put_number(&input, SLOT_SIZE, 8);
	put_number(&input, 32 + 24 + SLOT_SIZE, 8);
	put_bytes(&input, page, SLOT_SIZE);
	put_bytes(&input, page, 32);
	put_bytes(&input, (uint32_t[6]){ htobe32(number), htobe32(database_pages) }, 24);
	put_bytes(&input, page, SLOT_SIZE);
	return snapshot_parser.accepts(input.bytes, input.size);
}

TEST(frame_far_behind_its_database_is_refused)
{
	assert(accepts_frame(2, 2) && accepts_frame(5000, 6000));
	assert(!accepts_frame(INT32_MAX, 2) && !accepts_frame(2, INT32_MAX) && !accepts_frame(UINT32_MAX, UINT32_MAX));
}

TEST(damaged_tables_give_no_wrong_page)
{
	try_damaged_samples(&table_parser, 3000, random);
}

TEST(cache_gives_no_page_to_a_reference_with_another_checksum)
{
	input.size = 0;
	table_parser.make_sample(&input, random);
	uint64_t first;
	memcpy(&first, input.bytes + 8, sizeof first);
	input.size = 0;
	put_number(&input, 3 << 16 | 3, 8);
	put_number(&input, le64toh(first), 8);
	put_number(&input, le64toh(first), 8);
	put_number(&input, le64toh(first) ^ 1ull << 32, 8);
	assert(table_parser.accepts(input.bytes, input.size));
}

TEST(damaged_entries_do_no_harm)
{
	try_damaged_samples(&entry_parser, 50000, random);
}

static bool accepts_frames(uint32_t count, uint64_t number)
{
	input.size = 0;
	put_number(&input, 1 | COMMAND_FRAMES << 8, 8);
	put_text(&input, "main");
	put_bytes(&input, (uint8_t[16]){ 0 }, 16);
	put_number(&input, count, 4);
	put_number(&input, SLOT_SIZE, 4);
	put_number(&input, number, 8);
	put_bytes(&input, (uint8_t[SLOT_SIZE]){ 0 }, SLOT_SIZE);
	return entry_parser.accepts(input.bytes, input.size);
}

TEST(entry_with_an_impossible_page_is_refused)
{
	faults = (struct faults){ .most_allocated = 1 << 20 };
	assert(accepts_frames(1, INT32_MAX));
	assert(!accepts_frames(1, 1u << 31) && !accepts_frames(1 << 27, 1));
}

TEST(entry_that_ends_in_the_padding_of_a_name_is_refused)
{
	input.size = 0;
	put_number(&input, 1 | COMMAND_COPY << 8, 8);
	put_text(&input, "main");
	put_text(&input, "branch");
	assert(entry_parser.accepts(input.bytes, input.size));
	assert(!entry_parser.accepts(input.bytes, 8 + sizeof "main"));
}

TEST(damaged_segments_do_no_harm)
{
	try_damaged_samples(&segment_parser, 10000, random);
}

static bool accepts_batch(uint64_t term, uint32_t first_size, uint32_t second_size)
{
	input.size = 0;
	put_number(&input, 0, 8);
	put_number(&input, 0, 8);
	put_number(&input, 2, 8);
	for (int i = 0; i < 2; i++) {
		put_number(&input, term, 8);
		put_number(&input, RAFT_COMMAND, 4);
		put_number(&input, i == 0 ? first_size : second_size, 4);
	}
	put_text(&input, "of two entries");
	return segment_parser.accepts(input.bytes, input.size);
}

TEST(impossible_batch_is_refused)
{
	assert(accepts_batch(1, 8, 8));
	assert(!accepts_batch(1, 1, 15) && !accepts_batch(1, 8, 1u << 31) && !accepts_batch(0, 8, 8));
}
