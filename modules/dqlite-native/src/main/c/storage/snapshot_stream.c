#include "snapshot_stream.h"

#include <stdlib.h>

#include "src/raft.h"
#include "page_image.h"
#include "base/shortage.h"

enum { PIECE_PAGES = 128, PIECE = PIECE_PAGES * SLOT_SIZE };

struct snapshot_stream {
	struct page_image *image;
	bool has_headers;
	uint64_t left;
	size_t database;
	uint32_t pages_read; /* of that database */

	struct raft_io_async_work fetch;
	bool is_fetching;
	snapshot_stream_cb fetched; /* NULL if it was closed meanwhile */
	void *data;
	uv_buf_t piece;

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

static int fetch(struct raft_io_async_work *work)
{
	struct snapshot_stream *s = work->data;
	return snapshot_stream_read(s, &s->piece);
}

static void after_fetch(struct raft_io_async_work *work, int error)
{
	struct snapshot_stream *s = work->data;
	s->is_fetching = false;
	if (s->fetched != NULL) {
		s->fetched(s->data, error, s->piece);
	} else {
		snapshot_stream_close(s);
	}
}

bool snapshot_stream_fetch(struct snapshot_stream *s, struct raft_io *io, snapshot_stream_cb fetched, void *data)
{
	s->fetched = fetched;
	s->data = data;
	s->fetch = (struct raft_io_async_work){ .data = s, .work = fetch };
	s->is_fetching = io->async_work(io, &s->fetch, after_fetch) == 0;
	return s->is_fetching;
}

void snapshot_stream_close(struct snapshot_stream *s)
{
	if (s != NULL && s->is_fetching) {
		s->fetched = NULL;
	} else if (s != NULL) {
		page_image_release(s->image);
		free(s);
	}
}
