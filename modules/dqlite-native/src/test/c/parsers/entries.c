/* The entries of the log that have pages, with their receipts, and those that copy a database. */

#include <assert.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "hooks/commits/page_changes.h"
#include "hooks/commits/receipts.h"
#include "parsers.h"
#include "src/command.h"
#include "storage/page_file.h"
#include "support/model.h"

enum { WORD = 8, MOST_SAMPLE_PAGES = 3 };

static void require_within(const struct raft_buffer *entry, const void *start, size_t size)
{
	const char *end = (const char *)entry->base + entry->len;
	assert((const char *)start >= (const char *)entry->base && (const char *)start <= end && size <= (size_t)(end - (const char *)start));
}

/* The base of a page is the version with its number. What is applied can be encoded again, to the same page. */
static bool accepts_changes(const struct raft_buffer *entry, struct page_changes changes)
{
	require_within(entry, changes.database, strlen(changes.database) + 1);
	require_within(entry, changes.receipts.p, changes.receipts.cap);
	while (changes.count > 0) {
		struct page_change change;
		uint8_t base[SLOT_SIZE];
		uint8_t page[SLOT_SIZE];
		char encoded[LARGEST_CHANGE];
		if (!page_changes_next(&changes, &change)) {
			return false;
		}
		require_within(entry, change.runs.p, change.runs.cap);
		fill_page(base, change.number);
		const bool has_checksum = page_change_apply(&change, memcpy(page, base, SLOT_SIZE));
		assert(has_checksum == (page_checksum(page) == change.checksum));

		struct page_changes again = { .count = 1, .pages = { encoded, page_change_encode(change.number, base, page, encoded) } };
		assert(page_changes_next(&again, &change) && again.pages.cap == 0);
		assert(page_change_apply(&change, base) && memcmp(base, page, SLOT_SIZE) == 0);
		if (!has_checksum) {
			return false;
		}
	}
	return true;
}

static bool accepts_command(const struct raft_buffer *entry)
{
	int type;
	void *command = NULL;
	const bool is_accepted = command__decode(entry, &type, &command) == 0;
	if (is_accepted && (type == COMMAND_FRAMES || type == COMMAND_PART)) {
		const struct command_frames *frames = command;
		require_within(entry, frames->filename, strlen(frames->filename) + 1);
		for (uint32_t i = 0; i < frames->frames.n_pages; i++) {
			require_within(entry, frames->frames.pages[i], frames->frames.page_size);
		}
		sqlite3_free(frames->frames.page_numbers);
		sqlite3_free(frames->frames.pages);
	} else if (is_accepted && type == COMMAND_COPY) {
		const struct command_copy *copy = command;
		require_within(entry, copy->source, strlen(copy->source) + 1);
		require_within(entry, copy->target, strlen(copy->target) + 1);
	}
	raft_free(command);
	return is_accepted;
}

static bool accepts_entry(const uint8_t *bytes, size_t size)
{
	static struct raft raft;
	static struct receipts receipts = { .raft = &raft };
	const struct raft_buffer entry = { (void *)bytes, size };
	struct page_changes changes;
	receipts_apply(&receipts, &entry);
	return page_changes_decode(&entry, &changes) ? accepts_changes(&entry, changes) : accepts_command(&entry);
}

static int encode_changes(const char *database, struct raft_buffer *entry, struct random *random)
{
	char pages[MOST_SAMPLE_PAGES * LARGEST_CHANGE];
	struct page_changes changes = { .database = database, .count = 1 + random_below(random, MOST_SAMPLE_PAGES), .pages.p = pages };
	for (uint32_t i = 0; i < changes.count; i++) {
		const uint32_t number = 1 + random_below(random, 1000);
		uint8_t base[SLOT_SIZE];
		uint8_t page[SLOT_SIZE];
		fill_page(base, number);
		fill_page(page, one_in(random, 8) ? new_version(random) : number);
		for (uint32_t left = random_below(random, 5); left > 0; left--) {
			page[one_in(random, 4) ? SLOT_SIZE - 1 : random_below(random, SLOT_SIZE)]++;
		}
		changes.pages.cap += page_change_encode(number, one_in(random, 8) ? NULL : base, page, pages + changes.pages.cap);
	}
	return page_changes_encode(&changes, entry);
}

static int encode_frames(const char *database, struct raft_buffer *entry, struct random *random)
{
	uint8_t page[SLOT_SIZE];
	fill_page(page, new_version(random));
	const struct command_frames frames = {
		.filename = database,
		.truncate = 9,
		.is_commit = 1,
		.frames = { .n_pages = random_below(random, MOST_SAMPLE_PAGES),
			    .page_size = SLOT_SIZE,
			    .page_numbers = (uint64_t[]){ 1, 9 },
			    .pages = (void *[]){ page, page } },
	};
	return command__encode(one_in(random, 2) ? COMMAND_FRAMES : COMMAND_PART, &frames, entry);
}

static void make_entry(struct input *input, struct random *random)
{
	const char *database = &"a name of some length"[random_below(random, 20)];
	struct raft_buffer entry;
	if (one_in(random, 8)) {
		assert(command__encode(COMMAND_COPY, &(struct command_copy){ .source = "main", .target = database }, &entry) == 0);
	} else {
		assert((one_in(random, 3) ? encode_frames : encode_changes)(database, &entry, random) == 0);
	}
	put_bytes(input, entry.base, entry.len);
	raft_free(entry.base);
	for (uint32_t words = 3 * random_below(random, 3); words > 0; words--) {
		put_number(input, random_word(random), WORD);
	}
}

const struct parser entry_parser = { make_entry, accepts_entry };
