#ifndef DQLITE4J_IDLE_HEARTBEAT_H
#define DQLITE4J_IDLE_HEARTBEAT_H

/*
 * Leaves out heartbeats that would tell a voter nothing new. The pulse for the lease, which it gets at each tick, already keeps it
 * from starting an election.
 *
 * Only a heartbeat has the commit index, and lets the follower compare its log. So one is sent after each commit, and then one for
 * each election timeout, in case the follower has lost or ignored it.
 */

#include <stdbool.h>

struct raft;

/* Whether to send the heartbeat whose time has come. The follower at place `i` of the configuration was sent all entries. */
bool idle_heartbeat_is_due(struct raft *r, unsigned i);

#endif
