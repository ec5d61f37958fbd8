#ifndef DQLITE4J_CATCH_UP_H
#define DQLITE4J_CATCH_UP_H

/*
 * Sends a follower the entries that have left the leader's memory from the leader's files, one message at a time. It only gets a
 * snapshot if the files lack them too. `i` is the follower's place in the configuration.
 */

#include <stdbool.h>

#include "src/raft.h"

/* A bit in the features of an answer: the follower confirms no entry beyond the message that it answers. */
enum { CONFIRMS_EXACTLY = 1 << 6 };

struct catch_up {
	raft_time answered_at;
	bool confirms_exactly;
	bool is_reading;
	raft_index lacking;    /* an entry that the files don't have */
	raft_index sent_first; /* of the message that is on its way, or 0 */
	bool is_empty;         /* that message, because the follower had no room */
	raft_time sent_at;
	raft_index snapshot_index; /* of the last snapshot that was sent. Its entry may be in no file. */
	raft_term snapshot_term;
	raft_index goal; /* of a promotion that took too long, or 0 */
};

/* Takes care of a follower whose next entry is not in memory. Returns false if it needs a snapshot. */
bool catch_up_continues(struct raft *r, unsigned i);

void catch_up_on_snapshot(struct raft *r, unsigned i, const struct raft_snapshot *snapshot);
void catch_up_on_answer(struct raft *r, unsigned i, const struct raft_append_entries_result *answer);

/* Whether the follower has answered in the last seconds */
bool catch_up_is_in_touch(struct raft *r, unsigned i);

/* Whether one more voter leaves the majority as it is: two of two, or two of three. */
bool catch_up_keeps_majority(const struct raft *r);

/*
 * The entry that a member needs for its vote. If that leaves the majority as it is, a repeated promotion asks for no more than the
 * first one did. So a member that falls further and further behind gets there too.
 */
raft_index catch_up_goal(struct raft *r, unsigned i);

/* Keeps the files of the entries that followers are waiting for. */
void catch_up_keep_needed(struct raft *r);

/* On a follower: completes the answer to a message that had nothing new. */
void catch_up_confirm(const struct raft *r, const struct raft_append_entries *message, struct raft_append_entries_result *answer);

#endif
