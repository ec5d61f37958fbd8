#include "background_stream.h"

#include <stdlib.h>

#include "base/shortage.h"
#include "src/raft.h"
#include "storage/snapshot_stream.h"

struct background_stream {
	struct snapshot_stream *pages; /* belongs to the other thread during a fetch */
	struct raft_io_async_work fetch;
	bool is_fetching;
	background_stream_cb fetched; /* NULL if it was closed meanwhile */
	void *data;
	uv_buf_t piece;
};

struct background_stream *background_stream_open(struct page_image *image, bool has_headers)
{
	struct background_stream *s = awaited_calloc(sizeof *s);
	s->pages = snapshot_stream_open(image, has_headers);
	return s;
}

uint64_t background_stream_left(const struct background_stream *s)
{
	return snapshot_stream_left(s->pages);
}

static int fetch(struct raft_io_async_work *work)
{
	struct background_stream *s = work->data;
	return snapshot_stream_read(s->pages, &s->piece);
}

static void after_fetch(struct raft_io_async_work *work, int error)
{
	struct background_stream *s = work->data;
	s->is_fetching = false;
	if (s->fetched != NULL) {
		s->fetched(s->data, error, s->piece);
	} else {
		background_stream_close(s);
	}
}

bool background_stream_fetch(struct background_stream *s, struct raft_io *io, background_stream_cb fetched, void *data)
{
	s->fetched = fetched;
	s->data = data;
	s->fetch = (struct raft_io_async_work){ .data = s, .work = fetch };
	s->is_fetching = io->async_work(io, &s->fetch, after_fetch) == 0;
	return s->is_fetching;
}

void background_stream_close(struct background_stream *s)
{
	if (s != NULL && s->is_fetching) {
		s->fetched = NULL;
	} else if (s != NULL) {
		snapshot_stream_close(s->pages);
		free(s);
	}
}
