#ifndef DQLITE4J_OLDER_FOLLOWER_H
#define DQLITE4J_OLDER_FOLLOWER_H

#include "src/raft.h"

/* Warns that the log of the follower at place `i` of the configuration ends at `last_index`, before what it has confirmed. */
void older_follower_warn(struct raft *r, unsigned i, raft_index last_index);

#endif
