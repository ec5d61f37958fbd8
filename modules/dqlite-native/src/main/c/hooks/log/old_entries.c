#include "old_entries.h"

#include <unistd.h>

#include "base/file_io.h"
#include "kept_segments.h"
#include "src/raft/byte.h"
#include "src/raft/entry.h"
#include "src/raft/uv.h"
#include "src/raft/uv_encoding.h"
#include "src/raft/uv_os.h"

/* A segment is a word with its format, and batches. A batch is two checksums, a header with its entries' terms and sizes, and data. */
enum { WORD = 8 };

/* A follower refuses a message with a much longer header. */
enum { ENOUGH_ENTRIES = 4096 };

struct batch {
	struct raft_entry *entries; /* without their data */
	unsigned count;
	off_t data_offset;
	size_t data_size;
	uint32_t data_checksum;
};

static bool read_header(int file, off_t offset, uint64_t most_entries, struct batch *batch)
{
	struct {
		uint32_t checksums[2];
		uint64_t count;
	} start;
	if (file_read_all(file, &start, sizeof start, offset) != 0 || start.count == 0 || byteFlip64(start.count) > most_entries) {
		return false;
	}
	const size_t size = uvSizeofBatchHeader(byteFlip64(start.count));
	*batch = (struct batch){ .data_offset = offset + WORD + (off_t)size, .data_checksum = byteFlip32(start.checksums[1]) };
	void *header = raft_malloc(size);
	bool is_sound = header != NULL && file_read_all(file, header, size, offset + WORD) == 0 &&
			byteCrc32(header, size, 0) == byteFlip32(start.checksums[0]) &&
			uvDecodeBatchHeader(header, size, &batch->entries, &batch->count) == 0;
	raft_free(header);
	for (unsigned i = 0; is_sound && i < batch->count; i++) {
		batch->data_size += batch->entries[i].buf.len;
		is_sound = batch->entries[i].buf.len % WORD == 0 && batch->entries[i].term != 0;
	}
	return is_sound && batch->data_offset + (off_t)batch->data_size <= lseek(file, 0, SEEK_END);
}

static raft_index next_of(const struct old_entries *part)
{
	return part->previous_term == 0 ? part->previous : part->previous + part->count + 1;
}

/* Takes what is wanted of a batch that begins with the entry `first`. Returns whether to go on. */
static bool take(struct old_entries *part, int file, const struct batch *batch, raft_index first)
{
	if (part->previous_term == 0 && part->previous < first + batch->count) {
		part->previous_term = batch->entries[part->previous - first].term;
	}
	if (next_of(part) >= first + batch->count) {
		return true;
	}
	if (part->count > 0 && (part->bytes + batch->data_size > part->enough_bytes || part->count >= ENOUGH_ENTRIES)) {
		return false;
	}
	struct raft_entry *entries = raft_realloc(part->entries, (part->count + batch->count) * sizeof *entries);
	part->entries = entries != NULL ? entries : part->entries;
	uint8_t *data = entries != NULL ? raft_malloc(batch->data_size + 1) : NULL;
	if (data == NULL || file_read_all(file, data, batch->data_size, batch->data_offset) != 0 ||
	    byteCrc32(data, batch->data_size, 0) != batch->data_checksum) {
		raft_free(data);
		return false;
	}
	uvDecodeEntriesBatch(data, 0, batch->entries, batch->count);
	for (raft_index index = next_of(part); index < first + batch->count && index <= part->last; index++) {
		entries[part->count++] = batch->entries[index - first];
		part->bytes += batch->entries[index - first].buf.len;
	}
	return next_of(part) <= part->last;
}

static bool read_segment(struct uv *uv, struct old_entries *part)
{
	struct kept_segment segment;
	const int file = kept_segments_open(uv, next_of(part), &segment);
	if (file < 0) {
		return false;
	}
	bool goes_on = true;
	off_t offset = WORD;
	for (raft_index first = segment.first; goes_on && first <= segment.last;) {
		struct batch batch = { 0 };
		goes_on = read_header(file, offset, segment.last + 1 - first, &batch) && take(part, file, &batch, first);
		raft_free(batch.entries);
		offset = batch.data_offset + (off_t)batch.data_size;
		first += batch.count;
	}
	UvOsClose(file);
	return goes_on;
}

void old_entries_read(struct uv *uv, struct old_entries *part)
{
	while (read_segment(uv, part)) {
	}
}

void old_entries_free(struct old_entries *part)
{
	if (part->count > 0) {
		entryBatchesDestroy(part->entries, part->count);
	} else {
		raft_free(part->entries);
	}
	part->entries = NULL;
	part->count = 0;
}
