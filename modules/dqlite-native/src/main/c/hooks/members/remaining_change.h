#ifndef DQLITE4J_REMAINING_CHANGE_H
#define DQLITE4J_REMAINING_CHANGE_H

#include "src/raft.h"

/* Gives a follower the last membership that its log has before `first_replaced`, whether it has applied that entry or not. */
int remaining_change_restore(struct raft *r, raft_index first_replaced);

#endif
