#include "snapshot_stream.h"

#include <stdlib.h>

#include "base/shortage.h"
#include "page_image.h"

enum { PIECE_PAGES = 128, PIECE = PIECE_PAGES * SLOT_SIZE };

struct snapshot_stream {
	struct page_image *image;
	bool has_headers;
	uint64_t left;
	size_t database;
	uint32_t pages_read; /* of that database */

	/* The last page may begin just before the end of a piece, and behind a name. */
	uint8_t bytes[PIECE + 2 * SLOT_SIZE];
};

struct snapshot_stream *snapshot_stream_open(struct page_image *image, bool has_headers)
{
	struct snapshot_stream *s = awaited_calloc(sizeof *s);
	s->image = image;
	s->has_headers = has_headers;
	s->left = has_headers ? page_image_size(image, WHOLE_SNAPSHOT) : (uint64_t)image->databases[0].table.count * SLOT_SIZE;
	return s;
}

uint64_t snapshot_stream_left(const struct snapshot_stream *s)
{
	return s->left;
}

int snapshot_stream_read(struct snapshot_stream *s, uv_buf_t *piece)
{
	uint8_t *end = s->bytes;
	if (s->has_headers && s->database == 0 && s->pages_read == 0) {
		end = page_image_put_header(s->image, WHOLE_SNAPSHOT, end);
	}
	for (; s->database < s->image->count && end < s->bytes + PIECE; end += SLOT_SIZE) {
		const struct named_table *database = &s->image->databases[s->database];
		if (s->has_headers && s->pages_read == 0) {
			end = page_image_put_name(database, WHOLE_SNAPSHOT, end);
		}
		if (s->pages_read % PIECE_PAGES == 0) {
			page_table_read_ahead(&database->table, s->pages_read + 1, 2 * PIECE_PAGES);
		}
		const int error = page_table_read(&database->table, ++s->pages_read, end, READ_ONCE);
		if (error != 0) {
			return error;
		}
		if (s->pages_read == database->table.count) {
			s->database++;
			s->pages_read = 0;
		}
	}
	*piece = (uv_buf_t){ .base = (char *)s->bytes, .len = (size_t)(end - s->bytes) };
	s->left -= piece->len;
	return 0;
}

void snapshot_stream_close(struct snapshot_stream *s)
{
	page_image_release(s->image);
	free(s);
}
