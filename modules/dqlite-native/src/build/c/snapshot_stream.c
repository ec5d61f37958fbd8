#include "snapshot_stream.h"

#include <errno.h>
#include <lz4frame.h>
#include <unistd.h>

#include "../raft.h"
#include "../raft/uv_fs.h"
#include "../raft/uv_os.h"
#include "spare_descriptors.h"

enum { PIECE = 1 << 20, INPUT = 128 << 10 };

struct snapshot_stream {
	uv_file file;
	LZ4F_dctx *lz4;
	size_t left;
	size_t input_at;
	size_t input_end;
	char input[INPUT];
	char piece[PIECE];
};

static bool has_input(struct snapshot_stream *s)
{
	while (s->input_at == s->input_end) {
		const ssize_t count = read(s->file, s->input, INPUT);
		if (count > 0) {
			s->input_at = 0;
			s->input_end = (size_t)count;
		} else if (count == 0 || errno != EINTR) {
			return false;
		}
	}
	return true;
}

/* Goes to the first byte of the content. */
static bool restart(struct snapshot_stream *s)
{
	LZ4F_resetDecompressionContext(s->lz4);
	s->input_at = s->input_end = 0;
	if (lseek(s->file, 0, SEEK_SET) != 0 || !has_input(s)) {
		return false;
	}
	LZ4F_frameInfo_t frame;
	s->input_at = s->input_end;
	if (LZ4F_isError(LZ4F_getFrameInfo(s->lz4, &frame, s->input, &s->input_at))) {
		return false;
	}
	s->left = (size_t)frame.contentSize;
	return true;
}

bool snapshot_stream_read(struct snapshot_stream *s, uv_buf_t *piece)
{
	const bool is_last = s->left <= PIECE;
	const size_t size = is_last ? s->left : PIECE;
	size_t filled = 0;
	bool has_ended = false;
	/* LZ4 compares the checksum at the end of the frame, after the last byte of the content. */
	while (!has_ended && (filled < size || is_last)) {
		if (!has_input(s)) {
			return false;
		}
		size_t produced = size - filled;
		size_t consumed = s->input_end - s->input_at;
		const size_t expected = LZ4F_decompress(s->lz4, s->piece + filled, &produced, s->input + s->input_at, &consumed, NULL);
		if (LZ4F_isError(expected) || produced + consumed == 0) {
			return false;
		}
		filled += produced;
		s->input_at += consumed;
		has_ended = expected == 0;
	}
	s->left -= filled;
	*piece = (uv_buf_t){ .base = s->piece, .len = filled };
	return filled == size;
}

static bool verify(struct snapshot_stream *s)
{
	uv_buf_t piece;
	while (s->left > 0) {
		if (!snapshot_stream_read(s, &piece)) {
			return false;
		}
	}
	return restart(s);
}

static int prepare(struct snapshot_stream *s)
{
	if (LZ4F_isError(LZ4F_createDecompressionContext(&s->lz4, LZ4F_VERSION))) {
		return RAFT_NOMEM;
	}
	if (!restart(s)) {
		return RAFT_IOERR;
	}
	if (s->left <= PIECE) {
		return RAFT_OK;
	}
	/* A slow follower must not keep a descriptor that the log needs. */
	if (!spare_descriptors_refill()) {
		return RAFT_NOMEM;
	}
	return verify(s) ? RAFT_OK : RAFT_IOERR;
}

int snapshot_stream_open(const char *directory, const char *name, struct snapshot_stream **stream, char *error)
{
	*stream = NULL;
	struct snapshot_stream *s = raft_calloc(1, sizeof *s);
	if (s == NULL) {
		return RAFT_NOMEM;
	}
	int rv = UvFsOpenFileForReading(directory, name, &s->file, error);
	if (rv != RAFT_OK) {
		raft_free(s);
		return rv;
	}
	rv = prepare(s);
	if (rv == RAFT_OK && s->left > PIECE) {
		*stream = s;
	} else {
		snapshot_stream_close(s);
	}
	return rv;
}

size_t snapshot_stream_left(const struct snapshot_stream *s)
{
	return s->left;
}

void snapshot_stream_close(struct snapshot_stream *s)
{
	if (s != NULL) {
		LZ4F_freeDecompressionContext(s->lz4);
		UvOsClose(s->file);
		raft_free(s);
	}
}
