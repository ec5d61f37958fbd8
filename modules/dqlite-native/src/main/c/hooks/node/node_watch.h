#ifndef DQLITE4J_NODE_WATCH_H
#define DQLITE4J_NODE_WATCH_H

/* Looks at the clients of a node and at its Raft ten times a second, and enforces the limits on time and locks. */

#include <stdint.h>
#include <uv.h>

struct dqlite_node;

struct node_watch {
	uv_timer_t timer;
	uint64_t connections; /* the last ID of a connection */
	uint64_t led_term; /* in which the node was the leader at the last look, or 0 */
	uint64_t applied_index;
	uint64_t progress_at; /* when no entry waited, or one was applied */
};

void node_watch_start(struct dqlite_node *node);
void node_watch_close(struct dqlite_node *node);

/* For how many milliseconds entries have waited while none was applied, or 0 */
uint64_t node_watch_stalled(struct dqlite_node *node);

#endif
