#ifndef DQLITE4J_VOTE_LINK_IMPL_H
#define DQLITE4J_VOTE_LINK_IMPL_H

/* Becomes a part of raft/uv_send.c, because only there the fields of a client are known. */

#include "hooks/clients/hang_up.h"

/* Before a message of an election, replaces a connection that the other node has closed, or ends the pause between attempts. */
static void vote_link_prepare(struct uvClient *client, const struct raft_message *message)
{
	if (message->type != RAFT_IO_REQUEST_VOTE && message->type != RAFT_IO_REQUEST_VOTE_RESULT) {
		return;
	}
	if (client->stream != NULL) {
		if (has_hung_up(client->stream)) {
			uvClientDisconnect(client);
		}
	} else if (uv_is_active((uv_handle_t *)&client->timer)) {
		uv_timer_stop(&client->timer);
		uvClientConnect(client);
	}
}

#endif
