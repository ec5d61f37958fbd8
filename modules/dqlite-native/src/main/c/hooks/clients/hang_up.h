#ifndef DQLITE4J_HANG_UP_H
#define DQLITE4J_HANG_UP_H

#include <poll.h>
#include <stdbool.h>
#include <uv.h>

/* Whether the other side has closed a socket. The engine only notices that by itself while it reads from it. */
static inline bool has_hung_up(const uv_stream_t *stream)
{
	struct pollfd socket = { .events = POLLRDHUP };
	return uv_fileno((const uv_handle_t *)stream, &socket.fd) == 0 && poll(&socket, 1, 0) > 0;
}

#endif
