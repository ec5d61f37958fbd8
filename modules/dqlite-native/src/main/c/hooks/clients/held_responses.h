#ifndef DQLITE4J_HELD_RESPONSES_H
#define DQLITE4J_HELD_RESPONSES_H

/*
 * Sends the responses to pipelined statements together. A batch of 100 updates, or a BEGIN and its first write, then wakes the
 * client once, and takes one record of TLS.
 *
 * Only the count of a statement in an open transaction is held back, and only if the next request has arrived. So the news of a
 * commit or a failure never waits. If that next request is slow, node_watch.c sends what is held within 100 ms.
 */

#include <stddef.h>
#include <uv.h>

#include "src/lib/transport.h"

struct conn;

struct held_responses {
	size_t size;
	char bytes[4096];
};

/* Takes the place of transport__write. The callback follows as usual, also if the response is held. */
int held_responses_write(struct conn *c, uv_buf_t response, transport_write_cb written);

/* Sends as much of what is held as the socket takes without waiting. */
void held_responses_flush(struct conn *c);

/* transport__write for several buffers. The edit adds it. */
int transport__write_parts(struct transport *t, const uv_buf_t parts[], unsigned count, transport_write_cb cb);

#endif
