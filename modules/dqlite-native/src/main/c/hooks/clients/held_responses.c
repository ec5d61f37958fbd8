#include "held_responses.h"

#include <string.h>
#include <sys/ioctl.h>

#include "src/conn.h"
#include "src/protocol.h"

static bool is_count_in_transaction(const struct conn *c)
{
	const struct leader *leader = c->gateway.leader;
	return c->response.type == DQLITE_RESPONSE_RESULT && leader != NULL && !sqlite3_get_autocommit(leader->conn);
}

static bool has_next_request(const struct conn *c)
{
	int fd;
	int unread;
	return uv_fileno((uv_handle_t *)c->transport.stream, &fd) == 0 && ioctl(fd, FIONREAD, &unread) == 0 && unread > 0;
}

int held_responses_write(struct conn *c, uv_buf_t response, transport_write_cb written)
{
	struct held_responses *held = &c->held;
	if (is_count_in_transaction(c) && response.len <= sizeof held->bytes - held->size && has_next_request(c)) {
		memcpy(held->bytes + held->size, response.base, response.len);
		held->size += response.len;
		response.len = 0;
		return transport__write(&c->transport, &response, written);
	}
	/* The bytes stay in place until they are written, because a connection has no further response before that. */
	const uv_buf_t parts[] = { { .base = held->bytes, .len = held->size }, response };
	held->size = 0;
	return transport__write_parts(&c->transport, parts, 2, written);
}

void held_responses_flush(struct conn *c)
{
	struct held_responses *held = &c->held;
	const uv_buf_t all = { .base = held->bytes, .len = held->size };
	const int sent = held->size > 0 ? uv_try_write(c->transport.stream, &all, 1) : 0;
	if (sent > 0) {
		held->size -= (size_t)sent;
		memmove(held->bytes, held->bytes + sent, held->size);
	}
}
