#ifndef DQLITE4J_STREAMED_SEND_IMPL_H
#define DQLITE4J_STREAMED_SEND_IMPL_H

/*
 * Sends a snapshot as one message in many writes: the header, and then each piece when the one before it has left. Later messages
 * wait in the client's queue meanwhile, or they would land inside the snapshot.
 *
 * It becomes a part of raft/uv_send.c, because only there the fields of a client are known.
 */

static void uvSendWriteCb(struct uv_write_s *write, int status);
static void uvClientSendPending(struct uvClient *c);

/* A snapshot with a size but no data stands for the stream that is on offer during the callback of snapshot_get. */
static void streamed_send_adopt(struct uv *uv, struct uvSend *send, const struct raft_message *message)
{
	if (message->type == RAFT_IO_INSTALL_SNAPSHOT && send->bufs[1].base == NULL && send->bufs[1].len > 0) {
		dqlite_assert(uv->offered_snapshot != NULL);
		send->snapshot = uv->offered_snapshot;
		send->n_bufs = 1;
		uv->offered_snapshot = NULL;
	}
}

static void streamed_send_after_fetch(void *data, int error, uv_buf_t piece)
{
	struct uvSend *send = data;
	struct uvClient *c = send->client;
	c->fetching = NULL;
	const int status = c->stream == NULL ? UV_ECANCELED : error != 0 ? UV_EIO : uv_write(&send->write, c->stream, &piece, 1, uvSendWriteCb);
	if (status != 0) {
		uvSendWriteCb(&send->write, status);
	}
}

/* A link that is closed between two pieces has no write that libuv could cancel. */
static void streamed_send_cancel(struct uvClient *c)
{
	if (c->fetching != NULL) {
		streamed_send_after_fetch(c->fetching, 0, (uv_buf_t){ 0 });
	}
}

/* After a write: returns true if it has begun another. Otherwise the message has ended with `status`, and a failure ends the link. */
static bool streamed_send_continues(struct uvSend *send, int *status)
{
	struct uvClient *c = send->client;
	if (send->snapshot == NULL) {
		return false;
	}
	if (*status == 0 && c->stream == NULL) {
		*status = UV_ECANCELED;
	}
	if (*status == 0 && background_stream_left(send->snapshot) > 0) {
		if (background_stream_fetch(send->snapshot, c->uv->io, streamed_send_after_fetch, send)) {
			c->fetching = send;
			return true;
		}
		*status = UV_ENOMEM;
	}
	c->is_streaming = false;
	if (*status == 0) {
		uvClientSendPending(c);
	}
	return false;
}

#endif
