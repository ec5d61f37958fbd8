#ifndef DQLITE4J_PEER_LINK_H
#define DQLITE4J_PEER_LINK_H

/* The connection on which a node sends its messages to another node. */

#include <stdbool.h>
#include <uv.h>

#include "src/raft.h"

/* Returns the connection to a node, or NULL if there is none at the moment. */
uv_stream_t *peer_link(struct raft_io *io, raft_id id, const char *address);

/* The same for the member at a place in the configuration */
static inline uv_stream_t *peer_link_to_member(struct raft *r, unsigned i)
{
	return peer_link(r->io, r->configuration.servers[i].id, r->configuration.servers[i].address);
}

/* Whether there is a connection, and the system has taken all that was written to it. */
bool peer_link_is_idle(const uv_stream_t *link);

/* Sends one more byte of the message that waits on a connection that is not idle, although the loop does not run. */
void peer_link_send_next_byte(uv_stream_t *link);

#endif
