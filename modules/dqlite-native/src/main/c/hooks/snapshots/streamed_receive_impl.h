#ifndef DQLITE4J_STREAMED_RECEIVE_IMPL_H
#define DQLITE4J_STREAMED_RECEIVE_IMPL_H

/*
 * Receives the leader's snapshot straight into free slots of the page file. The link pauses while another thread writes a piece.
 * Raft gets the message when all pages are durable, so a broken link changes nothing.
 *
 * It becomes a part of raft/uv_recv.c, because only there the fields of a link are known.
 */

#include <errno.h>
#include <stdlib.h>

#include "src/config.h"
#include "storage/snapshot_parser.h"

struct reception {
	struct uvServer *link; /* NULL when it has ended */
	struct uv *uv;
	struct snapshot_parser *parser;
	struct page_image *image;
	struct raft_io_async_work work;
	bool is_writing;
	size_t left;
	size_t filled;
	char piece[1 << 20];
};

static void uvFireRecvCb(struct uvServer *s);
static void uvServerAbort(struct uvServer *s);
static void uvServerReadCb(uv_stream_t *stream, ssize_t nread, const uv_buf_t *buf);
static int uvServerStart(struct uvServer *s);
static void streamed_receive_go_on(struct uvServer *s);

static void streamed_receive_end(struct reception *reception)
{
	if (reception == NULL) {
		return;
	}
	reception->link = NULL;
	if (!reception->is_writing) {
		page_image_release(reception->image);
		snapshot_parser_free(reception->parser);
		free(reception);
	}
}

static int streamed_receive_write(struct raft_io_async_work *work)
{
	struct reception *reception = work->data;
	const int error = snapshot_parser_feed(reception->parser, reception->piece, reception->filled);
	return error != 0 || reception->left > 0 ? error : snapshot_parser_finish(reception->parser, &reception->image);
}

static void streamed_receive_deliver(struct uvServer *s)
{
	s->message.install_snapshot.data.base = page_image_share(s->reception->image);
	streamed_receive_end(s->reception);
	s->reception = NULL;
	uvFireRecvCb(s);
	if (uvServerStart(s) != 0) {
		uvServerAbort(s);
	}
}

static void streamed_receive_after_write(struct raft_io_async_work *work, int error)
{
	struct reception *reception = work->data;
	struct uvServer *s = reception->link;
	reception->is_writing = false;
	reception->filled = 0;
	reception->uv->node_config->snapshots.receiving_from = 0;
	if (s == NULL) {
		streamed_receive_end(reception);
	} else if (uv_is_closing((uv_handle_t *)s->stream)) {
		return;
	} else if (error != 0 || node_fault_exists(s->uv)) {
		node_fault_of_disk(s->uv, "store the leader's snapshot", error == EPROTO || error == ENOTSUP ? "it is malformed" : strerror(error));
		uvServerAbort(s);
	} else if (reception->left > 0) {
		streamed_receive_go_on(s);
	} else {
		streamed_receive_deliver(s);
	}
}

static void streamed_receive_buffer(uv_handle_t *handle, size_t suggested, uv_buf_t *buffer)
{
	(void)suggested;
	struct reception *reception = ((struct uvServer *)handle->data)->reception;
	const size_t room = sizeof reception->piece - reception->filled;
	*buffer = (uv_buf_t){ .base = reception->piece + reception->filled, .len = reception->left < room ? reception->left : room };
}

static void streamed_receive_after_read(uv_stream_t *stream, ssize_t count, const uv_buf_t *buffer)
{
	struct uvServer *s = stream->data;
	struct reception *reception = s->reception;
	if (count <= 0) {
		uvServerReadCb(stream, count, buffer);
		return;
	}
	pulse_on_part(s->uv->io->data, s->id);
	reception->filled += (size_t)count;
	reception->left -= (size_t)count;
	if ((size_t)count == buffer->len) {
		uv_read_stop(stream);
		reception->is_writing = s->uv->io->async_work(s->uv->io, &reception->work, streamed_receive_after_write) == 0;
		if (reception->is_writing) {
			s->uv->node_config->snapshots.receiving_from = s->id;
		} else {
			uvServerAbort(s);
		}
	}
}

static void streamed_receive_go_on(struct uvServer *s)
{
	if (uv_read_start(s->stream, streamed_receive_buffer, streamed_receive_after_read) != 0) {
		uvServerAbort(s);
	}
}

/* After the header of a message: takes over the link if a snapshot follows. */
static void streamed_receive_begin(struct uvServer *s)
{
	if (s->message.type != RAFT_IO_INSTALL_SNAPSHOT || s->uv->node_config == NULL) {
		return;
	}
	struct reception *reception = s->reception = awaited_calloc(sizeof *reception);
	reception->link = s;
	reception->uv = s->uv;
	reception->parser = snapshot_parser_create(s->uv->node_config->snapshots.file, WHOLE_SNAPSHOT, NULL);
	reception->work = (struct raft_io_async_work){ .data = reception, .work = streamed_receive_write };
	reception->left = s->payload.len;
	uv_read_stop(s->stream);
	streamed_receive_go_on(s);
}

#endif
