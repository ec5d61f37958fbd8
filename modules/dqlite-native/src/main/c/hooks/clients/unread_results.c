#include "unread_results.h"

#include <sys/socket.h>
#include <uv.h>

void connection_hang_up(struct conn *c)
{
	int fd;
	if (uv_fileno((uv_handle_t *)c->transport.stream, &fd) == 0) {
		shutdown(fd, SHUT_RDWR);
	}
}

bool connection_has_unread_result(const struct conn *c)
{
	return c->gateway.req != NULL && uv_stream_get_write_queue_size(c->transport.stream) > 0;
}
