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
	if (*status == 0 && snapshot_stream_left(send->snapshot) > 0) {
		uv_buf_t piece;
		*status = snapshot_stream_read(send->snapshot, &piece) ? uv_write(&send->write, c->stream, &piece, 1, uvSendWriteCb) : UV_EIO;
		if (*status == 0) {
			return true;
		}
	}
	c->is_streaming = false;
	if (*status == 0) {
		uvClientSendPending(c);
	}
	return false;
}

#endif
