#ifndef DQLITE4J_EARLY_ELECTION_H
#define DQLITE4J_EARLY_ELECTION_H

/*
 * Shortens the time without a leader. All of this only changes when a node asks for or gives a vote, which Raft allows at any
 * time. The promises of lease.h are checked apart from it.
 *
 * Repeated requests are only those of the trial round, in which no term changes and a node that has a leader says no.
 */

#include <stdbool.h>
#include <stdint.h>

struct raft;
struct raft_request_vote;

/* Times are those of the loop. */
struct early_election {
	uint64_t closed_in_term; /* 0 if the leader has sent something since it closed a connection */
	uint64_t asks_until;
	uint64_t waits_until;
	bool stands_back; /* in the current trial round */
};

/* Reports the end of a connection on which a node has sent its messages. */
void early_election_on_closed(struct raft *r, uint64_t sender);

/* Whether this follower's leader has closed its connection and stayed silent, as when its process has ended. */
bool early_election_leader_is_gone(struct raft *r);

/* Whether a follower should become a candidate, or a candidate ask again, before its timeout. */
bool early_election_is_due(struct raft *r);

void early_election_on_candidate(struct raft *r);

/* Lets a candidate that got this node's trial vote go first, so that the real votes are not split. */
void early_election_on_vote(struct raft *r, const struct raft_request_vote *request, bool granted);

#endif
