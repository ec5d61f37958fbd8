#include "snapshot_file.h"

#include <errno.h>
#include <fcntl.h>
#include <lz4frame.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/shortage.h"
#include "snapshot_stream.h"

/* COMPRESSED has room for a piece of a stream that does not get smaller. */
enum { INPUT = 64 << 10, CONTENT = 256 << 10, COMPRESSED = 1 << 20, BYTES_BETWEEN_SYNCS = 32 << 20 };

struct reader {
	LZ4F_dctx *lz4;
	size_t expected; /* by LZ4: 0 after the checksum at the end of the frame */
	char input[INPUT];
	char content[CONTENT];
};

static int decompress(struct reader *reader, size_t size, struct snapshot_parser *parser)
{
	int error = 0;
	for (size_t at = 0, produced = 0; error == 0 && (at < size || (produced == CONTENT && reader->expected != 0));) {
		size_t consumed = size - at;
		produced = CONTENT;
		reader->expected = LZ4F_decompress(reader->lz4, reader->content, &produced, reader->input + at, &consumed, NULL);
		error = LZ4F_isError(reader->expected) ? EPROTO : snapshot_parser_feed(parser, reader->content, produced);
		at += consumed;
	}
	return error;
}

int snapshot_file_parse(const char *path, struct snapshot_parser *parser)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		return errno;
	}
	struct reader *reader = awaited_calloc(sizeof *reader);
	int error = file_read_all(fd, reader->input, 4, 0);
	if (error == 0 && memcmp(reader->input, "\x04\x22\x4d\x18", 4) == 0) {
		error = LZ4F_isError(LZ4F_createDecompressionContext(&reader->lz4, LZ4F_VERSION)) ? ENOMEM : 0;
	}
	for (ssize_t size; error == 0 && (size = read(fd, reader->input, INPUT)) != 0;) {
		if (size < 0) {
			error = errno == EINTR ? 0 : errno;
		} else if (reader->lz4 != NULL) {
			error = decompress(reader, (size_t)size, parser);
		} else {
			error = snapshot_parser_feed(parser, reader->input, (size_t)size);
		}
	}
	error = error == 0 && reader->expected != 0 ? EPROTO : error;
	LZ4F_freeDecompressionContext(reader->lz4);
	free(reader);
	close(fd);
	return error;
}

struct writer {
	int fd;
	off_t size;
	off_t synced;
	char bytes[COMPRESSED];
};

/* Takes the result of a function of LZ4 that has filled the writer. */
static int append(struct writer *writer, size_t size, bool is_last)
{
	if (LZ4F_isError(size)) {
		return ENOMEM;
	}
	int error = file_write_all(writer->fd, writer->bytes, size, writer->size);
	writer->size += (off_t)size;
	if (error == 0 && (is_last || writer->size - writer->synced >= BYTES_BETWEEN_SYNCS)) {
		writer->synced = writer->size;
		error = fdatasync(writer->fd) == 0 ? 0 : errno;
	}
	return error;
}

static int compress(struct snapshot_stream *stream, struct writer *writer, const atomic_bool *is_cancelled)
{
	LZ4F_cctx *lz4;
	if (LZ4F_isError(LZ4F_createCompressionContext(&lz4, LZ4F_VERSION))) {
		return ENOMEM;
	}
	const LZ4F_preferences_t frame = { .frameInfo = { .contentChecksumFlag = 1, .contentSize = snapshot_stream_left(stream) } };
	int error = append(writer, LZ4F_compressBegin(lz4, writer->bytes, COMPRESSED, &frame), false);
	while (error == 0 && snapshot_stream_left(stream) > 0) {
		uv_buf_t piece;
		error = *is_cancelled ? ECANCELED : snapshot_stream_read(stream, &piece);
		if (error == 0) {
			error = append(writer, LZ4F_compressUpdate(lz4, writer->bytes, COMPRESSED, piece.base, piece.len, NULL), false);
		}
	}
	if (error == 0) {
		error = append(writer, LZ4F_compressEnd(lz4, writer->bytes, COMPRESSED, NULL), true);
	}
	LZ4F_freeCompressionContext(lz4);
	return error;
}

int snapshot_file_export(struct page_image *image, const char *path, const atomic_bool *is_cancelled)
{
	const int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	if (fd < 0) {
		return errno;
	}
	struct writer *writer = awaited_calloc(sizeof *writer);
	writer->fd = fd;
	struct snapshot_stream *stream = snapshot_stream_open(page_image_share(image), true);
	const int error = compress(stream, writer, is_cancelled);
	snapshot_stream_close(stream);
	free(writer);
	close(fd);
	if (error != 0) {
		unlink(path);
	}
	return error;
}
