#ifndef DQLITE4J_PEER_LINK_IMPL_H
#define DQLITE4J_PEER_LINK_IMPL_H

/* Implements peer_link.h. It becomes a part of raft/uv_send.c, because only there the fields of a client are known. */

#include <stddef.h>

#include "hooks/clients/tls_link.h"
#include "peer_link.h"

uv_stream_t *peer_link(struct raft_io *io, raft_id id, const char *address)
{
	struct uv *uv = io->impl;
	queue *item;
	QUEUE_FOREACH(item, &uv->clients)
	{
		struct uvClient *client = QUEUE_DATA(item, struct uvClient, queue);
		if (client->id == id) {
			return strcmp(client->address, address) == 0 ? client->stream : NULL;
		}
	}
	return NULL;
}

bool peer_link_is_idle(const uv_stream_t *link)
{
	return link != NULL && uv_stream_get_write_queue_size(link) == 0 && !((const struct uvClient *)link->data)->is_streaming;
}

_Static_assert(UV_VERSION_MAJOR == 1 && UV_VERSION_MINOR == 44 && UV_VERSION_PATCH == 2,
	       "peer_link_send_next_byte changes private fields of libuv 1.44.2. Compare it with uv__write_req_update and"
	       " uv__write in src/unix/stream.c of this version, then change the version here.");

/* libuv has no call for this, so its record of the write is advanced here as a partial write would advance it. */
void peer_link_send_next_byte(uv_stream_t *link)
{
	char *first_item;
	memcpy(&first_item, &link->write_queue, sizeof first_item);
	if (first_item == (char *)&link->write_queue) {
		return; /* A failed write has left the queue, and its bytes count until its callback has run. */
	}
	uv_write_t *oldest = (uv_write_t *)(void *)(first_item - offsetof(uv_write_t, queue));
	uv_buf_t *rest = &oldest->bufs[oldest->write_index];
	/* The last byte is left to libuv, which completes the write. */
	if (rest->len > 1 && tls_link_write_bytes(link->io_watcher.fd, rest->base, 1) == 1) {
		rest->base++;
		rest->len--;
		link->write_queue_size--;
	}
}

#endif
