#ifndef DQLITE4J_LARGE_MESSAGES_H
#define DQLITE4J_LARGE_MESSAGES_H

/* Keeps a leader from repeating a large message that is still on its way. `i` is the follower's place in the configuration. */

#include <stdbool.h>

#include "src/raft.h"

/* The last large message to a follower whose log the leader does not know yet */
struct large_probe {
	raft_index first_index; /* 0 if there is none */
	raft_index next_index;  /* after its last entry */
	raft_time sent_at;
};

/* Whether a pulse must be sent instead of these entries. If not, the caller must send them now. */
bool large_message_must_wait(struct raft *r, unsigned i, const struct raft_append_entries *message);

/* Continues after the large message when a follower has confirmed an earlier one. A heartbeat will notice if it was lost. */
void large_message_skip_probe(struct raft *r, unsigned i);

/* Starts the time that a follower has for a snapshot again, as long as the snapshot is being sent. */
void large_message_extend_snapshot(struct raft *r, unsigned i);

/* Tries again after an election timeout if the snapshot for a follower could not be read, instead of awaiting its answer. */
void large_message_retry_snapshot(struct raft *r, raft_id follower);

#endif
