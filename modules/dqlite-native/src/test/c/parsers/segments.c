/* The closed segments from which a leader reads old entries for a follower. */

#include <assert.h>
#include <endian.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "hooks/log/kept_segments.h"
#include "hooks/log/old_entries.h"
#include "parsers.h"
#include "src/raft/byte.h"
#include "support/faults.h"

enum { WORD = 8, FIRST = 10, ENTRIES = 6, ENTRY_HEADER = 16 };

static struct input segment;

/* In place of the node's directory */
int kept_segments_open(struct uv *uv, uint64_t index, struct kept_segment *found)
{
	(void)uv;
	if (index < FIRST || index >= FIRST + ENTRIES) {
		return -1;
	}
	*found = (struct kept_segment){ .first = FIRST, .last = FIRST + ENTRIES - 1 };
	const int fd = memfd_create("segment", 0);
	assert(write(fd, segment.bytes, segment.size) == (ssize_t)segment.size);
	return fd;
}

static uint32_t number_at(size_t at)
{
	uint32_t number;
	memcpy(&number, segment.bytes + at, sizeof number);
	return le32toh(number);
}

static void set_checksum(size_t at, size_t start, size_t size)
{
	const uint32_t checksum = htole32(byteCrc32(segment.bytes + start, size, 0));
	memcpy(segment.bytes + at, &checksum, sizeof checksum);
}

/* Sets the checksums that are 0. Damage would otherwise never get behind them. */
static void fill_in_checksums(void)
{
	for (size_t at = WORD; at + 2 * WORD <= segment.size;) {
		const size_t data = at + 2 * WORD + (size_t)number_at(at + WORD) * ENTRY_HEADER;
		size_t end = data;
		for (size_t entry = at + 2 * WORD; entry < data && data <= segment.size; entry += ENTRY_HEADER) {
			end += number_at(entry + 12);
		}
		if (data <= segment.size && number_at(at) == 0) {
			set_checksum(at, at + WORD, data - at - WORD);
		}
		if (end <= segment.size && number_at(at + 4) == 0) {
			set_checksum(at + 4, data, end - data);
		}
		at = end;
	}
}

/* The first word, which the parser skips, says what is asked for. */
static bool accepts_segment(const uint8_t *bytes, size_t size)
{
	if (size < WORD || size > LARGEST_INPUT) {
		return false;
	}
	segment.size = 0;
	put_bytes(&segment, bytes, size);
	fill_in_checksums();
	const raft_index previous = FIRST + bytes[0] % 3u;
	struct old_entries part = { .previous = previous, .previous_term = bytes[1] % 2, .last = previous + 1 + bytes[2] % 3, .enough_bytes = 1000 };
	faults = (struct faults){ .most_allocated = 1 << 20 };
	old_entries_read(NULL, &part);
	faults = (struct faults){ 0 };
	assert(part.count <= part.last - previous);
	for (unsigned i = 0; i < part.count; i++) {
		const struct raft_buffer *entry = &part.entries[i].buf;
		assert(entry->len == 0 || memmem(segment.bytes, size, entry->base, entry->len) != NULL);
	}
	const bool is_accepted = part.count == part.last - previous;
	old_entries_free(&part);
	return is_accepted;
}

static void make_segment(struct input *input, struct random *random)
{
	put_number(input, random_word(random), WORD);
	for (uint32_t left = ENTRIES, count; left > 0; left -= count) {
		uint32_t words = 0;
		count = 1 + random_below(random, left);
		put_number(input, 0, WORD);
		put_number(input, count, WORD);
		for (uint32_t i = 0; i < count; i++) {
			const uint32_t size = 1 + random_below(random, 3);
			put_number(input, 1, WORD);
			put_number(input, RAFT_COMMAND, 4);
			put_number(input, size * WORD, 4);
			words += size;
		}
		for (; words > 0; words--) {
			put_number(input, random_word(random), WORD);
		}
	}
}

const struct parser segment_parser = { make_segment, accepts_segment };
