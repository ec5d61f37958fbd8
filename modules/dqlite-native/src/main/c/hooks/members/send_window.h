#ifndef DQLITE4J_SEND_WINDOW_H
#define DQLITE4J_SEND_WINDOW_H

/*
 * Flow control for replication. A follower is sent an eighth of log-size, plus one entry of any size, and must confirm that
 * before it gets more. The rest waits in the log, which has its own limit. `i` is the follower's place in the configuration.
 */

#include <stdbool.h>

#include "src/raft.h"

/* What was sent since the follower last had confirmed everything */
struct send_window {
	uint64_t bytes;
	uint64_t largest_entry;
};

/* Counts the entries after `previous` that fit as sent. Returns false if none does, and no heartbeat is due either. */
bool send_window_take(struct raft *r, unsigned i, raft_index previous, raft_term previous_term, unsigned *count);

/*
 * How many entries up to the snapshot at `last_index` stay in memory: `trailing`, and those that followers in the pipeline lack,
 * as far as they fit into log-size together with the queued messages.
 */
unsigned send_window_trailing(struct raft *r, raft_index last_index, unsigned trailing);

/* Whether a snapshot may be loaded for the follower: none is being loaded, and nothing waits on its link. */
bool send_window_admits_snapshot(struct raft *r, unsigned i);

/* Without a link, a snapshot would stay in memory until the follower returns. */
bool send_window_has_link(struct raft *r, unsigned i);

#endif
