#include "early_election.h"

#include "src/raft.h"
#include "src/raft/log.h"

void early_election_on_closed(struct raft *r, uint64_t sender)
{
	if (r->state == RAFT_FOLLOWER && r->follower_state.current_leader.id == sender) {
		r->early_election.closed_in_term = r->current_term;
	}
}

/* Within five heartbeats, a leader that lives has connected again. No promise is longer. */
bool early_election_leader_is_gone(struct raft *r)
{
	return r->state == RAFT_FOLLOWER && r->follower_state.current_leader.id != 0 &&
	       r->early_election.closed_in_term == r->current_term &&
	       r->io->time(r->io) - r->election_timer_start >= r->election_timeout / 2;
}

static bool is_on_trial(const struct raft *r)
{
	return r->state == RAFT_CANDIDATE && r->candidate_state.in_pre_vote;
}

bool early_election_is_due(struct raft *r)
{
	const raft_time now = r->io->time(r->io);
	return now >= r->early_election.waits_until &&
	       (early_election_leader_is_gone(r) || (is_on_trial(r) && now < r->early_election.asks_until));
}

/* By then, the timeouts of all other followers have ended. */
void early_election_on_candidate(struct raft *r)
{
	r->early_election.asks_until = r->io->time(r->io) + 2 * (raft_time)r->election_timeout;
}

/* Of two candidates that vote for each other, exactly one is the better. */
static bool is_better(const struct raft *r, const struct raft_request_vote *other)
{
	return other->last_log_term > logLastTerm(r->log) || other->last_log_index > logLastIndex(r->log) ||
	       other->candidate_id > r->id;
}

void early_election_on_vote(struct raft *r, const struct raft_request_vote *request, bool granted)
{
	if (granted && request->pre_vote && (r->state == RAFT_FOLLOWER || (is_on_trial(r) && is_better(r, request)))) {
		r->early_election.waits_until = r->io->time(r->io) + r->election_timeout;
		r->early_election.stands_back = true;
	}
}
